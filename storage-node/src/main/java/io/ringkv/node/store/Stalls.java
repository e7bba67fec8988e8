package io.ringkv.node.store;

/** Adds up the time of write stalls, in which the disk or the store's own maintenance could not keep up. */
public final class Stalls {
    /** A write to the page cache takes a hundredth of this. */
    private static final long SLOW_NANOS = 50_000_000L;

    private volatile long nanos;

    /** Records how long a write took. Only the store's writer calls this. */
    @SuppressWarnings("NonAtomicVolatileUpdate")
    public void recordWrite(long tookNanos) {
        if (tookNanos >= SLOW_NANOS) {
            nanos += tookNanos;
        }
    }

    public long nanos() {
        return nanos;
    }
}
