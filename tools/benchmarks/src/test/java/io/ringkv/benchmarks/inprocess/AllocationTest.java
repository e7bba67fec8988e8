package io.ringkv.benchmarks.inprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * Bounds the bytes that the three cores together allocate per request. Unlike timing, that is nearly the same on every
 * machine. The bounds have some headroom, because JIT compilers differ.
 */
@Tag("slow")
class AllocationTest {
    private static final int WARM_UP_TURNS = 500;
    private static final int TURNS = 100;

    private static long bytesPerRequest(Runnable turn) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int i = 0; i < WARM_UP_TURNS; i++) {
            turn.run();
        }
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < TURNS; i++) {
            turn.run();
        }
        return (threads.getCurrentThreadAllocatedBytes() - before) / TURNS / CoreBenchmark.BATCH;
    }

    @Test
    void allocations_per_request_stay_within_budget() throws IOException {
        CoreBenchmark benchmark = new CoreBenchmark();
        benchmark.fill();
        try {
            assertThat(bytesPerRequest(benchmark::get)).isLessThan(1_600);
            assertThat(bytesPerRequest(benchmark::put)).isLessThan(4_900);
        } finally {
            benchmark.tearDown();
        }
    }
}
