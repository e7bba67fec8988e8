package io.ringkv.redis.session;

import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.state.AclLog;
import io.ringkv.redis.state.NodeReport;
import io.ringkv.redis.state.RedisModule;
import io.ringkv.redis.state.ServerState;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code INFO}, with the sections and fields that clients and tools read. */
public final class InfoCommand {
    private static final List<String> SECTIONS = List.of(
            "Server",
            "Clients",
            "Memory",
            "Persistence",
            "Stats",
            "Replication",
            "CPU",
            "Modules",
            "Commandstats",
            "Errorstats",
            "Cluster",
            "Keyspace");

    private static final int SECONDS_PER_DAY = 86_400;

    private final NodeReport node;
    private final @Nullable Reply keyCounts;
    private final ClientState client;
    private final NodeReport atReset;
    private final StringBuilder text = new StringBuilder(4 << 10);

    private InfoCommand(List<Reply> replies, int reportSize, ClientState client) {
        this.node = new NodeReport(replies.subList(0, reportSize));
        this.keyCounts = replies.size() > reportSize ? replies.get(reportSize) : null;
        this.client = client;
        this.atReset = client.server().atReset();
    }

    public static void run(Call call) throws RespException {
        List<Request> requests = requests(call.args());
        int reportSize = reportRequests(call.args()).size();
        call.send(
                requests,
                call.gather(
                        requests,
                        reportSize,
                        (all, out) -> out.verbatim(new InfoCommand(all, reportSize, call.client())
                                .format(call.args()))));
    }

    /** Runs the command for a script, which can wait for each reply of its node. */
    public static void run(Args args, Function<Request, Reply> node, RespWriter out) {
        List<Reply> replies = requests(args).stream().map(node).toList();
        int reportSize = reportRequests(args).size();
        replies.stream()
                .limit(reportSize)
                .filter(Reply::isError)
                .findFirst()
                .ifPresentOrElse(
                        error -> out.error(ReplyHandlers.error(error)),
                        () -> out.verbatim(
                                new InfoCommand(replies, reportSize, new ClientState(0, "", false))
                                        .format(args)));
    }

    private static boolean hasArgument(Args args, String name) {
        return IntStream.range(1, args.count()).anyMatch(i -> args.is(i, name, 0));
    }

    private static boolean isRequested(Args args, String section) {
        return hasArgument(args, section)
                || hasArgument(args, "all")
                || hasArgument(args, "everything");
    }

    private static boolean isIncluded(Args args, String section) {
        boolean wantsDefaults = args.count() == 1 || hasArgument(args, "default");
        return wantsDefaults && !section.equals("commandstats") || isRequested(args, section);
    }

    private static List<Request> reportRequests(Args args) {
        return isIncluded(args, "commandstats") ? NodeReport.REQUESTS : NodeReport.WITHOUT_COMMANDS;
    }

    private static List<Request> requests(Args args) {
        List<Request> requests = new ArrayList<>(reportRequests(args));
        if (isIncluded(args, "keyspace")) {
            // The reply counts the other databases too.
            Request.Builder count = Request.builder(Verb.COUNT)
                    .option(Option.DB, 0)
                    .option(Option.SAMPLE)
                    .option(Option.NO_KEY);
            // Clients send a plain INFO when they connect. It must not wait for a failover.
            requests.add(
                    (isRequested(args, "keyspace") ? count : count.option(Option.TIMEOUT, "200ms"))
                            .build());
        }
        return requests;
    }

    private String format(Args args) {
        for (String title : SECTIONS) {
            String section = title.toLowerCase(Locale.ROOT);
            if (isIncluded(args, section)) {
                text.append(text.isEmpty() ? "# " : "\r\n# ").append(title).append("\r\n");
                addSection(section);
            }
        }
        return text.toString();
    }

    private void addSection(String section) {
        switch (section) {
            case "server" -> server();
            case "clients" -> clients();
            case "memory" -> memory();
            case "persistence" -> persistence();
            case "stats" -> stats();
            case "replication" -> replication();
            case "cpu" -> {
                seconds("used_cpu_sys", "cpu-system-ms");
                seconds("used_cpu_user", "cpu-user-ms");
                seconds("used_cpu_sys_children", "cpu-children-system-ms");
                seconds("used_cpu_user_children", "cpu-children-user-ms");
            }
            case "commandstats" ->
                Stream.concat(
                                node.commands().stream(),
                                client.server().rejections().keySet().stream())
                        .distinct()
                        .sorted()
                        .forEach(this::commandStats);
            case "errorstats" ->
                client.server()
                        .errors()
                        .forEach((code, count) -> field("errorstat_" + code, "count=" + count));
            case "cluster" -> field("cluster_enabled", client.clusterMode() ? 1 : 0);
            case "keyspace" -> keyspace();
            case "modules" -> RedisModule.ALL.forEach(module -> field("module", module.infoLine()));
            default -> throw new IllegalArgumentException(section);
        }
    }

