package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.NO_MULTI;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.STATEFUL;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.redis.clients.ClientFilter;
import io.ringkv.redis.clients.PauseOptions;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ClientState;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** {@code CLIENT}: the connection's own name and modes, and the other clients of the cluster. */
public final class ClientCommands {
    public static final List<Command> ALL = CommandGroup.CONNECTION.of(identification()
            .subcommands(
                    session("LIST [TYPE type] [ID id...]", -2, ClientCommands::selectClients)
                            .flags(ADMIN)
                            .summary("Lists the clients of all nodes."),
                    session(
                                    "KILL [address] [ID id] [TYPE type] [USER user] [ADDR address] [LADDR address] [SKIPME choice] [MAXAGE seconds]",
                                    -3,
                                    ClientCommands::selectClients)
                            .flags(ADMIN)
                            .summary("Closes the connections that match."),
                    session("UNBLOCK id [TIMEOUT|ERROR]", -3, ClientCommands::selectClients)
                            .flags(ADMIN)
                            .summary("Ends the wait of a blocked client."),
                    session("PAUSE milliseconds [WRITE|ALL]", -3, ClientCommands::pause)
                            .flags(ADMIN)
                            .summary(
                                    "Holds the commands of the clients of all nodes, or only their writes."),
                    session("UNPAUSE", 2, ClientCommands::pause)
                            .flags(ADMIN)
                            .summary("Ends a pause."),
                    session("NO-TOUCH (ON|OFF)", 3, ClientCommands::noTouch)
                            .flags(STATEFUL)
                            .summary(
                                    "Keeps the connection's commands from counting as uses of their keys."),
                    session("REPLY (ON|OFF|SKIP)", 3, ClientCommands::reply)
                            .flags(STATEFUL, NO_MULTI)
                            .summary("Turns replies on or off, or skips the next."),
                    session("NO-EVICT (ON|OFF)", 3, ClientCommands::noEvict)
                            .flags(ADMIN, STATEFUL)
                            .summary(
                                    "Keeps the connection open when unread replies take too much memory."),
                    session(
                                    "TRACKING (ON|OFF) [REDIRECT id] [PREFIX prefix]... [BCAST] [OPTIN] [OPTOUT] [NOLOOP]",
                                    -3,
                                    ClientCommands::tracking)
                            .flags(STATEFUL)
                            .summary("Sends invalidations for the keys that the client caches."),
                    session("CACHING (YES|NO)", 3, ClientCommands::caching)
                            .flags(STATEFUL)
                            .summary("Decides whether the keys of the next command are tracked."),
                    session("GETREDIR", 2, ClientCommands::getRedirect)
                            .summary(
                                    "Returns the id of the client that receives the invalidations."),
                    session("TRACKINGINFO", 2, ClientCommands::trackingInfo)
                            .summary("Returns the options of tracking."))
            .flags(NOSCRIPT, LOADING, STALE)
            .summary("Inspects and controls connections."));

    private ClientCommands() {}

    /** Declares {@code CLIENT} with only the subcommands that name and describe the connection itself. */
    public static Declaration identification() {
        return container(
                "CLIENT",
                session(
                                "ID",
                                2,
                                call -> call.reply(
                                        out -> out.integer(call.client().id())))
                        .flags(UNRESTRICTED)
                        .summary(
                                "Returns the id of the connection, which is unique in the cluster."),
                session("GETNAME", 2, ClientCommands::getName)
                        .flags(UNRESTRICTED)
                        .summary("Returns the name of the connection."),
                session("SETNAME name", 3, ClientCommands::setName)
                        .flags(UNRESTRICTED, STATEFUL)
                        .summary("Names the connection."),
                session("SETINFO (LIB-NAME name|LIB-VER version)", 4, ClientCommands::setInfo)
                        .flags(UNRESTRICTED, STATEFUL)
                        .summary("Records the client library."),
                session("INFO", 2, ClientCommands::info)
                        .flags(UNRESTRICTED)
                        .summary("Describes the connection."));
    }

    private static void getName(Call call) {
        String name = call.client().name();
        call.reply(out ->
                out.bulkOrNil(name.isEmpty() ? null : name.getBytes(StandardCharsets.UTF_8)));
    }

    private static void setName(Call call) throws RespException {
        call.client().name(ConnectionCommands.checkedName(call.text(2)));
        call.ok();
    }

    private static void info(Call call) {
        String line = call.client().info(0, call.login(), 0).line();
        call.reply(out -> out.verbatim(line));
    }

