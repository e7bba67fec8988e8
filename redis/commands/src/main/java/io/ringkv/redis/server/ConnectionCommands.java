package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NOT_QUEUED;
import static io.ringkv.redis.command.Flag.NO_AUTH;
import static io.ringkv.redis.command.Flag.SECRET;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.STATEFUL;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.session.SessionHandler;
import io.ringkv.redis.state.RedisModule;
import io.ringkv.redis.state.ServerState;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;

/** The commands about the connection: its protocol version, user, name and database. */
public final class ConnectionCommands {
    public static final List<Command> ALL = CommandGroup.CONNECTION.of(
            handshake(
                            "HELLO [version [AUTH username password] [SETNAME name]]",
                            -1,
                            ConnectionCommands::hello)
                    .flags(SECRET)
                    .summary("Selects RESP2 or RESP3, and can authenticate."),
            handshake("AUTH [username] password", -2, ConnectionCommands::auth)
                    .flags(SECRET)
                    .summary("Authenticates the connection."),
            handshake("RESET", 1, ConnectionCommands::reset)
                    .flags(NOT_QUEUED)
                    .summary("Resets the state of the connection."),
            handshake("QUIT", -1, ConnectionCommands::quit)
                    .flags(NOT_QUEUED)
                    .summary("Closes the connection."),
            local("PING [message]", -1, ConnectionCommands::ping)
                    .flags(FAST, UNRESTRICTED)
                    .summary("Returns PONG, or the message."),
            local("ECHO message", 2, (args, nowMs, out) -> out.bulk(args.bytes(1)))
                    .flags(LOADING, STALE, FAST, UNRESTRICTED)
                    .summary("Returns the message."),
            session("SELECT database", 2, ConnectionCommands::select)
                    .otherDatabases(args -> args.databaseAt(1))
                    .flags(LOADING, STALE, FAST, UNRESTRICTED, STATEFUL)
                    .summary("Selects one of the databases 0 to 15."),
            session("WAIT replicas timeout", 3, ConnectionCommands::waitForReplicas)
                    .flags(UNRESTRICTED, STATEFUL)
                    .summary("Waits until this many replicas have all earlier writes."),
            session("WAITAOF local replicas timeout", 4, ConnectionCommands::waitForSyncs)
                    .summary(
                            "Waits until all earlier writes are on the disks of their primaries and replicas."),
            session("READONLY", 1, readOnly(true))
                    .flags(LOADING, STALE, FAST, UNRESTRICTED, STATEFUL)
                    .summary("Allows stale reads from replicas."),
            session("READWRITE", 1, readOnly(false))
                    .flags(LOADING, STALE, FAST, UNRESTRICTED, STATEFUL)
                    .summary("Undoes READONLY."),
            // The old node serves a moving slot until the new one has all its data, so ASK is never
            // sent.
            local("ASKING", 1, (args, nowMs, out) -> out.ok())
                    .flags(FAST, UNRESTRICTED)
                    .summary("Has no effect."));

    /** Bounds the memory of a connection, which keeps three such names. */
    private static final int NAME_BYTES_MAX = 512;

    /** The longest timeout of any request. */
    private static final long SYNC_MS_MAX = 60_000;

    private static final String HELLO_NEEDS_LOGIN =
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO"
                    + " AUTH <user> <pass> option can be used to authenticate the client and select the"
                    + " RESP protocol version at the same time";

    private ConnectionCommands() {}

    private static void hello(Call call) throws RespException {
        ClientState client = call.client();
        boolean resp3 = client.resp3();
        if (call.count() > 1) {
            if (!WholeNumber.isNumber(call.bytes(1))) {
                throw new RespException("ERR Protocol version is not an integer or out of range");
            }
            long version = call.integer(1);
            if (version != 2 && version != 3) {
                throw new RespException("NOPROTO unsupported protocol version");
            }
            resp3 = version == 3;
        }
        String name = client.name();
        Request.Builder auth = null;
        for (int i = 2; i < call.count(); i++) {
            if (call.option(i).equals("auth") && i + 2 < call.count()) {
                auth = Request.builder(Verb.AUTH)
                        .argument(call.bytes(i + 1))
                        .argument(call.bytes(i + 2));
                i += 2;
            } else if (call.option(i).equals("setname") && i + 1 < call.count()) {
                name = checkedName(call.text(++i));
            } else {
                throw new RespException("ERR Syntax error in HELLO option '" + call.text(i) + "'");
            }
        }
        if (auth == null && !call.login().isAuthenticated()) {
            throw new RespException(call.login().loginError(HELLO_NEEDS_LOGIN));
        }
        String mode = client.usesSentinel()
                ? "sentinel"
                : client.clusterMode() ? "cluster" : "standalone";
        boolean useResp3 = resp3;
        boolean resp3Before = client.resp3();
        // The reply uses the new protocol version. No later command is read before it is written.
        client.resp3(resp3);
        if (auth == null || ignoresCredentials(call)) {
            client.name(name);
            call.reply(out -> writeHello(client, useResp3, mode, out));
            return;
        }
        String newName = name;
        call.send(auth, (reply, out) -> {
            if (reply.isError()) {
                client.resp3(resp3Before);
                out.error(ReplyHandlers.error(reply));
            } else {
                client.name(newName);
                writeHello(client, useResp3, mode, out);
            }
            return true;
        });
    }

    private static void writeHello(
            ClientState client, boolean useResp3, String mode, RespWriter out) {
        out.map(7);
        out.bulk("server");
        out.bulk("redis");
        out.bulk("version");
        out.bulk(ServerState.REDIS_VERSION);
        out.bulk("proto");
        out.integer(useResp3 ? 3 : 2);
        out.bulk("id");
        out.integer(client.id());
        out.bulk("mode");
        out.bulk(mode);
        out.bulk("role");
        out.bulk(client.hasReplicaRole() ? "replica" : "master");
        out.bulk("modules");
        RedisModule.write(client.usesSentinel() ? List.of() : RedisModule.ALL, out);
    }

