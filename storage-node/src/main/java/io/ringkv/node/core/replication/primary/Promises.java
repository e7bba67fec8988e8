package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.request.retry.SlotReplies;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Majority;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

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

    public boolean hasMajorityOf(List<Disk> replicaSet) {
        return promises.size() >= Majority.of(replicaSet.size())
                && Majority.of(replicaSet, this::has);
    }

    public long newestSyncedTerm() {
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
