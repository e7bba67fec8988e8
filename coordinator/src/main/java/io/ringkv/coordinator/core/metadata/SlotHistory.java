package io.ringkv.coordinator.core.metadata;

import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.TermReplicaSet;

import java.util.ArrayList;
import java.util.List;

/**
 * The replica sets of one slot since its base, the last active term. The oldest set comes first and the current one
 * last. A term recovery needs a majority of each set (rule T1). A late report of an older active term still moves the
 * base (rule T3).
 *
 * @param active the newest term that was reported active; 0 for none
 */
public record SlotHistory(long active, List<TermReplicaSet> replicaSets) {
    static final SlotHistory NONE = new SlotHistory(0, List.of());

    public SlotHistory {
        replicaSets = List.copyOf(replicaSets);
    }

    /** Returns the history that a view implies. A view does not say which terms are active. */
    static SlotHistory impliedBy(Assignment assignment) {
        List<TermReplicaSet> replicaSets = new ArrayList<>(assignment.priorReplicaSets());
        replicaSets.add(new TermReplicaSet(assignment.term(), assignment.voters()));
        return new SlotHistory(0, replicaSets);
    }

    /**
     * Returns a history with a one-member replica set for each store. A term recovery then needs the promise of every
     * store, until a term is active.
     */
    static SlotHistory requiringEach(long term, List<Disk> stores) {
        return new SlotHistory(
                0,
                stores.stream()
                        .map(store -> new TermReplicaSet(term, List.of(store)))
                        .toList());
    }

    /**
     * Adds a term. If the same replica set repeats, only its first and its newest term are kept, because there may be
     * any number of them.
     */
    SlotHistory with(long term, List<Disk> voters) {
        List<TermReplicaSet> longer = new ArrayList<>(replicaSets);
        int last = replicaSets.size() - 1;
        boolean isRepeated = last > 0
                && replicaSets.get(last).voters().equals(voters)
                && replicaSets.get(last - 1).voters().equals(voters);
        if (isRepeated) {
            longer.remove(last);
        }
        longer.add(new TermReplicaSet(term, voters));
        return new SlotHistory(active, longer);
    }

    /** Records that the term is active, and drops the replica sets before it. */
    SlotHistory activated(long term) {
        return isNewlyActive(term)
                ? new SlotHistory(
                        term,
                        replicaSets.stream()
                                .filter(replicaSet -> replicaSet.term() >= term)
                                .toList())
                : this;
    }

    /** Whether the history does not know yet that this term is active. This runs for each of very many slots. */
    public boolean isNewlyActive(long term) {
        boolean found = false;
        for (int i = 0; i < replicaSets.size() && term > active && !found; i++) {
            found = replicaSets.get(i).term() == term;
        }
        return found;
    }

    /** This runs for each of very many slots. Histories with equal terms rarely differ in the rest. */
    @Override
    public int hashCode() {
        int hash = Long.hashCode(active);
        for (TermReplicaSet replicaSet : replicaSets) {
            hash = hash * 31 + Long.hashCode(replicaSet.term());
        }
        return hash;
    }

    /** Returns every other replica set since the base, each once, with the newest term that had it. */
    public List<TermReplicaSet> othersThan(List<Disk> voters) {
        List<TermReplicaSet> others = new ArrayList<>();
        for (TermReplicaSet replicaSet : replicaSets) {
            if (!replicaSet.voters().equals(voters)) {
                others.removeIf(older -> older.voters().equals(replicaSet.voters()));
                others.add(replicaSet);
            }
        }
        return others;
    }
}
