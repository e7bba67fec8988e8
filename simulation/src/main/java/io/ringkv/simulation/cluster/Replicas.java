package io.ringkv.simulation.cluster;

import io.ringkv.node.core.NodeCore;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.SimHost;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** Compares the replicas of each slot, by what the running nodes report. */
public final class Replicas {
    private final SimCluster cluster;

    /** The last result. It is checked first, because callers poll until no slot is unequal. */
    private int lastUnequal = -1;

    Replicas(SimCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns a slot whose replicas are not all equal in its current term, or that waits for a replacement; -1 if there
     * is none. While no coordinator runs, the state is unknown, and the result is slot 0.
     */
    public int firstOutOfSyncSlot() {
        View view = cluster.view();
        Assignment last = lastUnequal < 0 ? null : view.assignment(lastUnequal);
        if (last != null && unequal(last).test(lastUnequal)) {
            return lastUnequal;
        }
        lastUnequal = cluster.coordinators().slots().without(view.slots()).first();
        for (View.AssignedSlots assignedSlots : view.assignedSlots()) {
            if (lastUnequal < 0) {
                lastUnequal =
                        assignedSlots.slots().firstMatching(unequal(assignedSlots.assignment()));
            }
        }
        return lastUnequal;
    }

    /** Returns the check for slots with this assignment. */
    private IntPredicate unequal(Assignment assignment) {
        List<NodeCore> holders = new ArrayList<>();
        for (Disk voter : assignment.voters()) {
            SimHost node = host(voter);
            if (node.running() && voter.dataId().equals(cluster.disks().dataId(node))) {
                holders.add(cluster.core(node));
            }
        }
        boolean isComplete = holders.size() == assignment.voters().size()
                && assignment.learners().isEmpty();
        return slot -> !isComplete || !equal(slot, assignment.term(), holders);
    }

    private static boolean equal(int slot, long term, List<NodeCore> holders) {
        long digest = holders.get(0).digest(slot);
        for (NodeCore holder : holders) {
            if (holder.syncedTerm(slot) != term || holder.digest(slot) != digest) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a slot of which two replicas are at the same log position in its term, but hold different data; -1 if
     * there is none.
     */
    public int differingSlot() {
        View view = cluster.view();
        return cluster.coordinators().slots().firstMatching(slot -> {
            Assignment assignment = view.assignment(slot);
            return assignment != null && differ(slot, assignment);
        });
    }

    private boolean differ(int slot, Assignment assignment) {
        Map<Long, Long> digests = new TreeMap<>();
        for (Disk voter : assignment.voters()) {
            SimHost node = host(voter);
            if (node.running() && cluster.core(node).syncedTerm(slot) == assignment.term()) {
                long digest = cluster.core(node).digest(slot);
                Long other = digests.putIfAbsent(cluster.core(node).position(slot), digest);
                if (other != null && other != digest) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the disks that are in sync with the slot's term, by node. A term recovery could choose any of them. */
    public Map<String, SimDisk> disksInSync(int slot) {
        Map<String, SimDisk> disks = new TreeMap<>();
        Assignment assignment = cluster.view().assignment(slot);
        // A coordinator that replays its log passes through terms that have long ended.
        boolean isOutdated = cluster.nodes().stream()
                .anyMatch(node -> node.running()
                        && cluster.core(node).epoch() > cluster.view().epoch());
        if (assignment == null || isOutdated) {
            return disks;
        }
        for (Disk voter : assignment.voters()) {
            SimHost node = host(voter);
            if (node.isBetweenTurns() && cluster.core(node).syncedTerm(slot) == assignment.term()) {
                disks.put(voter.node(), cluster.disks().of(node));
            }
        }
        return disks;
    }

    private SimHost host(Disk voter) {
        return cluster.member(voter.node());
    }
}
