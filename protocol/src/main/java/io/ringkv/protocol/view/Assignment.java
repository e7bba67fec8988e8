package io.ringkv.protocol.view;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * How a slot is served in one term: its primary and its replica sets. All slots that are served alike share one
 * assignment.
 *
 * @param term the epoch in which the primary, its incarnation, or the replica set last changed
 * @param primary node id
 * @param primaryIncarnation the one incarnation that the term belongs to (rule E2)
 * @param voters the replica set, in ring order: the first is the preferred primary
 * @param next the pending replica set, or empty; those of its disks that are not yet voters are learners
 * @param forced whether too few voters with a trusted store were left; suspect stores, which may have lost recent
 *     writes, then count as well in this term, and the possible loss is reported
 * @param priorReplicaSets every other replica set since the last term that was reported active; term recovery queries a
 *     majority of each, except for sets that prove to be superseded (rule T1)
 */
public record Assignment(
        long term,
        String primary,
        long primaryIncarnation,
        List<Disk> voters,
        List<Disk> next,
        boolean forced,
        List<TermReplicaSet> priorReplicaSets) {

    public Assignment {
        voters = List.copyOf(voters);
        next = List.copyOf(next);
        priorReplicaSets = List.copyOf(priorReplicaSets);
    }

    /**
     * Computed for very many slots, so it covers few fields. Assignments that agree in these rarely differ otherwise.
     */
    @Override
    public int hashCode() {
        int hash = Long.hashCode(term) * 31 + primary.hashCode();
        for (int i = 0; i < voters.size(); i++) {
            hash = hash * 31 + voters.get(i).node().hashCode();
        }
        return hash;
    }

    /** Compares first the fields that usually differ, for the same reason as hashCode. */
    @Override
    public boolean equals(Object other) {
        return this == other
                || other instanceof Assignment that
                        && term == that.term
                        && primaryIncarnation == that.primaryIncarnation
                        && forced == that.forced
                        && primary.equals(that.primary)
                        && voters.equals(that.voters)
                        && next.equals(that.next)
                        && priorReplicaSets.equals(that.priorReplicaSets);
    }

    /** Whether an earlier replica set that still counts is larger than this one. */
    public boolean hasShrunk() {
        return priorReplicaSets.stream().anyMatch(prior -> prior.voters().size() > voters.size());
    }

    /** Returns the same term with another pending replica set. */
    public Assignment withNext(List<Disk> replicaSet) {
        return new Assignment(
                term, primary, primaryIncarnation, voters, replicaSet, forced, priorReplicaSets);
    }

    /** Returns the pending replicas. They get a slot transfer and every write, but are in no quorum (rule T4). */
    public List<Disk> learners() {
        return next.isEmpty()
                ? List.of()
                : next.stream().filter(voter -> !voters.contains(voter)).toList();
    }

    /** Returns the same term, with suspect stores counted or not. */
    public Assignment withForced(boolean newForced) {
        return new Assignment(
                term, primary, primaryIncarnation, voters, next, newForced, priorReplicaSets);
    }

    public @Nullable Disk voter(String node) {
        return find(voters, node);
    }

    /** Whether term recovery may query this disk: it is in the replica set, or in a prior one that may still count. */
    public boolean countsInRecovery(Disk voter) {
        boolean countsInRecovery = voters.contains(voter);
        for (int i = 0; !countsInRecovery && i < priorReplicaSets.size(); i++) {
            countsInRecovery = priorReplicaSets.get(i).voters().contains(voter);
        }
        return countsInRecovery;
    }

    /** Whether this disk is a voter or a learner. */
    public boolean isVoterOrLearner(Disk disk) {
        return voters.contains(disk) || next.contains(disk);
    }

    private static @Nullable Disk find(List<Disk> replicaSet, String node) {
        for (Disk voter : replicaSet) {
            if (voter.node().equals(node)) {
                return voter;
            }
        }
        return null;
    }
}
