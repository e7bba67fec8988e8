package io.ringkv.node.server;

import io.ringkv.http.metrics.MetricSource;
import io.ringkv.http.metrics.Metrics;
import io.ringkv.model.cluster.LiveCopy;
import io.ringkv.node.store.DiskSpace;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.ServerLoop;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** The metrics of a storage node: the counters of {@code STATS}, and its disk space. */
final class NodeMetrics implements MetricSource {
    /** An item of {@code STATS} as a metric. */
    private record StatMetric(String item, boolean isCounter, String metric, String help) {}

    private static final List<StatMetric> STAT_METRICS = List.of(
            new StatMetric(
                    "keys-primary",
                    false,
                    "keys",
                    "Keys in the slots for which this node is the primary."),
            new StatMetric("bytes-on-disk", false, "store_bytes", "Size of the store on the disk."),
            new StatMetric(
                    "index-bytes",
                    false,
                    "index_bytes",
                    "Memory of the log store's index, which is outside the heap."),
            new StatMetric(
                    "unacknowledged-bytes",
                    false,
                    "unacknowledged_bytes",
                    "Bytes of records that replicas have not yet acknowledged."),
            new StatMetric(
                    "followers-out",
                    false,
                    "replicas_out_of_sync",
                    "Replicas of this node's slots that are out of sync."),
            new StatMetric(
                    "copy-bytes-sent",
                    true,
                    "copied_bytes",
                    "Bytes of slots copied to other nodes."),
            new StatMetric(
                    "copies-differing",
                    true,
                    "repaired_slots",
                    "Slot replicas that a scrub found damaged; they were replaced."),
            new StatMetric(
                    "forwarded", true, "forwarded_requests", "Requests forwarded to another node."),
            new StatMetric(
                    "expired", true, "expired_keys", "Keys deleted because their TTL expired."),
            new StatMetric(
                    "blocked-clients",
                    false,
                    "blocked_clients",
                    "Clients of this node that wait in a blocking command."),
            new StatMetric(
                    "blocking-keys",
                    false,
                    "blocking_keys",
                    "Keys of this primary for which clients wait."),
            new StatMetric(
                    "backup-interval-s",
                    false,
                    "backup_interval_seconds",
                    "The interval of scheduled backups; 0 without a schedule."),
            new StatMetric(
                    "backup-failed",
                    false,
                    "backup_failed",
                    "1 if the servers' last attempt to make a backup, or to delete old ones, has failed."),
            new StatMetric(
                    "subscribers",
                    false,
                    "subscribers",
                    "Clients of this node that have subscriptions."),
            new StatMetric(
                    "published",
                    true,
                    "published_messages",
                    "Messages and keyspace notifications published on this node."),
            new StatMetric(
                    "transactions",
                    true,
                    "cross_slot_transactions",
                    "Cross-slot transactions that this node has completed as the transaction manager."),
            new StatMetric(
                    "transaction-batches",
                    true,
                    "cross_slot_batches",
                    "Batches of cross-slot transactions, including aborted ones."),
            new StatMetric(
                    "transaction-groups",
                    true,
                    "cross_slot_commit_groups",
                    "Commit groups left by version 0.4.0 that this node has decided."),
            new StatMetric(
                    "transactions-queued",
                    false,
                    "cross_slot_transactions_queued",
                    "Cross-slot transactions that wait or run on this node."),
            new StatMetric(
                    "slots-locked",
                    false,
                    "locked_slots",
                    "Slots of this node that a cross-slot transaction has locked."),
            new StatMetric("evicted", true, "evicted_keys", "Keys evicted to free space."),
            new StatMetric(
                    "tombstones",
                    false,
                    "tombstones",
                    "Records of deleted keys and pages on this node that are not purged yet."),
            new StatMetric(
                    "maintenance-backlog",
                    false,
                    "maintenance_backlog_rows",
                    "An estimate of the rows that wait to be purged, checked for expiry or freed."),
            new StatMetric(
                    "maintenance-growing-s",
                    false,
                    "maintenance_backlog_growing_seconds",
                    "For how long the maintenance backlog has been growing; 0 if it is not."),
            new StatMetric(
                    "maintenance-delays",
                    true,
                    "maintenance_delays",
                    "Times that the requests of a slot waited for its maintenance to catch up."),
            new StatMetric(
                    "pages",
                    false,
                    "pages",
                    "Pages of large collections on this node, including those that are yet to be freed."),
            new StatMetric(
                    "page-deltas",
                    true,
                    "page_deltas",
                    "Changes of pages that were stored as deltas."),
            new StatMetric(
                    "search-indexes", false, "search_indexes", "Search indexes of the cluster."),
            new StatMetric(
                    "search-building",
                    false,
                    "search_indexes_building",
                    "Search indexes for which this node's searches wait, because they are being built or checked."),
            new StatMetric(
                    "search-awaiting-disk",
                    false,
                    "search_indexes_awaiting_disk",
                    "Search indexes that this node does not build or merge until its disk has room."),
            new StatMetric(
                    "search-backlog",
                    false,
                    "search_backlog_keys",
                    "Changed keys that this node has yet to index."),
            new StatMetric(
                    "search-indexed",
                    true,
                    "search_indexed_keys",
                    "Keys that this node has added to a search index, or removed from one."),
            new StatMetric(
                    "search-rebuilds",
                    true,
                    "search_index_failures",
                    "Times that a search index was damaged or could not be written, and was rebuilt."),
            new StatMetric(
                    "search-disk-bytes",
                    false,
                    "search_index_bytes",
                    "Size of the search indexes on the disk."),
            new StatMetric(
                    "search-queries",
                    true,
                    "search_queries",
                    "Search commands of this node's clients that have queried an index."),
            new StatMetric(
                    "search-parts",
                    false,
                    "search_parts",
                    "Searches that wait or run on this node, once for each of its shards."),
            new StatMetric(
                    "search-cursors",
                    false,
                    "search_cursors",
                    "Open cursors of FT.AGGREGATE on this node."));

