package io.ringkv.hashing;

import java.util.Arrays;
import java.util.List;

/**
 * The number of slots that each member would hold if load could be divided exactly. Load is divided by weight, but a
 * zone gets no more replicas of a slot than its quota, and a node at most one. Any excess is divided among the others
 * by weight. So the load bound stays attainable when weights or zones are uneven.
 */
final class FairShares {
    private final double[] primaries;
    private final double[] replicas;

    /** @param replicaCount the effective replica count, at most the number of members */
    FairShares(List<RingMember> members, Zones zones, int replicaCount) {
        double[] weights = new double[members.size()];
        double[] zoneWeights = new double[zones.count()];
        for (int i = 0; i < weights.length; i++) {
            weights[i] = members.get(i).weight();
            zoneWeights[zones.of(i)] += weights[i];
        }
        primaries = divide(Slots.COUNT, weights, nodeCeilings(weights.length));
        replicas = new double[weights.length];
        double[] perZone = divide(
                (double) replicaCount * Slots.COUNT, zoneWeights, ceilings(zones, replicaCount));
        for (int zone = 0; zone < perZone.length; zone++) {
            divideInZone(zones.membersOf(zone), perZone[zone], weights);
        }
    }

    double primaries(int member) {
        return primaries[member];
    }

    double replicas(int member) {
        return replicas[member];
    }

    private void divideInZone(List<Integer> inZone, double amount, double[] weights) {
        double[] zoneWeights = new double[inZone.size()];
        for (int i = 0; i < zoneWeights.length; i++) {
            zoneWeights[i] = weights[inZone.get(i)];
        }
        double[] shares = divide(amount, zoneWeights, nodeCeilings(zoneWeights.length));
        for (int i = 0; i < shares.length; i++) {
            replicas[inZone.get(i)] = shares[i];
        }
    }

    /** Returns each zone's capacity. If the quotas cannot hold all replicas, only its number of nodes limits a zone. */
    private static double[] ceilings(Zones zones, int replicaCount) {
        double[] byQuota = new double[zones.count()];
        double[] bySize = new double[zones.count()];
        for (int zone = 0; zone < byQuota.length; zone++) {
            int size = zones.membersOf(zone).size();
            bySize[zone] = (double) size * Slots.COUNT;
            byQuota[zone] = (double) Math.min(zones.quota(), size) * Slots.COUNT;
        }
        return Arrays.stream(byQuota).sum() < (double) replicaCount * Slots.COUNT
                ? bySize
                : byQuota;
    }

    /**
     * Water-filling: divides by weight, caps the members that are full, and divides the rest again until none
     * overflows.
     */
    private static double[] divide(double amount, double[] weights, double[] ceilings) {
        double[] shares = new double[weights.length];
        boolean[] full = new boolean[weights.length];
        boolean again = true;
        while (again) {
            again = false;
            double left = amount;
            double weight = 0;
            for (int i = 0; i < weights.length; i++) {
                left -= full[i] ? shares[i] : 0;
                weight += full[i] ? 0 : weights[i];
            }
            for (int i = 0; i < weights.length; i++) {
                if (!full[i]) {
                    double share = left * weights[i] / weight;
                    full[i] = share >= ceilings[i];
                    again |= full[i];
                    shares[i] = Math.min(share, ceilings[i]);
                }
            }
        }
        return shares;
    }

    private static double[] nodeCeilings(int members) {
        double[] ceilings = new double[members];
        Arrays.fill(ceilings, Slots.COUNT);
        return ceilings;
    }
}
