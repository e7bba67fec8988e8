package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.write.InternalWrites;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.transaction.participant.Participant;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.record.Version;

import java.util.Collection;
import java.util.Objects;

/**
 * Commits a batch whose slots exist only in this node's store. One batch of the store is atomic, so it needs neither intents
 * nor a decision (rule X12). With replicas, each slot would recover from a majority of its own.
 */
public record OnePhaseCommit(
        DurableView views,
        RoleTable roles,
        Rows rows,
        InternalWrites writes,
        DurableEffects effects,
        Participant participant) {
    boolean isPossible(long now, Version batch, Collection<LockedSlot> slots) {
        for (LockedSlot slot : slots) {
            PrimaryRole role = roles.of(slot.number);
            if (role == null
                    || !role.followers().isEmpty()
                    || !role.active()
                    || slot.state == null
                    || participant.lockIfUnchanged(now, slot.number, batch, slot.state.position())
                            == null) {
                return false;
            }
        }
        return !views.isChanging();
    }

    /** @param onStored runs once the changes, and all that the batch has read, are as durable as configured */
    void write(Collection<LockedSlot> slots, Runnable onStored) {
        rows.atomically(() -> {
            for (LockedSlot slot : slots) {
                if (!slot.changes.isEmpty()) {
                    writes.commit(Objects.requireNonNull(roles.of(slot.number)), slot.changes);
                    // A view may move this slot, with its half, to another disk.
                    views.syncBeforeNextView(effects);
                }
            }
        });
        writes.reportFlushes();
        effects.afterTurn(onStored);
    }
}
