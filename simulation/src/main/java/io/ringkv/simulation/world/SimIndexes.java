package io.ringkv.simulation.world;

import io.ringkv.search.index.IndexStore;
import io.ringkv.search.index.ScanIndex;

import java.util.Map;
import java.util.TreeMap;

/** The search indexes on a simulated disk. Their commits are independent of the rows, so they may be ahead or behind. */
public final class SimIndexes {
    private final Map<Long, ScanIndex.Commit> commits = new TreeMap<>();
    private final Map<Long, ScanIndex.Commit> previousCommits = new TreeMap<>();
    private boolean isDamaged;
    private long delayNanos;

    IndexStore open(long revision) {
        if (isDamaged && commits.containsKey(revision)) {
            isDamaged = false;
            throw new IllegalStateException("the index fails its checksum");
        }
        return new ScanIndex(commits.getOrDefault(revision, ScanIndex.Commit.EMPTY), commit -> {
            if (isDamaged) {
                isDamaged = false;
                throw new IllegalStateException("the index cannot be written");
            }
            previousCommits.put(revision, commits.getOrDefault(revision, ScanIndex.Commit.EMPTY));
            commits.put(revision, commit);
        });
    }

    void delete(long revision) {
        commits.remove(revision);
        previousCommits.remove(revision);
    }

    void wipe() {
        commits.clear();
        previousCommits.clear();
    }

    /** Undoes the last commit of each index. */
    void loseLastCommits() {
        commits.putAll(previousCommits);
    }

    /** Fails the next commit, or the next opening of an existing index. */
    public void damage() {
        isDamaged = true;
    }

    /** Adds this time to each piece of search work. */
    public void slowDown(long nanos) {
        delayNanos = nanos;
    }

    long delayNanos() {
        return delayNanos;
    }

    public int count() {
        return commits.size();
    }
}
