package io.ringkv.hashing;

import java.util.List;
import java.util.TreeMap;

/**
 * The quality of a placement: how far the busiest node is above its fair share, and how much data a change moves
 * compared with the minimum.
 *
 * @param nodes the number of members
 * @param busiestPrimary the largest primaries / fair share of any node; with equal weights, busiest / mean
 * @param busiestReplica the same for all replicas
 */
public record PlacementStats(int nodes, double busiestPrimary, double busiestReplica) {

    public static PlacementStats of(Placement placement) {
        List<RingMember> members = placement.members();
        TreeMap<String, int[]> counts = new TreeMap<>();
        members.forEach(member -> counts.put(member.id(), new int[2]));
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            List<String> replicas = placement.replicasOf(slot);
            for (int i = 0; i < replicas.size(); i++) {
                int[] count = counts.get(replicas.get(i));
                if (count != null) {
                    count[0] += i == 0 ? 1 : 0;
                    count[1]++;
                }
            }
        }
        FairShares shares = shares(placement);
        double primary = 0;
        double replica = 0;
        int i = 0;
        for (int[] count : counts.values()) {
            primary = Math.max(primary, count[0] / shares.primaries(i));
            replica = Math.max(replica, count[1] / shares.replicas(i++));
        }
        return new PlacementStats(members.size(), primary, replica);
    }

    /** Returns the fraction of data that a change moves: the (slot, node) assignments that only {@code after} has. */
    public static double moved(Placement before, Placement after) {
        long moved = 0;
        long all = 0;
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            List<String> old = before.replicasOf(slot);
            for (String node : after.replicasOf(slot)) {
                moved += old.contains(node) ? 0 : 1;
                all++;
            }
        }
        return all == 0 ? 0 : (double) moved / all;
    }

    /**
     * Returns the minimum fraction that a change of fair shares must move: the sum of all nodes' gains, divided by the
     * sum of all shares.
     */
    public static double idealMoved(Placement before, Placement after) {
        TreeMap<String, Double> oldShareById = new TreeMap<>();
        FairShares old = shares(before);
        for (int i = 0; i < before.members().size(); i++) {
            oldShareById.put(before.members().get(i).id(), old.replicas(i));
        }
        FairShares newShares = shares(after);
        double gained = 0;
        double all = 0;
        for (int i = 0; i < after.members().size(); i++) {
            double share = newShares.replicas(i);
            gained += Math.max(
                    0, share - oldShareById.getOrDefault(after.members().get(i).id(), 0.0));
            all += share;
        }
        return all == 0 ? 0 : gained / all;
    }

    private static FairShares shares(Placement placement) {
        List<RingMember> members = placement.members();
        int replicaCount = Math.min(placement.settings().replicas(), members.size());
        return new FairShares(members, FailureDomains.regions(members, replicaCount), replicaCount);
    }
}
