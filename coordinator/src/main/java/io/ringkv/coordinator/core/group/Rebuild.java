package io.ringkv.coordinator.core.group;

import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether the views of the nodes suffice to rebuild lost metadata, and which view to use (rule M4). A majority
 * of each earlier replica set has saved every view that took effect. The coordinator must therefore hear from all
 * members of the newest view that it knows, and get views from a majority of every replica set. Then it has missed no
 * newer view.
 */
public final class Rebuild {
    /**
     * Clients, or nodes that are left out, may have seen later views than the nodes that respond. Skipping these epochs
     * ensures that none is issued twice (rule E1).
     */
    static final long EPOCHS_SKIPPED = 1_000_000;

    private final Set<String> lostNodes;
    private final Set<String> responded = new TreeSet<>();
    private final Map<String, View> views = new TreeMap<>();
    private long highestEpoch;

    /** @param lostNodes nodes that an operator has declared permanently lost; the rebuild does not wait for them */
    public Rebuild(Set<String> lostNodes) {
        this.lostNodes = new TreeSet<>(lostNodes);
    }

    /** Records an epoch that was issued. */
    void observeEpoch(long epoch) {
        highestEpoch = Math.max(highestEpoch, epoch);
    }

    /** Adds a node's view. A node with a new disk sends a view of epoch 0. */
    void addView(String id, View view) {
        observeEpoch(view.epoch());
        responded.add(id);
        if (view.epoch() > 0) {
            views.put(id, view);
        }
    }

    /** Returns the human-readable reason why the rebuild cannot start yet; null if it can. */
    @Nullable
    String blockedReason() {
        View newest = newest();
        if (newest == null) {
            return "no node with a saved view has registered yet; start the nodes of the cluster";
        }
        for (Map.Entry<String, View> entry : views.entrySet()) {
            if (!entry.getValue().clusterId().equals(newest.clusterId())) {
                return entry.getKey() + " belongs to cluster "
                        + entry.getValue().clusterId()
                        + ", and others to " + newest.clusterId()
                        + ": start this coordinator again with the nodes of one cluster";
            }
        }
        List<String> missing = missing(newest);
        if (!missing.isEmpty()) {
            return "waits for " + String.join(", ", missing)
                    + ", which are members of the newest known view, epoch " + newest.epoch()
                    + "; start them, or name those that are permanently lost with --rebuild-without";
        }
        SlotSet lackingMajority = withoutMajority(newest);
        return lackingMajority.isEmpty()
                ? null
                : "for the slots " + lackingMajority
                        + " a majority of the replicas has not sent its view, so newer terms may be"
                        + " unknown; start more of the nodes";
    }

    /**
     * Returns the newest view with an epoch above all that were seen. Allowed only when {@link #blockedReason} returns null.
     */
    View result() {
        View newest = newest();
        if (newest == null || blockedReason() != null) {
            throw new IllegalStateException("there are too few views for a rebuild");
        }
        return new View(
                        newest.clusterId(),
                        newest.clusterName(),
                        highestEpoch + EPOCHS_SKIPPED,
                        newest.replicas(),
                        newest.virtualNodes(),
                        newest.members(),
                        newest.assignedSlots(),
                        EpochGaps.NONE)
                .withFormat(newest.format())
                .with(newest.group());
    }

    /**
     * Returns the newest view of the history that most nodes know. A majority never followed an old copy of a
     * coordinator's disk.
     */
    private @Nullable View newest() {
        View newest = null;
        long bestSupport = 0;
        for (View view : views.values()) {
            long support = views.values().stream()
                    .filter(other -> !view.lacksEpoch(other.epoch()))
                    .count();
            boolean newer = newest == null || view.epoch() > newest.epoch();
            if (support > bestSupport || support == bestSupport && newer) {
                bestSupport = support;
                newest = view;
            }
        }
        return newest;
    }

    private List<String> missing(View newest) {
        return newest.members().stream()
                .filter(member -> member.state() != MemberState.REMOVED
                        && !responded.contains(member.id())
                        && !lostNodes.contains(member.node())
                        && !hasNewDisk(member.node()))
                .map(member -> member.node() + " (" + member.address() + ")")
                .distinct()
                .toList();
    }

    /** The other shards of such a node start only after it is admitted. */
    private boolean hasNewDisk(String node) {
        return responded.contains(node) && !views.containsKey(node);
    }

    private SlotSet withoutMajority(View newest) {
        BitSet slots = new BitSet(SlotSet.SLOTS);
        for (View.AssignedSlots assigned : newest.assignedSlots()) {
            List<Disk> voters = assigned.assignment().voters();
            if (!Majority.of(voters, voter -> views.containsKey(voter.node()))) {
                assigned.slots().addTo(slots);
            }
        }
        return SlotSet.of(slots);
    }
}
