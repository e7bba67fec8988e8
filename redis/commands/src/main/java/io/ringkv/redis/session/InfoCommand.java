package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/** {@code INFO}, with the sections and fields that clients and tools read. */
public final class InfoCommand {
    /** The Redis version whose commands RingKV implements. Some programs refuse to work with older ones. */
    public static final String REDIS_VERSION = "7.2.0";

    /** The key counts, which come last, may be missing. */
    private static final int REQUIRED_REPLIES = 3;

    private InfoCommand() {}

    public static void run(Call call) throws RespException {
        boolean clusterMode = call.client().clusterMode();
        List<Request> requests = requests(call.args());
        call.send(
                requests,
                call.gather(
                        requests,
                        REQUIRED_REPLIES,
                        (all, out) -> out.verbatim(info(all, sections(call.args()), clusterMode))));
    }

    /** Runs the command for a script, which can wait for each reply of its node. */
    public static void run(Args args, Function<Request, Reply> node, RespWriter out) {
        List<Reply> replies = requests(args).stream().map(node).toList();
        replies.stream()
                .limit(REQUIRED_REPLIES)
                .filter(Reply::isError)
                .findFirst()
                .ifPresentOrElse(
                        error -> out.error(ReplyHandlers.error(error)),
                        () -> out.verbatim(info(replies, sections(args), false)));
    }

    private static List<String> sections(Args args) {
        return IntStream.range(1, args.count()).mapToObj(args::option).toList();
    }

    private static List<Request> requests(Args args) {
        List<String> sections = sections(args);
        List<Request> requests = new ArrayList<>();
        requests.add(Request.builder(Verb.INFO).argument("process").build());
        requests.add(Request.of(Verb.STATS));
        requests.add(Request.builder(Verb.INFO).argument("commands").build());
        boolean isDefault = sections.isEmpty() || sections.contains("default");
        boolean isComplete = sections.contains("all") || sections.contains("everything");
        if (isDefault || isComplete || sections.contains("keyspace")) {
            // The reply counts the other databases too.
            Request.Builder count =
                    Request.builder(Verb.COUNT).option(Option.DB, 0).option(Option.SAMPLE);
            // Clients send a plain INFO when they connect. It must not wait for a failover.
            requests.add((isComplete || sections.contains("keyspace")
                            ? count
                            : count.option(Option.TIMEOUT, "200ms"))
                    .build());
        }
        return requests;
    }

    private static String info(List<Reply> replies, List<String> sections, boolean clusterMode) {
        Reply process = replies.get(0);
        Reply stats = replies.get(1);
        Map<String, String> texts = new TreeMap<>();
        String uptime = item(process, "uptime", "0s").replace("s", "");
        texts.put(
                "server",
                lines(
                        "redis_version:" + REDIS_VERSION,
                        "redis_mode:" + (clusterMode ? "cluster" : "standalone"),
                        "ringkv_version:" + item(process, "version", ""),
                        "os:" + item(process, "os", ""),
                        "process_id:" + item(process, "pid", "0"),
                        "uptime_in_seconds:" + uptime));
        texts.put(
                "clients",
                lines(
                        "connected_clients:" + item(process, "clients", "0"),
                        "blocked_clients:" + item(stats, "blocked-clients", "0"),
                        "pubsub_clients:" + item(stats, "subscribers", "0"),
                        "tracking_clients:" + item(stats, "tracking-clients", "0")));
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
                        "evicted_keys:" + item(stats, "evicted", "0"),
                        "keyspace_hits:" + item(stats, "hits", "0"),
                        "keyspace_misses:" + item(stats, "misses", "0"),
                        "pubsub_channels:" + item(stats, "channels", "0"),
                        "pubsub_patterns:" + item(stats, "patterns", "0"),
                        "pubsubshard_channels:" + item(stats, "shard-channels", "0"),
                        "tracking_total_keys:" + item(stats, "tracked-keys", "0")));
        boolean everything = sections.contains("all") || sections.contains("everything");
        if (everything || sections.contains("commandstats")) {
            texts.put("commandstats", commandStats(replies.get(2)));
        }
        texts.put("replication", lines("role:master"));
        texts.put("cluster", lines("cluster_enabled:" + (clusterMode ? 1 : 0)));
        texts.put("keyspace", replies.size() < 4 ? "" : keyspace(replies.get(3)));
        StringBuilder text = new StringBuilder();
        for (String name : List.of(
                "server",
                "clients",
                "memory",
                "persistence",
                "stats",
                "replication",
                "commandstats",
                "cluster",
                "keyspace")) {
            boolean isDefault = !name.equals("commandstats")
                    && (sections.isEmpty() || sections.contains("default"));
            if (everything || isDefault || sections.contains(name)) {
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

    private static String commandStats(Reply commands) {
        StringBuilder text = new StringBuilder();
        for (Item command : commands.items()) {
            long calls = command.longField("calls", 0);
            long micros = command.longField("took-us", 0);
            text.append(String.format(
                    Locale.ROOT,
                    "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=0,failed_calls=%d\r\n",
                    command.word(0),
                    calls,
                    micros,
                    (double) micros / calls,
                    command.longField("failed", 0)));
        }
        return text.toString();
    }

    /** Lists the databases that have keys; none while a primary is unavailable. */
    private static String keyspace(Reply count) {
        StringBuilder text = new StringBuilder();
        for (int database = 0; database < Slots.DATABASES; database++) {
            long keys = count.longField(database == 0 ? "keys" : "db" + database, 0);
            if (keys > 0) {
                String fieldPrefix = database == 0 ? "" : "db" + database + "-";
                text.append(lines("db" + database + ":keys=" + keys + ",expires="
                        + count.longField(fieldPrefix + "expires", 0) + ",avg_ttl="
                        + count.longField(fieldPrefix + "avg-ttl-ms", 0)));
            }
        }
        return text.toString();
    }

    private static String lines(String... all) {
        return String.join("\r\n", all) + "\r\n";
    }

    /** Returns the value of a {@code * name value} item of the reply to {@code INFO} or {@code STATS}. */
    public static String item(Reply reply, String name, String orElse) {
        for (Item item : reply.items()) {
            List<String> words = item.line().words();
            if (words.size() == 2 && words.get(0).equals(name)) {
                return words.get(1);
            }
        }
        return orElse;
    }
}
