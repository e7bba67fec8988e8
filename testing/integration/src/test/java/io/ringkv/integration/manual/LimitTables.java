package io.ringkv.integration.manual;

import static io.ringkv.integration.manual.Internals.constant;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Shards;
import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Tool;
import io.ringkv.model.library.Libraries;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.request.pending.StoredReply;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.request.Timeout;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The tables of {@code docs/reference/limits.md}. */
final class LimitTables {
    private record Machine(String heading, String heap, int cores) {}

    private static final List<Machine> MACHINES = List.of(
            new Machine("256 MB", "256m", 2),
            new Machine("2 GB", "2g", 2),
            new Machine("8 GB", "8g", 2),
            new Machine("8 GB, 16 cores", "8g", 16));

    private LimitTables() {}

    static String byHeap(Path dir) {
        List<String> headings = new ArrayList<>(List.of("Limit"));
        Map<String, List<String>> rows = new LinkedHashMap<>();
        for (Machine machine : MACHINES) {
            headings.add(machine.heading());
            for (String line : limitsOf(machine, dir)) {
                String[] cells = line.split("\t", 2);
                rows.computeIfAbsent(cells[0], limit -> new ArrayList<>(List.of(limit)))
                        .add(cells[1]);
            }
        }
        Table table = new Table(headings.toArray(String[]::new));
        rows.values().forEach(row -> table.row(row.toArray(String[]::new)));
        return table.toString();
    }

    private static List<String> limitsOf(Machine machine, Path dir) {
        Tool.Result result = Tool.run(
                dir,
                "",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + machine.heap(),
                "-Xms16m",
                "-XX:ActiveProcessorCount=" + machine.cores(),
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable",
                // Unlike the other collectors, G1 reports the whole heap as usable.
                "-XX:+UseG1GC",
                "-cp",
                System.getProperty("java.class.path"),
                HeapLimits.class.getName());
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out().lines().toList();
    }

    static String data() {
        Table table = new Table("Limit", "Value");
        table.row("Length of a key or of a channel name", size(Limits.DEFAULT.keyBytesMax()));
        table.row("Highest setting of `--max-value-bytes`", size(Limits.VALUE_BYTES_CEILING));
        table.row("Databases", count(Slots.DATABASES));
        table.row(
                "Name of a stream's consumer group or consumer",
                size(constant("redis.stream.Streams", "NAME_BYTES_MAX")));
        table.row("All function libraries together", size(Libraries.BYTES_MAX));
        return table.toString();
    }

    static String requests() {
        Table table = new Table("Limit", "Value");

        table.row(
                "Time that a script may run without calling a command",
                seconds(constant("node.server.BackgroundThreads", "TIMEOUT_NANOS")));
        table.row(
                "Total time of a long command, a script or a cross-slot transaction",
                seconds(Timeout.NANOS_MAX));
        table.row("Reply that is kept for a retry", size(ReplyCache.MESSAGE_BYTES_MAX));
        table.row("The same for a cross-slot transaction", size(StoredReply.NODE_BYTES_MAX));
        table.row("The same for a client's own request id", size(StoredReply.BYTES_MAX));
        table.row("Line of the text protocol", size(Limits.DEFAULT.lineBytesMax()));
        table.row("Default request timeout", seconds(NodeTiming.DEFAULT.requestTimeoutNanos()));
        table.row("Longest request timeout (`--timeout`)", seconds(Timeout.NANOS_MAX));
        table.row(
                "Lifetime of a request id",
                seconds(NodeTiming.DEFAULT.housekeeping().sessionLifeNanos()));
        table.row(
                "Unacknowledged request ids, per slot",
                count(NodeBounds.DEFAULT.slotRequestIdsMax()));
        table.row("Requests in flight, per shard", count(NodeBounds.DEFAULT.openOperationsMax()));
        return table.toString();
    }

    static String clients() {
        String subscriptions = "node.shared.PatternIndex";
        Table table = new Table("Limit", "Value");
        table.row(
                "Client name", size(constant("redis.server.ConnectionCommands", "NAME_BYTES_MAX")));
        table.row(
                "Subscribed patterns that cannot be indexed, per cluster",
                count(constant(subscriptions, "UNINDEXED_MAX")));
        table.row(
                "Total length of these patterns",
                size(constant(subscriptions, "UNINDEXED_BYTES_MAX")));
        table.row(
                "Their total length after the first `*` of each",
                size(constant(subscriptions, "BACKTRACKING_BYTES_MAX")));
        table.row(
                "Unread messages of one subscriber (or two values of the largest size)",
                size(constant("runtime.Mailboxes", "BACKLOG_BYTES_MAX")));
        table.row(
                "Subscribers of the change feed, per shard",
                count(constant("node.core.service.follow.Subscriptions", "SUBSCRIBERS_MAX")));
        table.row(
                "HTTP connections, per port", count(constant("http.HttpPort", "CONNECTIONS_MAX")));
        table.row("Users", count(constant("model.access.Catalog", "COUNT_MAX")));
        table.row(
                "Passwords of one user",
                count(constant("model.access.UserRules", "PASSWORDS_MAX")));
        table.row("Shards of one node", count(Shards.MAX));
        return table.toString();
    }

    /** Rounds down, so that the page never promises more than the limit. */
    static String size(long bytes) {
        if (bytes >= 1 << 20) {
            return count(bytes >> 20) + " MiB";
        }
        return bytes >= 1 << 10 ? count(bytes >> 10) + " KiB" : bytes + " bytes";
    }

    static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String seconds(long nanos) {
        return count(Duration.ofNanos(nanos).toSeconds()) + " s";
    }
}
