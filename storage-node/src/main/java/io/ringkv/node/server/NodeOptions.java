package io.ringkv.node.server;

import io.ringkv.hashing.Locations;
import io.ringkv.hashing.Shards;
import io.ringkv.model.settings.BackupDestination;
import io.ringkv.model.settings.Eviction;
import io.ringkv.model.settings.Setting;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The options of every process with a storage node: its zone and weight, its store and its limits. The command itself
 * has the options for the address, the id and the coordinators.
 */
public final class NodeOptions {
    private enum Reads {
        CONFIRM,
        LEASE
    }

    private static final long SCRUB_INTERVAL_NANOS_MIN = 60_000_000_000L;
    private static final long GOSSIP_INTERVAL_NANOS_MIN = 100_000_000L;
    private static final int GOSSIP_FANOUT_MAX = 16;
    private static final long STORE_BYTES_MAX = 1_000_000_000_000_000L;

    @Mixin
    private RedisPortOptions ports = new RedisPortOptions();

    /** For tests, which reach every split and merge of a tree with tiny pages. */
    @Option(names = "--page-bytes", hidden = true)
    private String pageBytes = Integer.toString(NodeBounds.DEFAULT.pageBytes());

    @Option(
            names = "--region",
            paramLabel = "NAME",
            description =
                    "Region of this node; replicas are spread across regions, and then across zones.")
    private @Nullable String region;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "Failure zone of this node; replicas are spread across zones.")
    private @Nullable String zone;

    @Option(
            names = "--weight",
            defaultValue = "1",
            paramLabel = "N",
            description = "Share of the data, 1 to 100 (default: ${DEFAULT-VALUE}).")
    private String weight = "1";

    @Option(
            names = "--shards",
            paramLabel = "N",
            description = "Event loops, each with a part of the data, 1 to " + Shards.MAX
                    + ". A change moves data in the background (default: that of the data directory; for a new"
                    + " one, 1 on two cores and otherwise nearly one per core).")
    private @Nullable String shards;

    @Option(
            names = "--store",
            paramLabel = "log|rocksdb|memory",
            description =
                    "Storage engine: log (the fastest on disk, with all keys in memory), rocksdb or memory"
                            + " (default: that of the data directory; log for a new one).")
    private @Nullable String store;

    @Option(
            names = "--max-store-bytes",
            paramLabel = "N",
            description =
                    "Size limit for this node's data, including its replicas of other nodes' slots"
                            + " (default: half of the heap for --store=memory, none for a disk).")
    private @Nullable String maxStoreBytes;

    @Option(
            names = "--eviction",
            defaultValue = "noeviction",
            paramLabel = "POLICY",
            description =
                    "Eviction policy of a full store: noeviction refuses puts; allkeys-lru, allkeys-lfu, allkeys-random, volatile-lru, volatile-lfu, volatile-random and volatile-ttl evict keys as in Redis (default: ${DEFAULT-VALUE}).")
    private String eviction = "noeviction";

    @Option(
            names = "--durability",
            defaultValue = "fsync",
            paramLabel = "os|interval|fsync",
            description =
                    "When this node acknowledges a write: fsync once it is on the disk; interval at once, with a sync every 100 ms; os at once, leaving the sync to the system (default: ${DEFAULT-VALUE}).")
    private String durability = "fsync";

    @Option(
            names = "--reads",
            defaultValue = "confirm",
            paramLabel = "confirm|lease",
            description =
                    "How reads stay linearizable: confirm checks with a majority after each read has begun, once per batch of reads; lease reuses a confirmation for 0.4 s"
                            + " (default: ${DEFAULT-VALUE}).")
    private String reads = "confirm";

    @Option(
            names = "--max-value-bytes",
            paramLabel = "N",
            description =
                    "Largest value (default: from 1 MiB with a heap of 256 MB to 64 MiB with 1,600 MB; 1 MiB for"
                            + " a store in memory or with a size limit). If given, it also limits bitmaps.")
    private @Nullable String maxValueBytes;

    @Option(
            names = "--sweep-interval",
            defaultValue = "24h",
            paramLabel = "DURATION",
            description =
                    "Scrub interval: the time in which all slots are compared with their replicas, from the disks"
                            + " (default: ${DEFAULT-VALUE}).")
    private String sweepInterval = "24h";

    @Option(
            names = "--gossip-interval",
            defaultValue = "1s",
            paramLabel = "DURATION",
            description = "Time between two rounds of gossip with other nodes (default:"
                    + " ${DEFAULT-VALUE}).")
    private String gossipInterval = "1s";

    @Option(
            names = "--gossip-fanout",
            defaultValue = "3",
            paramLabel = "N",
            description =
                    "Nodes to gossip with in each round, 1 to 16 (default: ${DEFAULT-VALUE}).")
    private String gossipFanout = "3";

    @Option(
            names = "--backup-destinations",
            paramLabel = "PATH[,...]",
            description =
                    "Folders and s3://bucket/prefix addresses in which this node may write and delete scheduled backups (default: none).")
    private @Nullable String backupDestinations;

    @Option(
            names = "--backup-memory-mib",
            defaultValue = "1664",
            paramLabel = "N",
            description =
                    "Memory limit for the process of a scheduled backup, in MiB (default: 1664).")
    private String backupMemoryMib = "1664";

    private final Heap heap;

    public NodeOptions() {
        this(Heap.ofProcess());
    }

    public NodeOptions(Heap heap) {
        this.heap = heap;
    }

    /**
     * Reads and checks the options.
     *
     * @param id null to use the directory's id, or a new one
     */
    public NodeSettings read(
            Problems problems, @Nullable String id, Listen listen, List<Address> coordinators) {
        String location = Locations.of(
                Objects.requireNonNullElse(problems.name("--region", region), ""),
                Objects.requireNonNullElse(problems.name("--zone", zone), ""));
        StoreKind kind =
                store == null ? null : problems.enumValue("--store", store, StoreKind.class);
        int valueBytesMax = valueBytesMax(problems, kind);
        return new NodeSettings(
                id,
                shards(problems, kind),
                listen,
                ports.redisPorts(problems, listen),
                ports.sentinel(problems, listen),
                coordinators,
                location,
                problems.number("--weight", weight, 1, 100),
                kind,
                storeLimit(problems, kind == StoreKind.MEMORY, valueBytesMax),
                problems.enumValue("--durability", durability, Durability.class),
                problems.enumValue("--reads", reads, Reads.class) == Reads.LEASE,
                Limits.DEFAULT
                        .withValueBytesMax(valueBytesMax)
                        .withStringBytesMax(
                                maxValueBytes == null ? Limits.STRING_BYTES_CEILING : valueBytesMax)
                        .withTransactionsFor(heap.bytes() / (kind == StoreKind.MEMORY ? 2 : 1)),
                problems.number("--page-bytes", pageBytes, 64, 4_096),
                atLeast(
                        problems,
                        "--sweep-interval",
                        sweepInterval,
                        SCRUB_INTERVAL_NANOS_MIN,
                        "a scrub reads every row; give 1m or more"),
                gossipSettings(problems),
                backupDestinations(problems),
                problems.number("--backup-memory-mib", backupMemoryMib, 256, 1 << 20),
                heap);
    }

    private @Nullable Integer shards(Problems problems, @Nullable StoreKind kind) {
        Integer count = shards == null ? null : problems.number("--shards", shards, 1, Shards.MAX);
        if (count != null && count > 1 && kind == StoreKind.MEMORY) {
            problems.add("--shards=" + count + " " + ShardCount.ONLY_ON_DISK);
        }
        return count;
    }

    private int valueBytesMax(Problems problems, @Nullable StoreKind kind) {
        if (maxValueBytes != null) {
            return problems.number(
                    "--max-value-bytes", maxValueBytes, 1, Limits.VALUE_BYTES_CEILING);
        }
        // A store with a size limit keeps space for the largest value, and would hold less.
        return kind == StoreKind.MEMORY || maxStoreBytes != null
                ? Limits.DEFAULT.valueBytesMax()
                : NodeBounds.defaultValueBytesMax(heap.bytes());
    }

    public RedisPortOptions ports() {
        return ports;
    }

    private List<BackupDestination> backupDestinations(Problems problems) {
        try {
            return backupDestinations == null
                    ? List.of()
                    : Stream.of(backupDestinations.split(",", -1))
                            .map(String::strip)
                            .map(BackupDestination::new)
                            .toList();
        } catch (IllegalArgumentException e) {
            problems.add("--backup-destinations is invalid: " + e.getMessage() + "; correct it");
            return List.of();
        }
    }

    private GossipSettings gossipSettings(Problems problems) {
        return new GossipSettings(
                atLeast(
                        problems,
                        "--gossip-interval",
                        gossipInterval,
                        GOSSIP_INTERVAL_NANOS_MIN,
                        "gossip would take most of every node's time; give 100ms or more"),
                problems.number("--gossip-fanout", gossipFanout, 1, GOSSIP_FANOUT_MAX));
    }

    private static long atLeast(
            Problems problems, String option, String text, long nanosMin, String advice) {
        int before = problems.all().size();
        long nanos = problems.nanos(option, text);
        if (problems.all().size() == before && nanos < nanosMin) {
            problems.add(option + "=" + text + " is too short: " + advice);
        }
        return nanos;
    }

    /** Returns 0 if the text is not a plausible size. */
    private static long bytesIn(String text) {
        try {
            long bytes = Long.parseLong(Setting.bytes(text));
            return bytes < STORE_BYTES_MAX ? bytes : 0;
        } catch (IllegalArgumentException e) {
            return 0;
        }
    }

    private StoreLimit storeLimit(Problems problems, boolean memory, int valueBytesMax) {
        Eviction policy = problems.enumValue("--eviction", eviction, Eviction.class);
        long heapBytes = heap.bytes();
        long bytes = memory ? HeapCheck.storeBytes(valueBytesMax, heapBytes) : Long.MAX_VALUE;
        if (maxStoreBytes != null) {
            bytes = bytesIn(maxStoreBytes);
            if (bytes < HeapCheck.STORE_BYTES_MIN) {
                problems.add("--max-store-bytes=" + maxStoreBytes + " must be a number of bytes, "
                        + HeapCheck.STORE_BYTES_MIN + " or more; it may have a unit, as in 2gb");
                return StoreLimit.NONE;
            }
        } else if (!memory && policy != Eviction.NOEVICTION) {
            problems.add(
                    "--eviction=" + eviction + " needs a size limit: give --max-store-bytes=N");
        }
        String tooSmall = HeapCheck.problem(valueBytesMax, memory ? bytes : 0, heapBytes);
        if (tooSmall != null) {
            problems.add(tooSmall);
        }
        return new StoreLimit(bytes, policy);
    }
}
