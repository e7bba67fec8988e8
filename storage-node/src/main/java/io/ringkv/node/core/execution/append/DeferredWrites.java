package io.ringkv.node.core.execution.append;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.DeferredRows;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Rows;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Applies the {@link DeferredRows} of this node's slots. Until that is done, a slot serves no request (rule C3). */
public final class DeferredWrites {

    private final Rows rows;
    private final InternalWrites writes;
    private final long backlogBytesMax;
    private final Map<Integer, PrimaryRole> pending = new LinkedHashMap<>();

    public DeferredWrites(Rows rows, SlotLog log, InternalWrites writes, NodeBounds bounds) {
        this.rows = rows;
        this.writes = writes;
        this.backlogBytesMax = bounds.peerBacklogBytes() / 16;
        log.onDeferredRows(role -> pending.put(role.slotNumber(), role));
    }

    /** Continues the work of earlier terms. Call this method before the roles serve any request. */
    public void recover(List<PrimaryRole> starting) {
        for (PrimaryRole role : starting) {
            if (role.rules().isEnabled(Rule.C3) && DeferredRows.of(role.slot(), rows) != null) {
                pending.put(role.slotNumber(), role);
            }
        }
    }

    public void viewAdopted() {
        pending.values().removeIf(PrimaryRole::hasEnded);
    }

    public int slotCount() {
        return pending.size();
    }

    public boolean isPending(int slot) {
        return !pending.isEmpty() && pending.containsKey(slot);
    }

    public boolean hasPendingWork() {
        return next() != null;
    }

    private @Nullable PrimaryRole next() {
        return pending.isEmpty()
                ? null
                : pending.values().stream()
                        .filter(role -> !role.hasEnded()
                                && !role.holdsRequests()
                                && role.followersKeepUp(backlogBytesMax))
                        .findFirst()
                        .orElse(null);
    }

    /** Applies one page. Returns whether that has unlocked its slot. */
    public boolean applyNext() {
        PrimaryRole role = next();
        if (role == null) {
            return false;
        }
        int slot = role.slotNumber();
        SlotChanges step = new SlotChanges();
        Objects.requireNonNull(DeferredRows.of(role.slot(), rows))
                .addNextStep(slot, rows, step.rows());
        // If pages remain, the write puts the slot at the end of the queue.
        pending.remove(slot);
        writes.write(role, step);
        return !isPending(slot);
    }
}
