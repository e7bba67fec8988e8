package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Majority;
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
public final class DoubtfulStores {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final PrimarySelector succession;

    DoubtfulStores(Metadata metadata, NodeStates nodeStates, PrimarySelector succession) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.succession = succession;
    }

    /**
     * Returns the slots that are blocked because one of their replica sets lacks a majority of present stores that are
     * not suspect. A store that is down may never return. Slots with a live primary in an active term are not blocked,
     * because that primary brings the suspect stores in sync.
     */
    SlotSet slots() {
        View view = metadata.view();
        return metadata.where(state -> !state.assignment().forced()
                && (state.isTakenOver() || PrimarySelector.lacksPrimary(view, state.assignment()))
                && state.lists().stream()
                        .anyMatch(list -> !Majority.of(list, voter -> isBeyondDoubt(view, voter))));
    }

    /**
     * Returns the blocked slots with a majority of each replica set present. Only then does the wait for the other
     * stores start.
     */
    SlotSet waitingForTheRest() {
        return slots().without(missing(true));
    }

    private boolean isBeyondDoubt(View view, Disk voter) {
        Member holder = view.holder(voter);
        return holder != null && !holder.doubtful() && nodeStates.isPresent(view, voter);
    }

    /**
     * Returns new terms in which suspect stores count. All voters must be present, or a majority must have waited long
     * enough.
     *
     * @param waited the slots whose wait has timed out
     */
    public List<MetadataRecord> accept(SlotSet waited) {
        SlotSet ready = slots().without(missing(true)).without(missing(false).without(waited));
        View view = metadata.view();
        return succession.successors(
                view,
                share -> share.slots().intersection(ready),
                (assignment, id) -> nodeStates.of(id).connection >= 0,
                true);
    }

    /** Returns the slots for which too few members of some replica set are present. */
    private SlotSet missing(boolean majorityIsEnough) {
        View view = metadata.view();
        return metadata.where(state ->
                state.lists().stream().anyMatch(list -> !isThere(view, list, majorityIsEnough)));
    }

    private boolean isThere(View view, List<Disk> list, boolean majorityIsEnough) {
        long there =
                list.stream().filter(voter -> nodeStates.isPresent(view, voter)).count();
        return there >= (majorityIsEnough ? Majority.of(list.size()) : list.size());
    }

    /**
     * Whether the member's store counts as suspect, according to its last report. The member does not know which of its
     * earlier replica sets still count, but this coordinator does.
     */
    boolean isDoubtful(Member member) {
        return switch (nodeStates.of(member.id()).storeState) {
            case NONE -> false;
            case IN_EARLIER_LISTS -> countsInEarlierLists(member.disk());
            case IN_PRESENT_LISTS -> true;
        };
    }

    private boolean countsInEarlierLists(Disk disk) {
        SlotSet slots = metadata.where(state -> !state.assignment().voters().contains(disk)
                && state.lists().stream().anyMatch(list -> list.contains(disk)));
        return !slots.isEmpty();
    }
}
