package io.ringkv.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class LoopLoadTest {
    @ParameterizedTest
    @CsvSource({"20, 10, 10, false", "500, 10, 10, true", "20, 10, 15, true", "20, 1000, 1000, true"
    })
    void a_node_is_busy_if_it_uses_the_cpu_or_serves_requests_without_getting_much_of_it(
            long cpuMillis, long requestsBefore, long requests, boolean isBusy) {
        Iterator<LoopLoad.Sample> samples = List.of(
                        new LoopLoad.Sample(0, 1, 0, requestsBefore),
                        new LoopLoad.Sample(
                                TimeUnit.SECONDS.toNanos(1),
                                1,
                                TimeUnit.MILLISECONDS.toNanos(cpuMillis),
                                requests))
                .iterator();
        LoopLoad load = new LoopLoad(() -> CompletableFuture.completedFuture(samples.next()));

        assertThat(load.wasBusy()).as("before there is anything to compare").isTrue();
        assertThat(load.wasBusy()).isEqualTo(isBusy);
    }
}