    private static void setInfo(Call call) throws RespException {
        switch (call.option(2)) {
            case "lib-name" -> call.client().library(ConnectionCommands.checkedName(call.text(3)));
            case "lib-ver" ->
                call.client().libraryVersion(ConnectionCommands.checkedName(call.text(3)));
            default -> throw new RespException("ERR Unrecognized option '" + call.text(2) + "'");
        }
        call.ok();
    }

    /** The node replies with the number of clients, and for a list with their lines. */
    private static void selectClients(Call call) throws RespException {
        ClientFilter.parse(call.args(), 0);
        for (int i = 2; i + 1 < call.count(); i += 2) {
            if (call.option(i).equals("user")
                    && call.login().catalog().find(call.text(i + 1)) == null) {
                throw new RespException("ERR No such user '" + call.text(i + 1) + "'");
            }
        }
        call.send(List.of(call.toNode()), ReplyHandlers.single((reply, out) -> {
            long count = reply.longField("count", 0);
            if (call.option(1).equals("list")) {
                out.verbatim(
                        new String(Objects.requireNonNull(reply.block()), StandardCharsets.UTF_8));
            } else if (!call.option(1).equals("kill") || call.count() > 3) {
                out.integer(count);
            } else if (count == 0) {
                out.error("ERR No such client");
            } else {
                out.ok();
            }
        }));
    }

    private static void pause(Call call) throws RespException {
        PauseOptions.parse(call.args());
        call.sendAndPause(List.of(call.toNode()), ReplyHandlers.OK);
    }

    private static void noTouch(Call call) throws RespException {
        call.client().noTouch(choice(call, "on", "off"));
        call.ok();
    }

    private static void reply(Call call) throws RespException {
        requireResp(call);
        call.client()
                .replyMode(
                        switch (call.option(2)) {
                            case "on" -> ClientState.ReplyMode.ON;
                            case "off" -> ClientState.ReplyMode.OFF;
                            case "skip" -> ClientState.ReplyMode.SKIP;
                            default -> throw RespException.syntax();
                        });
        call.ok();
    }

    private static void requireResp(Call call) throws RespException {
        if (call.client().usesText()) {
            throw new RespException(
                    "ERR " + call.args().command()
                            + " needs a Redis client, such as redis-cli -3; FOLLOW reports changes in the text protocol");
        }
    }

    private static boolean choice(Call call, String yes, String no) throws RespException {
        if (!call.option(2).equals(yes) && !call.option(2).equals(no)) {
            throw RespException.syntax();
        }
        return call.option(2).equals(yes);
    }

    private static void noEvict(Call call) throws RespException {
        call.client().noEvict(choice(call, "on", "off"));
        call.ok();
    }

    private static void tracking(Call call) throws RespException {
        requireResp(call);
        ClientState client = call.client();
        Tracking options = Tracking.parse(call.args());
        Tracking earlier = client.tracking();
        if (options != null && earlier != null) {
            options.succeed(earlier);
        }
        if (options != null
                && !call.login()
                        .user()
                        .allows(permissions ->
                                permissions.may(call.args().command().acl())
                                        && options.prefixes().stream()
                                                .allMatch(prefix -> permissions.mayUsePrefix(
                                                        prefix, true, false)))) {
            throw new RespException(
                    "NOPERM this user has no permissions to read all keys with one of the prefixes");
        }
        // The command runs after its transaction's reads, which therefore are not tracked.
        Request request = call.isInTransactionWithReads()
                ? call.toNode().toBuilder().option(Option.READ_KEYS).build()
                : call.toNode();
        call.sendAndPause(List.of(request), ReplyHandlers.single((reply, out) -> {
            client.tracking(options);
            out.ok();
        }));
    }

    private static void caching(Call call) throws RespException {
        Tracking tracking = call.client().tracking();
        if (tracking == null) {
            throw new RespException(
                    "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or OPTOUT mode enabled");
        }
        tracking.caching(choice(call, "yes", "no"));
        call.ok();
    }

    private static void getRedirect(Call call) {
        Tracking tracking = call.client().tracking();
        call.reply(out -> out.integer(tracking == null ? -1 : tracking.redirect()));
    }

    private static void trackingInfo(Call call) {
        Tracking tracking = call.client().tracking();
        List<String> flags = tracking == null ? List.of("off") : tracking.flags();
        List<byte[]> prefixes = tracking == null ? List.of() : tracking.prefixes();
        call.reply(out -> {
            out.map(3);
            out.bulk("flags");
            out.set(flags.size());
            flags.forEach(out::bulk);
            out.bulk("redirect");
            out.integer(tracking == null ? -1 : tracking.redirect());
            out.bulk("prefixes");
            out.array(prefixes.size());
            prefixes.forEach(out::bulk);
        });
    }
}
