package io.ringkv.node.store;

/** Adds up the time of the writes that held a node up, because the disk or the store's own upkeep was behind. */
public final class Stalls {
    /** A write that goes to the system's cache takes a hundredth of this. */
    private static final long SLOW_NANOS = 50_000_000L;

    private volatile long nanos;

    /** Notes how long a write took. Only the store's writer calls this. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void wrote(long tookNanos) {
        if (tookNanos >= SLOW_NANOS) {
            nanos += tookNanos;
        }
    }

    public long nanos() {
        return nanos;
    }
}
