package io.ringkv.node.warmup;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.stats.LoopStats;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Tells whether the event loops of a node have work, whether it comes from clients or from other nodes. Their CPU time alone
 * does not show that on a busy machine, where they get little of it.
 */
public final class LoopLoad {
    /** An idle loop takes a few percent of a core before its code is compiled. */
    private static final double BUSY_SHARE = 0.15;

    private static final List<String> WORK_COUNTERS =
            List.of("reads", "writes", "forwarded", "transactions", "records-applied");

    /** A node that has had this much work is in use, even if it often waits for other nodes. */
    private static final long WORK_IN_USE = 500;

    /** @param work the sum of the {@link #WORK_COUNTERS} */
    record Sample(long atNanos, int loops, long cpuNanos, long work) {
        static Sample of(LoopStats loops, Reply stats) {
            long work = stats.items().stream()
                    .filter(item -> WORK_COUNTERS.contains(item.word(0)))
                    .mapToLong(item -> Long.parseLong(item.word(1)))
                    .sum();
            return new Sample(System.nanoTime(), loops.loops(), loops.cpuNanos(), work);
        }
    }

    private final Supplier<CompletableFuture<Sample>> sampler;
    private Optional<Sample> last = Optional.empty();

    public LoopLoad(ServerLoop loop) {
        this(() -> loop.stats().thenCombine(loop.submit(Request.of(Verb.STATS)), Sample::of));
    }

    LoopLoad(Supplier<CompletableFuture<Sample>> sampler) {
        this.sampler = sampler;
    }

    /** Looks at the time since the previous call. A node that does not reply in time is busy. */
    public boolean wasBusy() {
        Optional<Sample> before = last;
        last = sampler.get()
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS)
                .join();
        return before.isEmpty() || last.isEmpty() || isBusy(before.get(), last.get());
    }

    private static boolean isBusy(Sample from, Sample to) {
        return to.work > Math.min(from.work, WORK_IN_USE)
                || to.cpuNanos - from.cpuNanos
                        > BUSY_SHARE * to.loops * (to.atNanos - from.atNanos);
    }
}
