package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.List;

/**
 * Handles suspect stores, which may lack their newest writes. It finds the slots that they block, decides when they may
 * count for quorums anyway, and determines whether a node's store is suspect. Earlier replica sets are treated like the
 * current one: a term recovery needs all of them, and no primary resyncs a store of an earlier set before the recovery
 * has finished.
 */
public final class SuspectStores {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final PrimarySelector selector;

    SuspectStores(Metadata metadata, NodeStates nodeStates, PrimarySelector selector) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.selector = selector;
    }

    /**
     * Returns the slots that are blocked because one of their replica sets lacks a majority of present stores that are
     * not suspect. A store that is down may never return. Slots with a live primary in an active term are not blocked,
     * because that primary brings the suspect stores in sync.
     */
    SlotSet blockedSlots() {
        View view = metadata.view();
        return metadata.slotsWhere(state -> !state.assignment().forced()
                && (state.isRecovering() || PrimarySelector.lacksPrimary(view, state.assignment()))
                && state.replicaSets().stream()
                        .anyMatch(replicaSet -> !Majority.of(
                                replicaSet, voter -> nodeStates.isPresentAndIntact(view, voter))));
    }

    /**
     * Returns the blocked slots with a majority of each replica set present. Only then does the wait for the other
     * stores start.
     */
    SlotSet waitingForMinority() {
        return blockedSlots().without(slotsMissingVoters(true));
    }

    /**
     * Returns new terms in which suspect stores count. All voters must be present, or a majority must have waited long
     * enough.
     *
     * @param timedOut the slots whose wait has timed out
     */
    public List<MetadataRecord> accept(SlotSet timedOut) {
        SlotSet ready = blockedSlots()
                .without(slotsMissingVoters(true))
                .without(slotsMissingVoters(false).without(timedOut));
        View view = metadata.view();
        return selector.successors(
                view,
                assigned -> assigned.slots().intersection(ready),
                (assignment, id) -> nodeStates.of(id).connection >= 0,
                true);
    }

    /** Returns the slots for which too few members of some replica set are present. */
    private SlotSet slotsMissingVoters(boolean majorityIsEnough) {
        View view = metadata.view();
        return metadata.slotsWhere(state -> state.replicaSets().stream()
                .anyMatch(replicaSet -> !isPresent(view, replicaSet, majorityIsEnough)));
    }

    private boolean isPresent(View view, List<Disk> replicaSet, boolean majorityIsEnough) {
        long present = replicaSet.stream()
                .filter(voter -> nodeStates.isPresent(view, voter))
                .count();
        return present >= (majorityIsEnough ? Majority.of(replicaSet.size()) : replicaSet.size());
    }

    /**
     * Whether the member's store counts as suspect, according to its last report. The member does not know which of its
     * earlier replica sets still count, but this coordinator does.
     */
    boolean isSuspect(Member member) {
        return switch (nodeStates.of(member.id()).storeState) {
            case NONE -> false;
            case PRIOR_REPLICA_SETS -> countsInEarlierReplicaSets(member.disk());
            case CURRENT_REPLICA_SETS -> true;
        };
    }

    private boolean countsInEarlierReplicaSets(Disk disk) {
        SlotSet blockedSlots =
                metadata.slotsWhere(state -> !state.assignment().voters().contains(disk)
                        && state.replicaSets().stream()
                                .anyMatch(replicaSet -> replicaSet.contains(disk)));
        return !blockedSlots.isEmpty();
    }
}