    static String checkedName(String name) throws RespException {
        if (name.length() > NAME_BYTES_MAX) {
            throw new RespException(
                    "ERR a client name may have at most " + NAME_BYTES_MAX + " bytes");
        }
        if (name.chars().anyMatch(c -> c < '!' || c > '~')) {
            throw new RespException(
                    "ERR Client names cannot contain spaces, newlines or special characters.");
        }
        return name;
    }

    private static void auth(Call call) throws RespException {
        if (call.count() > 3) {
            throw RespException.syntax();
        }
        if (ignoresCredentials(call)) {
            call.ok();
            return;
        }
        if (call.count() == 2
                && call.login().catalog().defaultUser().nopass()
                && !call.login().needsPassword()) {
            throw new RespException("ERR AUTH <password> called without any password configured for"
                    + " the default user. Are you sure your configuration is correct?");
        }
        Request.Builder auth = Request.builder(Verb.AUTH);
        for (int i = 1; i < call.count(); i++) {
            auth.argument(call.bytes(i));
        }
        call.send(auth, ReplyHandlers.OK);
    }

    /** Some clients send their password to a Sentinel that needs none, and give up at an error. */
    private static boolean ignoresCredentials(Call call) {
        return call.client().usesSentinel() && call.login().catalog().equals(Catalog.NONE);
    }

    private static void select(Call call) throws RespException {
        int database = call.args().database(1);
        if (database != 0 && call.client().clusterMode()) {
            throw new RespException("ERR SELECT is not allowed in cluster mode");
        }
        call.client().database(database);
        call.ok();
    }

    private static void ping(Args args, long nowMs, RespWriter out) throws RespException {
        if (args.count() > 2) {
            throw RespException.wrongArity(args.name());
        }
        if (args.count() == 2) {
            out.bulk(args.bytes(1));
        } else {
            out.simple("PONG");
        }
    }

    private static SessionHandler readOnly(boolean enabled) {
        return call -> {
            call.client().readOnly(enabled);
            call.ok();
        };
    }

    /** Returns the declaration of a command that works before authentication. */
    private static Declaration handshake(String syntax, int arity, SessionHandler function) {
        return session(syntax, arity, function)
                .flags(NOSCRIPT, LOADING, STALE, FAST, NO_AUTH, UNRESTRICTED, STATEFUL);
    }

    private static void reset(Call call) throws RespException {
        ClientState client = call.client();
        boolean isKnownToNode = client.tracking() != null
                || client.subscriptions().count() > 0
                || client.subscriptions().monitors();
        client.reset();
        call.login().reset();
        call.transaction().discard();
        if (isKnownToNode) {
            call.sendAndPause(
                    List.of(call.toNode()),
                    ReplyHandlers.single((reply, out) -> out.simple("RESET")));
        } else {
            call.reply(out -> out.simple("RESET"));
        }
    }

    private static void quit(Call call) throws RespException {
        call.send(Request.builder(Verb.QUIT), ReplyHandlers.OK);
    }

    private static void waitForSyncs(Call call) throws RespException {
        call.integer(1);
        call.args().integer(1, 0, 1, "value is out of range, value must between 0 and 1");
        long replicas = call.args().notNegative(2);
        call.integer(3);
        long timeoutMs = call.args().integer(3, 0, Long.MAX_VALUE, "timeout is negative");
        call.send(waitRequest(replicas, timeoutMs), ReplyHandlers.single((reply, out) -> {
            out.array(2);
            out.integer(reply.longField("local", 0));
            out.integer(reply.longField("replicas", 0));
        }));
    }

    private static Request.Builder waitRequest(long replicas, long timeoutMs) {
        return Request.builder(Verb.WAIT_SYNC)
                .option(Option.COUNT, Math.min(replicas, Integer.MAX_VALUE))
                .option(
                        Option.TIMEOUT,
                        (timeoutMs == 0 ? SYNC_MS_MAX : Math.min(timeoutMs, SYNC_MS_MAX)) + "ms");
    }

    /** Asks the primaries only if the acknowledgements of the client's writes are too few. Some clients send it with each write. */
    private static void waitForReplicas(Call call) throws RespException {
        long replicas = Math.max(0, call.integer(1));
        long timeoutMs = call.integer(2);
        if (timeoutMs < 0) {
            throw new RespException("ERR timeout is negative");
        }
        ClientState client = call.client();
        if (call.isInTransaction()) {
            call.reply(out -> out.integer(Math.max(0, client.replicasOfWrites())));
            return;
        }
        Request.Builder wait = waitRequest(replicas, timeoutMs);
        // Older primaries count their replicas only after a sync.
        if (!client.isInServer() || client.server().format() >= Formats.SAFE_DEFAULTS) {
            wait.option(Option.NO_SYNC);
        }
        boolean[] hasAsked = {false};
        // The reply to the PING follows those to the earlier writes.
        call.sendAndPause(List.of(Request.of(Verb.PING)), (reply, out) -> {
            if (!hasAsked[0] && client.replicasOfWrites() < replicas) {
                hasAsked[0] = true;
                call.sendNext(wait.build());
                return false;
            }
            if (hasAsked[0] && reply.isError()) {
                out.error(ReplyHandlers.error(reply));
            } else {
                out.integer(Math.max(client.replicasOfWrites(), reply.longField("replicas", 0)));
            }
            return true;
        });
    }
}
