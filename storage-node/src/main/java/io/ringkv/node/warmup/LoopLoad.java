package io.ringkv.node.warmup;

import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.stats.LoopStats;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Tells whether the event loops of a node have work, whether it comes from clients or from other nodes. */
public final class LoopLoad {
    /** An idle loop takes a few percent of a core before its code is compiled. */
    private static final double BUSY_SHARE = 0.15;

    private final ServerLoop loop;
    private long checkedAt = System.nanoTime();
    private long cpuNanos;

    public LoopLoad(ServerLoop loop) {
        this.loop = loop;
    }

    /** Looks at the time since the previous call. */
    public boolean wasBusy() {
        Optional<LoopStats> stats = loop.stats()
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS)
                .join();
        if (stats.isEmpty()) {
            return true;
        }
        long now = System.nanoTime();
        boolean isBusy = stats.get().cpuNanos() - cpuNanos
                > BUSY_SHARE * stats.get().loops() * (now - checkedAt);
        checkedAt = now;
        cpuNanos = stats.get().cpuNanos();
        return isBusy;
    }
}
