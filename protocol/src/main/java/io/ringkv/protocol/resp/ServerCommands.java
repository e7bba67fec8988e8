package io.ringkv.protocol.resp;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.Glob;
import io.ringkv.protocol.value.WholeNumber;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Commands about the server. */
final class ServerCommands {
    /** Programs ask for a version, and refuse older ones. The commands of this one are those that are here. */
    static final String REDIS_VERSION = "7.2.0";

    private static final String KEYS_OF = "command|getkeys";

    private ServerCommands() {}

    /** Returns the parameters that clients ask for, with what is true here. */
    private static Map<String, String> settings(Reply stats) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("appendonly", "yes");
        settings.put("databases", Integer.toString(Slots.DATABASES));
        settings.put("maxmemory", item(stats, "store-bytes-max", "0"));
        settings.put("maxmemory-policy", item(stats, "eviction", "noeviction"));
        settings.put("notify-keyspace-events", "");
        settings.put("save", "");
        settings.put("timeout", "0");
        return settings;
    }

    static void time(Call call) throws RespException {
        call.ask(Request.builder(Verb.INFO).argument("process"), Answers.one((reply, to) -> {
            long millis = Long.parseLong(item(reply, "clock", "0"));
            to.array(2);
            to.bulk(Long.toString(millis / 1000));
            to.bulk(Long.toString(millis % 1000 * 1000));
        }));
    }

    private static String item(Reply reply, String name, String orElse) {
        for (Item item : reply.items()) {
            List<String> words = item.line().words();
            if (words.size() == 2 && words.get(0).equals(name)) {
                return words.get(1);
            }
        }
        return orElse;
    }

    // ---- CONFIG

    static void config(Call call) throws RespException {
        switch (call.word(1)) {
            case "get" -> configGet(call);
            case "set" -> configSet(call);
            default -> throw RespCommand.unknownSubcommand(call);
        }
    }

    private static void configGet(Call call) throws RespException {
        if (call.count() < 3) {
            throw RespCommand.wrongNumber("config|get");
        }
        call.ask(Request.builder(Verb.STATS), Answers.one((reply, to) -> {
            Map<String, String> found = settings(reply);
            found.keySet().removeIf(name -> !isAsked(call, name));
            to.map(found.size());
            found.forEach((name, value) -> {
                to.bulk(name);
                to.bulk(value);
            });
        }));
    }

    private static boolean isAsked(Call call, String name) {
        boolean asked = false;
        for (int i = 2; i < call.count(); i++) {
            asked |= new Glob(call.word(i).getBytes(StandardCharsets.UTF_8))
                    .matches(name.getBytes(StandardCharsets.UTF_8));
        }
        return asked;
    }

    /** Accepts what is so already: nothing here changes while a server runs. */
    private static void configSet(Call call) throws RespException {
        if (call.count() < 4 || call.count() % 2 != 0) {
            throw RespCommand.wrongNumber("config|set");
        }
        call.ask(Request.builder(Verb.STATS), Answers.one((reply, to) -> {
            String problem = problemOfSetting(call, settings(reply));
            if (problem == null) {
                to.ok();
            } else {
                to.error(problem);
            }
        }));
    }

    private static @Nullable String problemOfSetting(Call call, Map<String, String> settings) {
        for (int i = 2; i < call.count(); i += 2) {
            String value = settings.get(call.word(i));
            if (value == null) {
                return "ERR Unknown option or number of arguments for CONFIG SET - '" + call.text(i)
                        + "'";
            }
            if (!value.equals(call.text(i + 1))) {
                return "ERR CONFIG SET failed (possibly related to argument '" + call.text(i)
                        + "') - can't set immutable config";
            }
        }
        return null;
    }

    // ---- INFO and SLOWLOG

    static void info(Call call) throws RespException {
        List<String> sections = new ArrayList<>();
        for (int i = 1; i < call.count(); i++) {
            sections.add(call.word(i));
        }
        boolean ofClusterNode = call.ofClusterNode();
        List<Request> questions = new ArrayList<>();
        questions.add(Request.builder(Verb.INFO).argument("process").build());
        questions.add(Request.of(Verb.STATS));
        // Clients send a plain INFO when they connect. It must not wait for the primaries.
        if (sections.contains("keyspace")
                || sections.contains("all")
                || sections.contains("everything")) {
            // It counts the other databases too.
            questions.add(Request.builder(Verb.COUNT)
                    .option(Option.DB, 0)
                    .option(Option.SAMPLE)
                    .build());
        }
        call.ask(
                questions,
                new GatheredReplies(
                        questions, 2, (all, to) -> to.text(info(all, sections, ofClusterNode))));
    }

    private static String info(List<Reply> answers, List<String> sections, boolean ofClusterNode) {
        Reply process = answers.get(0);
        Reply stats = answers.get(1);
        Map<String, String> texts = new TreeMap<>();
        String uptime = item(process, "uptime", "0s").replace("s", "");
        texts.put(
                "server",
                lines(
                        "redis_version:" + REDIS_VERSION,
                        "redis_mode:" + (ofClusterNode ? "cluster" : "standalone"),
                        "ringkv_version:" + item(process, "version", ""),
                        "os:" + item(process, "os", ""),
                        "process_id:" + item(process, "pid", "0"),
                        "uptime_in_seconds:" + uptime));
        texts.put(
                "clients",
                lines("connected_clients:" + item(process, "clients", "0"), "blocked_clients:0"));
        texts.put(
                "memory",
                lines(
                        "used_memory:" + item(stats, "store-bytes", "0"),
                        "maxmemory:" + item(stats, "store-bytes-max", "0"),
                        "maxmemory_policy:" + item(stats, "eviction", "noeviction")));
        texts.put("persistence", lines("loading:0"));
        texts.put(
                "stats",
                lines(
                        "total_connections_received:" + item(process, "connections-received", "0"),
                        "total_commands_processed:" + item(process, "commands", "0"),
                        "total_writes_processed:" + item(stats, "writes", "0"),
                        "total_reads_processed:" + item(stats, "reads", "0"),
                        "expired_keys:" + item(stats, "expired", "0"),
                        "evicted_keys:" + item(stats, "evicted", "0")));
        texts.put("replication", lines("role:master"));
        texts.put("cluster", lines("cluster_enabled:" + (ofClusterNode ? 1 : 0)));
        texts.put("keyspace", answers.size() < 3 ? "" : keyspace(answers.get(2)));
        StringBuilder text = new StringBuilder();
        boolean everything = sections.isEmpty()
                || sections.contains("all")
                || sections.contains("default")
                || sections.contains("everything");
        for (String name : List.of(
                "server",
                "clients",
                "memory",
                "persistence",
                "stats",
                "replication",
                "cluster",
                "keyspace")) {
            boolean isAsked = everything || sections.contains(name);
            if (isAsked && (!name.equals("keyspace") || answers.size() > 2)) {
                text.append(text.length() == 0 ? "" : "\r\n")
                        .append("# ")
                        .append(name.substring(0, 1).toUpperCase(Locale.ROOT))
                        .append(name.substring(1))
                        .append("\r\n")
                        .append(texts.get(name));
            }
        }
        return text.toString();
    }

    /** Lists the databases that have keys; none while a primary is away. */
    private static String keyspace(Reply count) {
        StringBuilder text = new StringBuilder();
        for (int database = 0; database < Slots.DATABASES; database++) {
            long keys = count.longField(database == 0 ? "keys" : "db" + database, 0);
            if (keys > 0) {
                String of = database == 0 ? "" : "db" + database + "-";
                text.append(lines("db" + database + ":keys=" + keys + ",expires="
                        + count.longField(of + "expires", 0) + ",avg_ttl="
                        + count.longField(of + "avg-ttl-ms", 0)));
            }
        }
        return text.toString();
    }

    private static String lines(String... all) {
        return String.join("\r\n", all) + "\r\n";
    }

    static void slowlog(Call call) throws RespException {
        String what = call.word(1);
        if (what.equals("len") && call.count() == 2) {
            call.ask(
                    Request.builder(Verb.SLOWLOG),
                    Answers.one((reply, to) -> to.number(reply.items().size())));
        } else if (what.equals("get") && call.count() <= 3) {
            boolean isNumber = call.count() == 2 || WholeNumber.isNumber(call.bytes(2));
            long most = call.count() == 2 || !isNumber ? 10 : call.number(2);
            if (!isNumber || most < -1) {
                throw new RespException("ERR count should be greater than or equal to -1");
            }
            Request.Builder slowest = Request.builder(Verb.SLOWLOG);
            call.ask(
                    most < 0 ? slowest : slowest.argument(Long.toString(Math.min(most, 999_999))),
                    Answers.one((reply, to) -> {
                        to.array(reply.items().size());
                        reply.items().forEach(item -> slow(item, to));
                    }));
        } else {
            throw what.equals("len") || what.equals("get")
                    ? RespCommand.wrongNumber("slowlog|" + what)
                    : RespCommand.unknownSubcommand(call);
        }
    }

    private static void slow(Item item, RespWriter to) {
        long at = item.longField("at-ms", 0);
        to.array(6);
        to.number(at);
        to.number(at / 1000);
        to.number(item.longField("took-us", 0));
        to.array(item.line().words().size());
        item.line().words().forEach(to::bulk);
        String from = item.field("from");
        to.bulk(from == null ? "" : from);
        to.bulk("");
    }

    // ---- COMMAND

    static void command(Call call) throws RespException {
        if (call.count() == 1) {
            describe(call, Arrays.asList(RespCommand.values()));
            return;
        }
        switch (call.word(1)) {
            case "count" -> {
                if (call.count() != 2) {
                    throw RespCommand.wrongNumber("command|count");
                }
                int count = RespCommand.values().length;
                call.answer(to -> to.number(count));
            }
            case "info" -> {
                List<RespCommand> named = new ArrayList<>();
                for (int i = 2; i < call.count(); i++) {
                    named.add(RespCommand.find(call.bytes(i)));
                }
                describe(call, call.count() == 2 ? Arrays.asList(RespCommand.values()) : named);
            }
            case "docs" -> call.answer(to -> to.map(0));
            case "getkeys" -> keysOf(call);
            default -> throw RespCommand.unknownSubcommand(call);
        }
    }

    private static void describe(Call call, List<RespCommand> commands) {
        call.answer(to -> {
            to.array(commands.size());
            for (RespCommand command : commands) {
                if (command == null) {
                    to.nothing();
                } else {
                    describe(command, to);
                }
            }
        });
    }

    private static void describe(RespCommand command, RespWriter to) {
        to.array(10);
        to.bulk(command.lower());
        to.number(command.arity());
        to.set(command.flags().size());
        command.flags().forEach(to::simple);
        to.number(command.firstKey());
        to.number(command.lastKey());
        to.number(command.keyStep());
        // Categories, tips, key specifications and subcommands: clients find keys by the numbers.
        to.set(0);
        to.set(0);
        to.set(0);
        to.set(0);
    }

    private static void keysOf(Call call) throws RespException {
        if (call.count() < 4) {
            throw RespCommand.wrongNumber(KEYS_OF);
        }
        RespCommand command = RespCommand.find(call.bytes(2));
        int count = call.count() - 2;
        if (command == null) {
            throw new RespException("ERR Invalid command specified");
        }
        if (command.firstKey() == 0) {
            throw new RespException("ERR The command has no key arguments");
        }
        if (!command.takes(count)) {
            throw new RespException("ERR Invalid number of arguments specified for command");
        }
        List<byte[]> keys = command.keysIn(call, 2);
        call.answer(to -> {
            to.array(keys.size());
            keys.forEach(to::bulk);
        });
    }
}
