package io.ringkv.redis.server;

import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NO_MULTI;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.STATEFUL;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.protocol.access.AclCommand;
import io.ringkv.protocol.request.SyncOption;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;

import java.util.List;
import java.util.Set;

/** The commands with which {@code redis-cli --rdb} fetches a snapshot. */
public final class SyncCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(
            session("REPLCONF [(option value)...]", -1, SyncCommands::replconf)
                    .flags(ADMIN, NOSCRIPT, LOADING, STALE, STATEFUL)
                    .summary("Sets options for SYNC."),
            session("SYNC", 1, SyncCommands::sync)
                    .flags(ADMIN, NOSCRIPT, NO_MULTI, STATEFUL)
                    .summary(
                            "Returns an RDB file of a consistent snapshot, and closes the connection."));

    private SyncCommands() {}

    private static void replconf(Call call) throws RespException {
        if (call.count() % 2 == 0) {
            throw RespException.syntax();
        }
        Set<SyncOption> options = call.client().syncOptions();
        for (int i = 1; i < call.count(); i += 2) {
            String value = call.option(i + 1);
            switch (call.option(i)) {
                case "capa" -> {
                    if (value.equals("eof")) {
                        options.add(SyncOption.END_MARK);
                    }
                }
                case "rdb-filter-only" -> {
                    if (!value.equals("functions")) {
                        throw new RespException(
                                "ERR Unsupported rdb-filter-only option: " + call.text(i + 1));
                    }
                    options.add(SyncOption.ONLY_FUNCTIONS);
                }
                case "listening-port" -> options.add(SyncOption.REPLICA);
                // No writes follow a snapshot in any case.
                case "rdb-only" -> {}
                default ->
                    throw new RespException("ERR Unrecognized REPLCONF option: " + call.text(i));
            }
        }
        call.ok();
    }

    private static void sync(Call call) throws RespException {
        AclCommand sync = call.args().command().acl();
        if (!call.login()
                .user()
                .allows(permissions -> permissions.may(sync)
                        && permissions.mayUseAllDatabases()
                        && permissions.mayUsePrefix(new byte[0], true, false))) {
            throw new RespException(
                    "NOPERM SYNC needs the permission to read all keys of all databases");
        }
        Set<SyncOption> options = call.client().syncOptions();
        if (options.contains(SyncOption.REPLICA)) {
            // It would discard its data, load the snapshot, lose the connection, and start again.
            throw new RespException(
                    "ERR a replica cannot follow RingKV; fetch a snapshot with redis-cli --rdb");
        }
        if (call.client().clusterMode()) {
            options.add(SyncOption.ONLY_OWN_SLOTS);
        }
        call.sendAndPause(
                List.of(SyncOption.request(options)), ReplyHandlers.single((started, out) -> {}));
    }
}
