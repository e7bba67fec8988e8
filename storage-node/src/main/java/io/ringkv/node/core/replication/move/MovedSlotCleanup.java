package io.ringkv.node.core.replication.move;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.RowDeleter;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.transfer.MoveThrottle;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Drops the rows of slots that moved away, a few at a time. The coordinator must first confirm that a term whose
 * replica set excludes this disk is active (rule T7). Until then a term recovery may need the rows.
 */
public final class MovedSlotCleanup {
    /**
     * A slot that may be dropped. The permission is valid only for its term, because a later term may need this disk
     * again.
     */
    private record ReleasedSlot(Slot slot, long term) {}

    private static final long RECHECK_NANOS = 1_000_000_000L;
    private static final int ROWS_PER_TICK = 500;

    /** This equals a few small slots, each of which takes a third of a millisecond. Clients wait for that time. */
    private static final int ROWS_PER_BUSY_TICK = 50;

    private final Disk self;
    private final SlotTable slots;
    private final RoleTable roles;
    private final Rows rows;
    private final DurableView views;
    private final MoveThrottle throttle;
    private final CoordinatorLink coordinator;
    private final Deque<ReleasedSlot> released = new ArrayDeque<>();
    /** Belongs to the first released slot. */
    private @Nullable RowDeleter deleter;

    private long nextCheckAt;
    private long cleanEpoch = -1;

    public MovedSlotCleanup(
            NodeConfig config,
            SlotTable slots,
            RoleTable roles,
            Rows rows,
            DurableView views,
            MoveThrottle throttle,
            CoordinatorLink coordinator) {
        this.self = config.disk();
        this.slots = slots;
        this.roles = roles;
        this.rows = rows;
        this.views = views;
        this.throttle = throttle;
        this.coordinator = coordinator;
    }

    public void tick(long now) {
        drop();
        boolean needsCheck = views.epoch() != cleanEpoch && released.isEmpty();
        if (now >= nextCheckAt && needsCheck && coordinator.registered() && views.accepting()) {
            nextCheckAt = now + RECHECK_NANOS;
            SlotTerms remaining = remaining();
            if (remaining.isEmpty()) {
                cleanEpoch = views.epoch();
            } else {
                coordinator.send(
                        coordinator
                                .fromThisNode(Verb.RELEASE)
                                .option(Option.DATA_ID, self.dataId())
                                .value(remaining.encode()),
                        this::onReply);
            }
        }
    }

    private SlotTerms remaining() {
        SlotTerms remaining = new SlotTerms();
        for (View.AssignedSlots assigned : views.view().assignedSlots()) {
            Assignment assignment = assigned.assignment();
            if (!assignment.isVoterOrLearner(self)) {
                assigned.slots().forEach(number -> {
                    Slot slot = slots.get(number);
                    // A suspect slot may be empty because it lost its rows. That matters as long as
                    // the earlier replica set still counts for recovery.
                    boolean isSuspect = slot.suspect() && assignment.countsInRecovery(self);
                    if (!slot.isEmpty() || isSuspect) {
                        remaining.add(number, assignment.term());
                    }
                });
            }
        }
        return remaining;
    }

    private void onReply(long now, Reply reply) {
        byte[] block = reply.block();
        if (reply.isOk() && block != null) {
            for (SlotTerms.Entry entry : SlotTerms.decode(block)) {
                entry.slots()
                        .forEach(slot ->
                                released.add(new ReleasedSlot(slots.get(slot), entry.term())));
            }
        }
    }

    /** Drops a few rows in each tick, so that other requests are not delayed. */
    private void drop() {
        int remaining = throttle.busy() ? ROWS_PER_BUSY_TICK : ROWS_PER_TICK;
        while (remaining > 0 && !released.isEmpty()) {
            ReleasedSlot next = released.element();
            Assignment assignment = views.view().assignment(next.slot.number());
            boolean isReleased = assignment != null
                    && assignment.term() == next.term
                    && !assignment.isVoterOrLearner(self);
            remaining -= isReleased ? drop(next.slot, remaining) : 0;
            if (!isReleased || next.slot.isEmpty()) {
                released.remove();
                deleter = null;
            }
        }
    }

    /**
     * Drops rows of one slot. A partly dropped slot looks like a partly applied transfer, even after a restart, so it
     * is excluded from quorums.
     */
    private int drop(Slot slot, int rowsMax) {
        if (slot.transferTerm() != 0 || !slot.transferring() || slot.syncedTerm() > 0) {
            InvariantViolation.require(
                    roles.of(slot.number()) == null, "a slot that is served here is not dropped");
            slot.reset();
            slot.startTransfer(0);
            rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
            deleter = null;
        }
        if (deleter == null) {
            deleter = RowDeleter.ofContent(rows, slot.number());
        }
        int deleted = deleter.delete(rowsMax);
        if (deleted < rowsMax) {
            slot.reset();
            rows.dropSlotMetadata(slot.number());
        }
        return deleted + 1;
    }
}