    private void server() {
        long uptime = Long.parseLong("0" + node.text("uptime").replace("s", ""));
        field("redis_version", ServerState.REDIS_VERSION);
        field("redis_mode", client.clusterMode() ? "cluster" : "standalone");
        field("ringkv_version", node.text("version"));
        field("os", node.text("os"));
        gauge("arch_bits", "arch-bits");
        gauge("process_id", "pid");
        gauge("run_id", "run-id");
        if (!client.localAddress().isEmpty()) {
            field(
                    "tcp_port",
                    client.localAddress().substring(client.localAddress().lastIndexOf(':') + 1));
        }
        field("server_time_usec", node.number("clock") * 1000);
        field("uptime_in_seconds", uptime);
        field("uptime_in_days", uptime / SECONDS_PER_DAY);
    }

    private void clients() {
        field("connected_clients", node.number("clients"));
        gauge("maxclients", "clients-max");
        field("blocked_clients", node.number("blocked-clients"));
        field("total_blocking_keys", node.number("blocking-keys"));
        field("total_blocking_keys_on_nokey", node.number("blocking-group-keys"));
        field("pubsub_clients", node.number("subscribers"));
        field("tracking_clients", node.number("tracking-clients"));
    }

    private void memory() {
        bytes("used_memory", node.number("store-bytes"));
        if (node.has("memory-resident")) {
            bytes("used_memory_rss", node.number("memory-resident"));
        }
        bytes("used_memory_peak", node.peakBytes());
        field("used_memory_dataset", node.number("store-bytes"));
        if (node.has("memory-total")) {
            bytes("total_system_memory", node.number("memory-total"));
        }
        field("used_memory_scripts", node.number("memory-scripts"));
        field("number_of_cached_scripts", node.number("cached-scripts"));
        bytes("maxmemory", node.number("store-bytes-max"));
        field("maxmemory_policy", node.has("eviction") ? node.text("eviction") : "noeviction");
        // used_memory counts data, which may be on disk, so it cannot be compared with the resident
        // size.
        long allocated = node.number("memory-allocated");
        if (node.has("memory-resident") && allocated > 0) {
            long resident = node.number("memory-resident");
            field("allocator_allocated", allocated);
            field("mem_fragmentation_ratio", decimal((double) resident / allocated, 2));
            field("mem_fragmentation_bytes", resident - allocated);
        }
        field(
                "mem_clients_normal",
                node.number("memory-connections")
                        + node.number("memory-input")
                        + node.number("memory-output"));
        field("mem_replication_backlog", node.number("memory-log-tail"));
        field("lazyfree_pending_objects", node.number("flushed-keys"));
        absent("mem_clients_slaves", "mem_aof_buffer", "active_defrag_running");
    }

    /** A node rewrites no AOF, so tools that wait for that need not. */
    private void persistence() {
        field("loading", client.server().isLoading() ? 1 : 0);
        field("async_loading", 0);
        field("rdb_changes_since_last_save", node.number("writes"));
        field("rdb_bgsave_in_progress", client.server().isSaving() ? 1 : 0);
        field("rdb_last_save_time", client.server().lastSaveSeconds());
        field("rdb_last_bgsave_status", client.server().hasSaveFailed() ? "err" : "ok");
        absent(
                "aof_rewrite_in_progress",
                "aof_rewrite_scheduled",
                "rdb_last_cow_size",
                "aof_last_cow_size");
    }

    private void stats() {
        counter("total_connections_received", "connections-received");
        counter("total_commands_processed", "commands");
        field("instantaneous_ops_per_sec", node.number("commands-per-second"));
        counter("total_net_input_bytes", "bytes-received");
        counter("total_net_output_bytes", "bytes-sent");
        counter("rejected_connections", "connections-rejected");
        counter("total_writes_processed", "writes");
        counter("total_reads_processed", "reads");
        counter("expired_keys", "expired");
        counter("evicted_keys", "evicted");
        counter("keyspace_hits", "hits");
        counter("keyspace_misses", "misses");
        field("pubsub_channels", node.number("channels"));
        field("pubsub_patterns", node.number("patterns"));
        field("pubsubshard_channels", node.number("shard-channels"));
        field("tracking_total_keys", node.number("tracked-keys"));
        field(
                "total_error_replies",
                client.server().errors().values().stream()
                        .mapToLong(Long::longValue)
                        .sum());
        absent(
                "sync_full",
                "sync_partial_ok",
                "sync_partial_err",
                "latest_fork_usec",
                "total_forks",
                "migrate_cached_sockets",
                "slave_expires_tracked_keys",
                "active_defrag_hits",
                "active_defrag_misses",
                "active_defrag_key_hits",
                "active_defrag_key_misses");
        AclLog denied = client.server().aclLog();
        field("acl_access_denied_auth", denied.count("auth"));
        field("acl_access_denied_cmd", denied.count("command"));
        field("acl_access_denied_key", denied.count("key"));
        field("acl_access_denied_channel", denied.count("channel"));
    }

