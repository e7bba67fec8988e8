package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.placement.PlacedSlots;
import io.ringkv.coordinator.core.placement.Plan;
import io.ringkv.hashing.Shards;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** What the size of database 0 allows. The nodes' reports of it may be ten seconds old. */
final class DatabaseSize {
    private static final long COPY_BYTES_MAX = 1L << 30;
    private static final long SMALL_BYTES = 16L << 20;
    private static final double FITS_BELOW = 0.5;
    private static final double TOO_LARGE_ABOVE = 0.8;

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Moves moves;

    DatabaseSize(Metadata metadata, NodeStates nodeStates, Moves moves) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.moves = moves;
    }

    /** Returns why it should not be colocated; null if it fits. */
    @Nullable
    String obstacle() {
        return !isFullyReplicated() && exceeds(FITS_BELOW, any -> true)
                ? "it would need more than half of a node's disk, maxmemory or index"
                : null;
    }

    /** Spreading frees no space if every node holds every slot. */
    boolean isTooLarge() {
        return !isFullyReplicated() && exceeds(TOO_LARGE_ABOVE, capacity -> !capacity.evicts());
    }

    boolean isSmall() {
        return sumOfDatabase0(nodeStates.slotBytes(metadata.view())) < SMALL_BYTES;
    }

    /** Whether a change to the other placement would be quick. */
    boolean copiesLittle() {
        View view = metadata.view();
        Target target = metadata.target();
        Target opposite = target.withColocation(
                target.colocation().isColocated() ? Colocation.OFF : Colocation.ON);
        return new Plan(
                                view,
                                PlacedSlots.compute(opposite, view.virtualNodes()),
                                0,
                                nodeStates.slotBytes(view))
                        .bytes()
                < COPY_BYTES_MAX;
    }

    boolean isFullyReplicated() {
        Target target = metadata.target();
        return target.members().stream()
                        .filter(member -> Shards.indexOf(member.id()) == 0)
                        .count()
                <= target.replicas();
    }

    /** Whether database 0 needs more than this part of the space that the other databases leave on one of its nodes. */
    private boolean exceeds(double part, Predicate<NodeCapacity> counts) {
        long[] slotBytes = nodeStates.slotBytes(metadata.view());
        PlacedSlots placed = moves.placed();
        for (String id : placed.of(Slots.TRANSACTION_LOG)) {
            NodeCapacity capacity = nodeStates.of(id).capacity;
            long others = IntStream.range(Slots.COUNT, Slots.ALL)
                    .filter(slot -> placed.of(slot).stream()
                            .anyMatch(holder -> Shards.sameNode(holder, id)))
                    .mapToLong(slot -> slotBytes[slot])
                    .sum();
            if (counts.test(capacity)
                    && sumOfDatabase0(slotBytes)
                            > (long) (part * (double) (capacity.bytes() - others))) {
                return true;
            }
        }
        return false;
    }

    private static long sumOfDatabase0(long[] slotBytes) {
        return Arrays.stream(slotBytes, 0, Slots.COUNT).sum();
    }
}
