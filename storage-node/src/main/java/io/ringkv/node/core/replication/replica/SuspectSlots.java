package io.ringkv.node.core.replication.replica;

import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.Journal;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The slots of a suspect store (one that may have lost recent writes) that are still excluded from quorums. A slot
 * counts again when its primary has brought it in sync, or when a forced term accepts it as it is. Views from before
 * this incarnation are ignored, because they may have accepted an earlier loss.
 */
public final class SuspectSlots implements DurableView.Listener, StatsSource {
    private final NodeConfig config;
    private final Disk self;
    private final SlotTable slots;
    private final DurableView views;
    private final NodeDisk disk;
    private final Journal journal;
    private boolean admitted;
    private boolean allCleared;
    private long checkedEpoch;
    private int firstSuspectCandidate;

    public SuspectSlots(
            NodeConfig config, SlotTable slots, DurableView views, NodeDisk disk, Journal journal) {
        this.config = config;
        this.self = config.disk();
        this.slots = slots;
        this.views = views;
        this.disk = disk;
        this.journal = journal;
    }

    @Override
    public void adopted(long now, View before, View view) {
        clearForced();
    }

    /**
     * Handles the first registration of this incarnation, before it has taken part in anything. The cluster may know
     * that the disk is an old copy.
     */
    public void admitted(boolean suspect) {
        if (!admitted) {
            admitted = true;
            boolean newlySuspect = suspect
                    && config.health() == StoreHealth.INTACT
                    && config.rules().isEnabled(Rule.DOUBT);
            if (newlySuspect) {
                journal.event(
                        "this disk has no record of its last start, so it is an older copy: it is excluded from quorums until it is brought in sync");
                for (Slot slot : slots.all()) {
                    slot.markSuspect();
                }
                allCleared = false;
            }
            disk.registered(config.incarnation(), newlySuspect);
        }
    }

    /**
     * Clears the suspect flag of slots with a forced term: one that was committed although this store was known to be
     * suspect.
     */
    public void clearForced() {
        if (allCleared || !views.accepting()) {
            return;
        }
        for (View.AssignedSlots assigned : views.view().assignedSlots()) {
            Assignment assignment = assigned.assignment();
            if (assignment.forced() && assignment.countsInRecovery(self)) {
                assigned.slots().forEach(number -> slots.get(number).acceptSuspect());
            }
        }
        allCleared = Arrays.stream(slots.all()).noneMatch(Slot::suspect);
    }

    /** Returns the assignment of a suspect slot; null for any other slot. */
    private @Nullable Assignment assignmentOf(Slot slot) {
        return slot.suspect() ? views.view().assignment(slot.number()) : null;
    }

    private boolean isSuspectVoter(Slot slot) {
        Assignment assignment = assignmentOf(slot);
        return assignment != null && assignment.voters().contains(self);
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("slots-doubtful", slots()));
    }

    /**
     * Returns the number of suspect slots. Before the node has its view, this counts all slots that were suspect at
     * startup. After that it counts only slots whose replica set has this disk. Any other slot starts empty if it ever
     * returns (rule T6).
     */
    public int slots() {
        if (allCleared) {
            return 0;
        }
        return views.accepting()
                ? views.view().assignedSlots().stream()
                        .filter(assigned -> assigned.assignment().countsInRecovery(self))
                        .mapToInt(assigned -> suspect(assigned.slots()))
                        .sum()
                : suspect(SlotSet.ALL);
    }

    private int suspect(SlotSet slotSet) {
        return slotSet.count(number -> slots.get(number).suspect());
    }

    public SuspectScope storeState() {
        if (!views.accepting() || anySuspectInCurrentReplicaSets()) {
            return slots() > 0 ? SuspectScope.CURRENT_REPLICA_SETS : SuspectScope.NONE;
        }
        return slots() > 0 ? SuspectScope.PRIOR_REPLICA_SETS : SuspectScope.NONE;
    }

    /**
     * Whether any slot whose current replica set has this disk may lack writes. Within one view, slots only stop being
     * suspect, so the search resumes where it left off.
     */
    boolean anySuspectInCurrentReplicaSets() {
        if (allCleared) {
            return false;
        }
        if (checkedEpoch != views.epoch()) {
            checkedEpoch = views.epoch();
            firstSuspectCandidate = 0;
        }
        Slot[] all = slots.all();
        while (firstSuspectCandidate < all.length && !isSuspectVoter(all[firstSuspectCandidate])) {
            firstSuspectCandidate++;
        }
        return firstSuspectCandidate < all.length;
    }
}