    /** The replicas in Redis' sense are the live copies, and not the replicas of a slot. */
    private void replication() {
        field("role", client.hasReplicaRole() ? "slave" : "master");
        if (client.hasReplicaRole()) {
            Member master = client.server().sentinelMaster();
            if (master != null) {
                field("master_host", master.host());
                field("master_port", master.port());
            }
            field("master_link_status", master == null ? "down" : "up");
            absent("master_sync_in_progress", "slave_repl_offset", "slave_read_only");
        }
        liveCopies(client.server().liveCopies());
        absent("repl_backlog_active");
    }

    private void liveCopies(List<LiveCopy> copies) {
        field(
                "connected_slaves",
                copies.stream()
                        .filter(copy -> copy.state() != LiveCopy.State.STOPPED)
                        .count());
        int connected = 0;
        int stopped = 0;
        for (LiveCopy copy : copies) {
            String address = "ip=" + copy.host() + ",port=" + copy.port();
            if (copy.state() == LiveCopy.State.STOPPED) {
                // Every user may read INFO, so the reason, which may name a key, is left out.
                field("stopped_copy" + stopped++, address);
            } else {
                field(
                        "slave" + connected++,
                        address + ",state="
                                + (copy.state() == LiveCopy.State.ONLINE ? "online" : "send_bulk")
                                + ",offset=" + copy.offset() + ",lag=" + copy.lagMs() / 1000
                                + ",lag_ms=" + copy.lagMs());
            }
        }
        field("master_repl_offset", ServerState.replicationOffset(copies));
    }

    private void commandStats(String command) {
        long calls = node.since(atReset, command, "calls");
        long micros = node.since(atReset, command, "took-us");
        long rejected = client.server().rejections().getOrDefault(command, 0L);
        if (calls + rejected > 0) {
            field(
                    "cmdstat_" + command,
                    String.format(
                            Locale.ROOT,
                            "calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                            calls,
                            micros,
                            (double) micros / Math.max(1, calls),
                            rejected,
                            node.since(atReset, command, "failed")));
        }
    }

    /** Lists the databases that have keys; none while a primary is unavailable. */
    private void keyspace() {
        for (int database = 0; keyCounts != null && database < Slots.DATABASES; database++) {
            long keys = keyCounts.longField(database == 0 ? "keys" : "db" + database, 0);
            if (keys > 0) {
                String prefix = database == 0 ? "" : "db" + database + "-";
                field(
                        "db" + database,
                        "keys=" + keys + ",expires=" + keyCounts.longField(prefix + "expires", 0)
                                + ",avg_ttl=" + keyCounts.longField(prefix + "avg-ttl-ms", 0));
            }
        }
    }

    private void field(String name, Object value) {
        text.append(name).append(':').append(value).append("\r\n");
    }

    /** Adds the fields of mechanisms that only Redis has, which are always 0. */
    private void absent(String... names) {
        Stream.of(names).forEach(name -> field(name, 0));
    }

    /** Leaves the field out if the node's platform cannot tell its value. */
    private void gauge(String name, String source) {
        if (node.has(source)) {
            field(name, node.text(source));
        }
    }

    private void seconds(String name, String millis) {
        if (node.has(millis)) {
            field(name, decimal(node.number(millis) / 1000.0, 6));
        }
    }

    private void counter(String name, String source) {
        field(name, Math.max(0, node.number(source) - atReset.number(source)));
    }

    private void bytes(String name, long bytes) {
        int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes | 1)) / 10;
        field(name, bytes);
        field(
                name + "_human",
                power == 0
                        ? bytes + "B"
                        : decimal(bytes / Math.pow(1024, power), 2) + " KMGTPE".charAt(power));
    }

    /** {@code String.format} would parse its pattern for each field. */
    private static String decimal(double number, int digits) {
        return BigDecimal.valueOf(Math.round(number * Math.pow(10, digits)), digits)
                .toPlainString();
    }
}