    private final ServerLoop loop;
    private final OpenStore store;
    private final LongSupplier stalledNanos;

    /** @param stalledNanos returns the time in slow writes to the stores of all shards */
    NodeMetrics(ServerLoop loop, OpenStore store, LongSupplier stalledNanos) {
        this.stalledNanos = stalledNanos;
        this.loop = loop;
        this.store = store;
    }

    @Override
    public CompletionStage<Metrics> read() {
        // Off the event loop: a slow disk must not block requests.
        return loop.submit(Request.of(Verb.STATS)).thenApplyAsync(stats -> metrics(counts(stats)));
    }

    /** Returns the numeric items, by name. */
    private static Map<String, Long> counts(Reply stats) {
        Map<String, Long> counts = new HashMap<>();
        for (Item item : stats.items()) {
            if (item.word(1).matches("-?[0-9]{1,18}")) {
                counts.put(item.word(0), Long.parseLong(item.word(1)));
            }
        }
        return counts;
    }

    private Metrics metrics(Map<String, Long> counts) {
        long held =
                counts.getOrDefault("slots-held", 0L) + counts.getOrDefault("databases-held", 0L);
        long primary = counts.getOrDefault("slots-primary", 0L);
        Metrics metrics = new Metrics()
                .gauge(
                        "slots",
                        "Slots on this node, by its role for them.",
                        new Metrics.Points()
                                .with(primary, "role", "primary")
                                .with(held - primary, "role", "replica"));
        metrics.counter(
                "cross_slot_wait_seconds",
                "Time that cross-slot transactions have spent at the transaction manager.",
                counts.getOrDefault("transaction-wait-us", 0L) / 1e6);
        metrics.gauge(
                "oldest_slot_lock_seconds",
                "Age of the oldest lock of a cross-slot transaction on a slot of this node.",
                counts.getOrDefault("slot-lock-oldest-ms", 0L) / 1e3);
        for (StatMetric count : STAT_METRICS) {
            double value = counts.getOrDefault(count.item, 0L);
            if (count.isCounter) {
                metrics.counter(count.metric, count.help, value);
            } else {
                metrics.gauge(count.metric, count.help, value);
            }
        }
        addLatency(
                metrics,
                counts,
                "fsync",
                "fsync_duration_seconds",
                "How long the disk takes to sync.");
        addLatency(
                metrics,
                counts,
                "slot-hold",
                "slot_hold_duration_seconds",
                "How long requests waited for a slot that had no primary.");
        metrics.counter(
                "store_stall_seconds",
                "Time in writes to the store that took 50 ms or more. All requests to the node wait meanwhile.",
                stalledNanos.getAsLong() / 1e9);
        long savedAtMs = counts.getOrDefault("backup-saved-at-ms", 0L);
        if (savedAtMs > 0) {
            metrics.gauge(
                    "backup_last_success_timestamp_seconds",
                    "The time of the last good backup.",
                    savedAtMs / 1000);
        }
        addLiveCopies(metrics, loop.activity().server().liveCopies());
        DiskSpace.DiskUsage disk = store.directory().disk().usage();
        return metrics.gauge(
                        "disk_free_bytes",
                        "Free space on the disk of the data directory.",
                        disk.usable() + disk.ballast())
                .gauge(
                        "disk_size_bytes",
                        "Size of the disk of the data directory.",
                        disk.used() + disk.usable());
    }

    private static void addLiveCopies(Metrics metrics, List<LiveCopy> copies) {
        metrics.gauge(
                "live_copies",
                "Redis servers that follow the cluster through this node, and have loaded their snapshot.",
                copies.stream()
                        .filter(copy -> copy.state() == LiveCopy.State.ONLINE)
                        .count());
        metrics.gauge(
                "live_copy_lag_seconds",
                "How far the slowest live copy of this node is behind; 0 without one.",
                copies.stream().mapToLong(LiveCopy::lagMs).max().orElse(0) / 1e3);
    }

    private static void addLatency(
            Metrics metrics, Map<String, Long> counts, String item, String metric, String help) {
        metrics.summary(
                metric,
                help,
                counts.getOrDefault(item + "s", 0L),
                counts.getOrDefault(item + "-p50-us", 0L),
                counts.getOrDefault(item + "-p99-us", 0L));
    }
}
