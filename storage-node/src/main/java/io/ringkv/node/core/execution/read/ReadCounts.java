package io.ringkv.node.core.execution.read;

/** Counts the keys that this process has read as a primary. */
public final class ReadCounts {
    private long reads;
    private long hits;
    private long markedReads;
    private long markedHits;

    public void add(boolean isHit) {
        reads++;
        hits += isHit ? 1 : 0;
    }

    public void mark() {
        markedReads = reads;
        markedHits = hits;
    }

    /** Takes back what has been counted since the last {@link #mark}, for an evaluation that is repeated. */
    public void reset() {
        reads = markedReads;
        hits = markedHits;
    }

    public long reads() {
        return reads;
    }

    /** Returns how many of the keys existed. */
    public long hits() {
        return hits;
    }
}
