package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.local;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.DANGEROUS;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.SECRET;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.command.Flag.UNRESTRICTED;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.Glob;
import io.ringkv.protocol.message.KeyEvents;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.InfoCommand;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The commands that inspect the server. */
public final class ServerCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(
            session("INFO [section...]", -1, InfoCommand::run)
                    .flags(LOADING, STALE, DANGEROUS, UNRESTRICTED)
                    .summary("Returns statistics of this node."),
            PubSubCommands.MONITOR,
            local("ROLE", 1, (args, nowMs, out) -> role(out))
                    .flags(NOSCRIPT, LOADING, STALE, FAST, UNRESTRICTED)
                    .summary("Returns master, because every node accepts writes."),
            local("TIME", 1, ServerCommands::time)
                    .flags(LOADING, STALE, FAST, UNRESTRICTED)
                    .summary("Returns the time in seconds and microseconds since 1970."),
            container(
                            "CONFIG",
                            session("GET pattern...", -3, ServerCommands::configGet)
                                    .flags(ADMIN)
                                    .summary("Returns parameters."),
                            session("SET (parameter value)...", -4, ServerCommands::configSet)
                                    .flags(ADMIN, SECRET)
                                    .summary(
                                            "Sets notify-keyspace-events; other parameters must have their values already."))
                    .flags(NOSCRIPT, LOADING, STALE)
                    .summary("Reads the parameters that clients ask for."),
            container(
                            "SLOWLOG",
                            session("GET [count]", -2, ServerCommands::slowlogGet)
                                    .flags(ADMIN)
                                    .summary("Lists slow requests."),
                            session("LEN", 2, ServerCommands::slowlogLength)
                                    .flags(ADMIN)
                                    .summary("Returns the length of the slow log."))
                    .flags(LOADING, STALE)
                    .summary("Reads the slow log of this node."));

    private static final int SLOWLOG_DEFAULT_COUNT = 10;

    private ServerCommands() {}

    private static void role(RespWriter out) {
        out.array(3);
        out.bulk("master");
        out.integer(0);
        out.array(0);
    }

    private static void time(Args args, long nowMs, RespWriter out) {
        out.array(2);
        out.bulk(Long.toString(nowMs / 1000));
        out.bulk(Long.toString(nowMs % 1000 * 1000));
    }

    /** Returns the parameters of Redis that clients ask for, with the values that describe this node. */
    private static Map<String, String> parameters(Reply stats) {
        Map<String, String> parameters = new TreeMap<>();
        parameters.put("appendonly", "yes");
        parameters.put("databases", Integer.toString(Slots.DATABASES));
        parameters.put("maxmemory", InfoCommand.item(stats, "store-bytes-max", "0"));
        parameters.put("maxmemory-policy", InfoCommand.item(stats, "eviction", "noeviction"));
        parameters.put(KeyEvents.NAME, InfoCommand.item(stats, KeyEvents.NAME, ""));
        parameters.put("save", "");
        parameters.put("timeout", "0");
        return parameters;
    }

    private static void configGet(Call call) {
        call.send(Request.builder(Verb.STATS), ReplyHandlers.single((stats, out) -> {
            Map<String, String> matching = parameters(stats);
            matching.keySet().removeIf(name -> !matchesAnyPattern(call, name));
            out.map(matching.size());
            matching.forEach((name, value) -> {
                out.bulk(name);
                out.bulk(value);
            });
        }));
    }

    private static boolean matchesAnyPattern(Call call, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        return IntStream.range(2, call.count())
                .anyMatch(i ->
                        new Glob(call.option(i).getBytes(StandardCharsets.UTF_8)).matches(bytes));
    }

    /** Only the keyspace notifications can change while a server runs, but some clients set other parameters when they connect. */
    private static void configSet(Call call) throws RespException {
        if (call.count() % 2 != 0) {
            throw RespException.wrongArity(call.args().name());
        }
        if (call.count() == 4 && call.option(2).equals(KeyEvents.NAME)) {
            setKeyEvents(call);
            return;
        }
        call.send(Request.builder(Verb.STATS), ReplyHandlers.single((stats, out) -> {
            String error = configSetError(call, parameters(stats));
            if (error == null) {
                out.ok();
            } else {
                out.error(error);
            }
        }));
    }

    private static void setKeyEvents(Call call) throws RespException {
        KeyEvents events;
        try {
            events = KeyEvents.parse(call.text(3));
        } catch (IllegalArgumentException e) {
            throw new RespException("ERR CONFIG SET failed (possibly related to argument '"
                    + call.text(2) + "') - " + e.getMessage());
        }
        Request.Builder request = Request.builder(Verb.SET_CONFIG).argument(KeyEvents.NAME);
        call.send(
                events.isEmpty() ? request : request.argument(events.toString()), ReplyHandlers.OK);
    }

    private static @Nullable String configSetError(Call call, Map<String, String> parameters) {
        for (int i = 2; i < call.count(); i += 2) {
            String value = parameters.get(call.option(i));
            if (value == null) {
                return "ERR Unknown option or number of arguments for CONFIG SET - '" + call.text(i)
                        + "'";
            }
            if (!value.equals(call.text(i + 1))) {
                return "ERR CONFIG SET failed (possibly related to argument '" + call.text(i)
                        + "') - "
                        + (call.option(i).equals(KeyEvents.NAME)
                                ? "set it in a command of its own"
                                : "can't set immutable config");
            }
        }
        return null;
    }

    private static void slowlogLength(Call call) {
        call.send(
                Request.builder(Verb.SLOWLOG),
                ReplyHandlers.single((reply, out) -> out.integer(reply.items().size())));
    }

    private static void slowlogGet(Call call) throws RespException {
        if (call.count() > 3) {
            throw RespException.wrongArity(call.args().name());
        }
        if (call.count() == 3 && (!WholeNumber.isNumber(call.bytes(2)) || call.integer(2) < -1)) {
            throw new RespException("ERR count should be greater than or equal to -1");
        }
        long count = call.count() == 2 ? SLOWLOG_DEFAULT_COUNT : call.integer(2);
        Request.Builder request = Request.builder(Verb.SLOWLOG);
        call.send(
                count < 0 ? request : request.argument(Long.toString(Math.min(count, 999_999))),
                ReplyHandlers.single((reply, out) -> {
                    out.array(reply.items().size());
                    reply.items().forEach(entry -> writeSlowlogEntry(entry, out));
                }));
    }

    /** The fields are id, time, duration, command, client address and client name. */
    private static void writeSlowlogEntry(Item entry, RespWriter out) {
        long atMs = entry.longField("at-ms", 0);
        out.array(6);
        out.integer(atMs);
        out.integer(atMs / 1000);
        out.integer(entry.longField("took-us", 0));
        out.array(entry.words().size());
        entry.words().forEach(out::bulk);
        out.bulk(Objects.requireNonNullElse(entry.field("from"), ""));
        out.bulk("");
    }
}
