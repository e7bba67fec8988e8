package io.ringkv.node.core.execution.read;

/** Counts the keys that this process has read as a primary. */
public final class ReadCounts {
    public record Mark(long reads, long hits) {}

    private long reads;
    private long hits;

    public void add(boolean isHit) {
        reads++;
        hits += isHit ? 1 : 0;
    }

    public Mark mark() {
        return new Mark(reads, hits);
    }

    /** Takes back what has been counted since the mark, for an evaluation that is repeated. */
    public void reset(Mark mark) {
        reads = mark.reads;
        hits = mark.hits;
    }

    public long reads() {
        return reads;
    }

    /** Returns how many of the keys existed. */
    public long hits() {
        return hits;
    }
}
