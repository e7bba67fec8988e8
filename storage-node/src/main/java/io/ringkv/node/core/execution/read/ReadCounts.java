package io.ringkv.node.core.execution.read;

/** Counts the keys that this process has read as a primary. */
public final class ReadCounts {
    private long reads;
    private long hits;

    public void add(boolean isHit) {
        reads++;
        hits += isHit ? 1 : 0;
    }

    /** Returns an action that takes back what is counted from now on, for an evaluation that is repeated. */
    public Runnable undo() {
        long readsBefore = reads;
        long hitsBefore = hits;
        return () -> {
            reads = readsBefore;
            hits = hitsBefore;
        };
    }

    public long reads() {
        return reads;
    }

    /** Returns how many of the keys existed. */
    public long hits() {
        return hits;
    }
}
