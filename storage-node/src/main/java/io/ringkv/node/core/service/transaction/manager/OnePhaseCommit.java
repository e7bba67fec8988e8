package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.append.SlotChanges;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.service.transaction.participant.Participant;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.protocol.record.Version;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Commits a batch without intents or a decision. Its slots must be in the consistency group, or exist only in this node's
 * store (rule X12). Other slots would each recover from a majority of their own.
 */
public record OnePhaseCommit(
        DurableView views,
        RoleTable roles,
        WritePath writes,
        DurableEffects effects,
        Participant participant) {
    /** Each replica gets the batch in one message. */
    private static final long REPLICATED_BYTES_MAX = 4 << 20;

    boolean isPossible(long now, Version batch, Collection<LockedSlot> slots) {
        boolean hasFollowers = false;
        for (LockedSlot slot : slots) {
            PrimaryRole role = roles.of(slot.number);
            if (role == null
                    || !role.active()
                    || slot.state == null
                    || participant.lockIfUnchanged(now, slot.number, batch, slot.state.position())
                            == null) {
                return false;
            }
            hasFollowers |= !role.followers().isEmpty();
        }
        if (isInGroup(slots)) {
            return !hasFollowers
                    || slots.stream().mapToLong(slot -> slot.changes.bytes()).sum()
                            <= REPLICATED_BYTES_MAX;
        }
        return !hasFollowers && !views.isChanging();
    }

    boolean isInGroup(Collection<LockedSlot> slots) {
        return views.hasConsistencyGroup()
                && slots.stream().allMatch(slot -> views.view().group().contains(slot.number));
    }

    PrimaryRole roleOf(LockedSlot slot) {
        return Objects.requireNonNull(roles.of(slot.number));
    }

    /** Returns a record whose commit implies that of the changes, and of all that the batch has read. */
    LogEnd write(Collection<LockedSlot> slots) {
        Map<PrimaryRole, SlotChanges> changes = new LinkedHashMap<>();
        slots.forEach(slot -> changes.put(roleOf(slot), slot.changes));
        LogEnd end = writes.internal.commitTogether(changes);
        writes.internal.reportFlushes();
        if (!isInGroup(slots)) {
            // A view may move one slot, with its half, to another disk.
            views.syncBeforeNextView(effects);
        }
        return end;
    }
}
