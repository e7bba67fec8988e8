package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Counters;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What {@code kv status} says about cross-slot transactions. Only the nodes know them, and not the coordinators. */
final class TransactionNotes {
    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final int NODES_MAX = 16;

    /** A slot is normally locked for milliseconds. */
    private static final long STUCK_MS = 2_000;

    private TransactionNotes() {}

    /** Asks the transaction manager, and other nodes only if something is wrong. Idle nodes add no row. */
    static void addTo(Report report, ClusterClient cluster, boolean isHealthy) {
        try {
            Assignment log = cluster.view().assignment(Slots.TRANSACTION_LOG);
            String manager = log == null ? "" : log.primary();
            Servers.nodes(cluster).stream()
                    .sorted(Comparator.comparing(node -> !node.name().equals(manager)))
                    .limit(isHealthy ? 1 : NODES_MAX)
                    .forEach(node -> notes(counters(cluster, node))
                            .forEach(note -> report.row("NOTE", node.name(), note)));
        } catch (KvException e) {
            // The cluster has not formed yet, which the other rows say.
        }
    }

    private static Map<String, Long> counters(ClusterClient cluster, Servers.Server node) {
        try {
            return Counters.of(cluster.send(Request.of(Verb.STATS), node.address(), TIMEOUT));
        } catch (KvException e) {
            // The other rows name the nodes that are down.
            return Map.of();
        }
    }

    static List<String> notes(Map<String, Long> counters) {
        List<String> notes = new ArrayList<>();
        long rate = counters.getOrDefault("transactions-per-second", 0L);
        long queued = counters.getOrDefault("transactions-queued", 0L);
        if (rate > 0 || queued > 0) {
            notes.add(String.format(
                    Locale.ROOT,
                    "runs %,d cross-slot transactions a second, in %.1f ms each; %,d are in progress",
                    rate,
                    counters.getOrDefault("transaction-recent-wait-us", 0L) / 1e3,
                    queued));
        }
        long oldestMs = counters.getOrDefault("slot-lock-oldest-ms", 0L);
        if (oldestMs >= STUCK_MS) {
            notes.add(String.format(
                    Locale.ROOT,
                    "%,d slots have waited up to %,d s for the outcome of a cross-slot transaction, and serve nothing"
                            + " meanwhile; start the nodes and coordinators that are down",
                    counters.getOrDefault("slots-locked", 0L),
                    oldestMs / 1_000));
        }
        return notes;
    }
}
