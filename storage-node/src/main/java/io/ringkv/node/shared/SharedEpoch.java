package io.ringkv.node.shared;

import java.util.concurrent.atomic.AtomicLong;

/** The newest epoch that any shard of this process has adopted, or has found on its disk. */
public final class SharedEpoch {
    private final AtomicLong newest = new AtomicLong();

    /** A shard calls this before it acts on the view. */
    public void raise(long epoch) {
        newest.accumulateAndGet(epoch, Math::max);
    }

    public long get() {
        return newest.get();
    }
}
