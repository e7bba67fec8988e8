package io.ringkv.node.core.replication.primary;

import io.ringkv.model.cluster.Majority;
import io.ringkv.node.core.request.retry.SlotReplies;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The promises that replicas have made for one slot during term recovery, in the order of their arrival. There are few
 * promises for each slot, but very many slots. Searching a short list costs less than hashing.
 */
public final class Promises {
    /** A replica that rejects lower terms from now on, and its report. */
    public record Promise(Disk voter, SlotReport report) {}

    private final List<Promise> promises = new ArrayList<>(3);

    private List<SlotReplies> replies = List.of();

    /** Returns the cached replies that came with the promises. */
    public List<SlotReplies> replies() {
        return replies;
    }

    public void addReplies(SlotReplies more) {
        replies = new ArrayList<>(replies);
        replies.removeIf(old -> old.term() == more.term()
                && old.position() == more.position()
                && old.since() >= more.since());
        replies.add(more);
    }

    public List<Promise> all() {
        return promises;
    }

    /** Adds a promise. It replaces an earlier one of the same replica. */
    public void add(Disk voter, SlotReport report) {
        Promise promise = new Promise(voter, report);
        int index = indexOf(voter);
        if (index < 0) {
            promises.add(promise);
        } else {
            promises.set(index, promise);
        }
    }

    /** Returns the replica's report; null before its promise. */
    public @Nullable SlotReport of(Disk voter) {
        int index = indexOf(voter);
        return index < 0 ? null : promises.get(index).report;
    }

    public boolean has(Disk voter) {
        return indexOf(voter) >= 0;
    }

    /** Whether a term recovery may choose among these promises. */
    public boolean areEnough(Assignment assignment, View view) {
        return hasMajorityOfEveryReplicaSet(assignment)
                && (!assignment.forced() || includeAll(assignment, view::isUp));
    }

    /**
     * Whether all voters that match have promised, in every replica set. A forced term waits for all that are UP, because a majority of
     * suspect stores may lack writes that the others have.
     */
    public boolean includeAll(Assignment assignment, Predicate<Disk> isNeeded) {
        return Stream.concat(
                        assignment.voters().stream(),
                        assignment.priorReplicaSets().stream()
                                .flatMap(prior -> prior.voters().stream()))
                .filter(isNeeded)
                .allMatch(this::has);
    }

    /**
     * Sets older than the highest promised synced term are skipped. The replica in sync with that term has everything that its
     * primary had recovered from a majority of each of them.
     */
    private boolean hasMajorityOfEveryReplicaSet(Assignment assignment) {
        List<TermReplicaSet> priorSets = assignment.priorReplicaSets();
        boolean enough = hasMajorityOf(assignment.voters());
        for (int i = 0; enough && i < priorSets.size(); i++) {
            TermReplicaSet prior = priorSets.get(i);
            enough = prior.term() < newestSyncedTerm() || hasMajorityOf(prior.voters());
        }
        return enough;
    }

    private boolean hasMajorityOf(List<Disk> replicaSet) {
        return promises.size() >= Majority.of(replicaSet.size())
                && Majority.of(replicaSet, this::has);
    }

    private long newestSyncedTerm() {
        long newest = 0;
        for (int i = 0; i < promises.size(); i++) {
            newest = Math.max(newest, promises.get(i).report.syncedTerm());
        }
        return newest;
    }

    public void remove(Disk voter) {
        int index = indexOf(voter);
        if (index >= 0) {
            promises.remove(index);
        }
    }

    public void clear() {
        promises.clear();
        replies = List.of();
    }

    private int indexOf(Disk voter) {
        for (int i = 0; i < promises.size(); i++) {
            if (promises.get(i).voter.equals(voter)) {
                return i;
            }
        }
        return -1;
    }
}
