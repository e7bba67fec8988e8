package io.ringkv.redis.server;

import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NO_MULTI;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.STATEFUL;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.access.AclCommand;
import io.ringkv.model.request.SyncHandshake;
import io.ringkv.model.request.SyncOption;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;

import java.util.List;

/** The commands with which {@code redis-cli --rdb} fetches a snapshot, and a replica attaches. */
public final class SyncCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(
            session("REPLCONF [(option value)...]", -1, SyncCommands::replconf)
                    .flags(ADMIN, NOSCRIPT, LOADING, STALE, STATEFUL)
                    .summary("Sets options for SYNC and PSYNC."),
            session("PSYNC replicationid offset", -3, SyncCommands::psync)
                    .flags(ADMIN, NOSCRIPT, NO_MULTI, STATEFUL)
                    .summary(
                            "Makes the client a live copy: sends a snapshot, and then the changes."),
            session("SYNC", 1, call -> sync(call, call.client().handshake()))
                    .flags(ADMIN, NOSCRIPT, NO_MULTI, STATEFUL)
                    .summary(
                            "Returns an RDB file of a consistent snapshot, and closes the connection."));

    private SyncCommands() {}

    private static void replconf(Call call) throws RespException {
        if (call.count() % 2 == 0) {
            throw RespException.syntax();
        }
        SyncHandshake declared = call.client().handshake();
        for (int i = 1; i < call.count(); i += 2) {
            declared = withOption(declared, call, i);
            if (!declared.isValid()) {
                throw new RespException("ERR invalid value for REPLCONF " + call.option(i));
            }
        }
        call.client().handshake(declared);
        call.ok();
    }

    private static SyncHandshake withOption(SyncHandshake declared, Call call, int i)
            throws RespException {
        String value = call.option(i + 1);
        return switch (call.option(i)) {
            case "capa" ->
                switch (value) {
                    case "eof" -> declared.with(SyncOption.END_MARK);
                    case "rdb-channel-repl" -> declared.with(SyncOption.REDIS_8);
                    default -> declared;
                };
            case "rdb-filter-only" -> {
                if (!value.equals("functions")) {
                    throw new RespException(
                            "ERR Unsupported rdb-filter-only option: " + call.text(i + 1));
                }
                yield declared.with(SyncOption.ONLY_FUNCTIONS);
            }
            case "listening-port" -> {
                long port = call.integer(i + 1);
                yield declared.with(SyncOption.REPLICA)
                        .withAddress(declared.host(), port == (char) port ? (int) port : -1);
            }
            case "ip-address" -> declared.withAddress(value, declared.port());
            case "version" -> declared.withValkeyVersion(value);
            // Only a replica gets more than the snapshot in any case.
            case "rdb-only" -> declared;
            default -> throw new RespException("ERR Unrecognized REPLCONF option: " + call.text(i));
        };
    }

    /** A node keeps no backlog, so the replica's id and offset do not matter. */
    private static void psync(Call call) throws RespException {
        sync(call, call.client().handshake().with(SyncOption.REPLICA).with(SyncOption.PSYNC));
    }

    private static void sync(Call call, SyncHandshake declared) throws RespException {
        AclCommand sync = call.args().command().acl();
        if (!call.login()
                .user()
                .allows(permissions -> permissions.may(sync)
                        && permissions.mayUseAllDatabases()
                        && permissions.mayUsePrefix(new byte[0], true, false))) {
            throw new RespException(
                    "NOPERM a snapshot needs the permission to read all keys of all databases");
        }
        ClientState client = call.client();
        boolean isReplica = declared.has(SyncOption.REPLICA);
        if (isReplica && declared.has(SyncOption.ONLY_FUNCTIONS)) {
            throw new RespException(
                    "ERR a replica needs the whole snapshot; leave out rdb-filter-only");
        }
        SyncHandshake complete = client.clusterMode() && !isReplica
                ? declared.with(SyncOption.ONLY_OWN_SLOTS)
                : declared;
        call.sendAndPause(
                List.of(complete.toRequest()),
                ReplyHandlers.single((started, out) -> client.handshake(complete)));
    }
}
