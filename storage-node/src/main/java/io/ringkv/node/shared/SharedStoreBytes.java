package io.ringkv.node.shared;

import java.util.concurrent.atomic.AtomicLong;

/** The bytes that all shards of this process store, to which the node's size limit applies. */
public final class SharedStoreBytes {
    private final AtomicLong sum = new AtomicLong();
    private final AtomicLong peak = new AtomicLong();

    public void add(long change) {
        long now = sum.addAndGet(change);
        if (now > peak.get()) {
            peak.accumulateAndGet(now, Math::max);
        }
    }

    public long sum() {
        return sum.get();
    }

    public long peak() {
        return peak.get();
    }
}
