package io.ringkv.hashing;

import java.util.Arrays;
import java.util.List;

/**
 * The number of slots that each member would hold if load could be divided exactly. Load is divided by weight, but a
 * domain gets no more replicas of a slot than its quota, and a node at most one. Any excess is divided among the others
 * by weight. So the load bound stays attainable when weights or domains are uneven.
 */
final class FairShares {
    private final double[] primaries;
    private final double[] replicas;

    /** @param replicaCount the effective replica count, at most the number of members */
    FairShares(List<RingMember> members, FailureDomains domains, int replicaCount) {
        double[] weights = new double[members.size()];
        double[] domainWeights = new double[domains.count()];
        for (int i = 0; i < weights.length; i++) {
            weights[i] = members.get(i).weight();
            domainWeights[domains.of(i)] += weights[i];
        }
        primaries = divide(Slots.COUNT, weights, nodeCeilings(weights.length));
        replicas = new double[weights.length];
        double[] perDomain = divide(
                (double) replicaCount * Slots.COUNT,
                domainWeights,
                ceilings(domains, replicaCount));
        for (int domain = 0; domain < perDomain.length; domain++) {
            divideInDomain(domains.membersOf(domain), perDomain[domain], weights);
        }
    }

    double primaries(int member) {
        return primaries[member];
    }

    double replicas(int member) {
        return replicas[member];
    }

    private void divideInDomain(List<Integer> inDomain, double amount, double[] weights) {
        double[] domainWeights = new double[inDomain.size()];
        for (int i = 0; i < domainWeights.length; i++) {
            domainWeights[i] = weights[inDomain.get(i)];
        }
        double[] shares = divide(amount, domainWeights, nodeCeilings(domainWeights.length));
        for (int i = 0; i < shares.length; i++) {
            replicas[inDomain.get(i)] = shares[i];
        }
    }

    /** Returns each domain's capacity. If the quotas cannot hold all replicas, only its number of nodes limits a domain. */
    private static double[] ceilings(FailureDomains domains, int replicaCount) {
        double[] byQuota = new double[domains.count()];
        double[] bySize = new double[domains.count()];
        for (int domain = 0; domain < byQuota.length; domain++) {
            int size = domains.membersOf(domain).size();
            bySize[domain] = (double) size * Slots.COUNT;
            byQuota[domain] = (double) Math.min(domains.quota(), size) * Slots.COUNT;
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
