package io.ringkv.simulation.settings;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.protocol.view.SlotSet;

import java.util.BitSet;
import java.util.SplittableRandom;

/**
 * The machines of a run.
 *
 * @param transferChunkBytes the size of one chunk of a slot transfer
 * @param sessionLifeNanos the minimum time for which request ids are recognised
 * @param syncNanosMax the maximum duration of one disk sync
 * @param driftPpm the largest error of a clock's rate, fast or slow
 * @param clockAheadMs how far the first node's wall clock runs ahead of all others; negative if it is behind
 * @param scrubNanos the period in which nodes scrub all slots, by comparing their replicas
 * @param coordinators the number of coordinators that keep the metadata log
 * @param leaseNanos the length of read leases; 0 to confirm each read with a majority
 * @param slots the number of slots, a power of two; each slot costs simulation time, and the keys use only a few
 * @param storeLimit how much each node stores; clients find evicted keys absent
 */
public record ClusterSettings(
        int nodes,
        int replicas,
        Durability durability,
        int transferChunkBytes,
        long sessionLifeNanos,
        long syncNanosMax,
        int driftPpm,
        long clockAheadMs,
        long scrubNanos,
        int coordinators,
        long leaseNanos,
        int slots,
        StoreLimit storeLimit) {
    private static final long MS = 1_000_000L;
    private static final long SECOND = 1_000 * MS;
    static final long LONGER_THAN_A_RUN = 86_400 * SECOND;
    /** With fewer slots, a node may have none. */
    public static final int SLOTS_MIN = 64;

    /** The slot of {@code user:alice}, the key of the scenarios, so that these can run with few slots too. */
    private static final int SLOT_IN_EVERY_SUBSET = 4489;

    static ClusterSettings draw(SplittableRandom random) {
        return new ClusterSettings(
                3 + random.nextInt(3),
                random.nextInt(8) == 0 ? 1 + random.nextInt(3) : 3,
                Durability.values()[random.nextInt(Durability.values().length)],
                1 << 6 + random.nextInt(8),
                (4 + random.nextInt(16)) * SECOND,
                (1 + random.nextInt(10)) * MS,
                random.nextInt(2_000),
                random.nextInt(3) == 0 ? random.nextLong(3_600_000) : 0,
                random.nextInt(3) == 0 ? (5 + random.nextInt(20)) * SECOND : LONGER_THAN_A_RUN,
                1,
                0,
                random.nextInt(16) == 0 ? Slots.COUNT : SLOTS_MIN << random.nextInt(6),
                StoreLimit.NONE);
    }

    public ClusterSettings sized(int newNodes, int newReplicas) {
        return with(
                newNodes,
                newReplicas,
                sessionLifeNanos,
                coordinators,
                leaseNanos,
                slots,
                storeLimit);
    }

    ClusterSettings withCoordinators(int count) {
        return with(nodes, replicas, sessionLifeNanos, count, leaseNanos, slots, storeLimit);
    }

    public ClusterSettings withSlots(int count) {
        return with(nodes, replicas, sessionLifeNanos, coordinators, leaseNanos, count, storeLimit);
    }

    public ClusterSettings withLeases(long nanos) {
        return with(nodes, replicas, sessionLifeNanos, coordinators, nanos, slots, storeLimit);
    }

    public ClusterSettings withSessionLifetime(long lifeNanos) {
        return with(nodes, replicas, lifeNanos, coordinators, leaseNanos, slots, storeLimit);
    }

    /** Limits the rows of each node. */
    public ClusterSettings withStoreLimit(StoreLimit limit) {
        return with(nodes, replicas, sessionLifeNanos, coordinators, leaseNanos, slots, limit);
    }

    public ClusterSettings withDurability(Durability chosen) {
        return new ClusterSettings(
                nodes,
                replicas,
                chosen,
                transferChunkBytes,
                sessionLifeNanos,
                syncNanosMax,
                driftPpm,
                clockAheadMs,
                scrubNanos,
                coordinators,
                leaseNanos,
                slots,
                storeLimit);
    }

    /** Sets the first node's wall clock behind all others. */
    public ClusterSettings withClockBehind(long millis) {
        return new ClusterSettings(
                nodes,
                replicas,
                durability,
                transferChunkBytes,
                sessionLifeNanos,
                syncNanosMax,
                driftPpm,
                -millis,
                scrubNanos,
                coordinators,
                leaseNanos,
                slots,
                storeLimit);
    }

    private ClusterSettings with(
            int newNodes,
            int newReplicas,
            long newSessionLifeNanos,
            int newCoordinators,
            long newLeaseNanos,
            int newSlots,
            StoreLimit newStoreLimit) {
        return new ClusterSettings(
                newNodes,
                newReplicas,
                durability,
                transferChunkBytes,
                newSessionLifeNanos,
                syncNanosMax,
                driftPpm,
                clockAheadMs,
                scrubNanos,
                newCoordinators,
                newLeaseNanos,
                newSlots,
                newStoreLimit);
    }

    /**
     * Returns the slots of the cluster: an evenly spread subset of database 0, and all slots of the other databases.
     */
    public SlotSet slotSet() {
        BitSet spread = new BitSet(SlotSet.SLOTS);
        spread.set(SLOT_IN_EVERY_SUBSET);
        for (int slot = 0; slot < Slots.COUNT; slot += Slots.COUNT / slots) {
            spread.set(slot);
        }
        spread.set(Slots.COUNT, SlotSet.SLOTS);
        return SlotSet.of(spread);
    }

    /** Returns small limits, so that runs reach them. Only in some runs does the row cache hold whole trees. */
    public NodeBounds bounds() {
        return new NodeBounds(
                        64L * transferChunkBytes,
                        1 << 20,
                        transferChunkBytes,
                        1 << 12,
                        NodeBounds.DEFAULT.memoryBytes(),
                        10_000,
                        2_000)
                .withSingleChunkBytes(transferChunkBytes)
                .withPageBytes(64);
    }

    /** Returns how far the cluster clock can drift ahead in a minute without readings of other nodes' clocks. */
    public long clockErrorMs() {
        return 5 + driftPpm * 60_000L / 1_000_000;
    }

    /** Whether acknowledged writes survive a power cut. A single replica without fsync gives no such guarantee. */
    boolean survivesPowerCut() {
        return replicas > 1 || durability == Durability.FSYNC;
    }

    @Override
    public String toString() {
        return (coordinators == 1 ? "" : coordinators + " coordinators, ") + nodes + " nodes, "
                + replicas + " replicas, " + slots + " slots, durability " + durability
                + ", syncs of up to "
                + syncNanosMax / MS + " ms, sessions of " + sessionLifeNanos / SECOND
                + " s, slot transfers in chunks of " + transferChunkBytes
                + " B, clocks off by up to "
                + driftPpm
                + " ppm and " + clockAheadMs + " ms"
                + (leaseNanos == 0 ? "" : ", leases of " + leaseNanos / MS + " ms")
                + (storeLimit.equals(StoreLimit.NONE)
                        ? ""
                        : ", " + storeLimit.eviction().optionName() + " above "
                                + storeLimit.bytesMax() + " B")
                + (scrubNanos == LONGER_THAN_A_RUN
                        ? ""
                        : ", a scrub every " + scrubNanos / SECOND + " s");
    }
}
