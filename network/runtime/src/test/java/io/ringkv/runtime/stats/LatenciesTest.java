package io.ringkv.runtime.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;

class LatenciesTest {
    private static final long SECOND = 1_000_000_000L;

    private final Latencies latencies = new Latencies();

    private void add(double atSeconds, int count, long micros) {
        for (int i = 0; i < count; i++) {
            latencies.add((long) (atSeconds * SECOND), micros * 1_000, 1);
        }
    }

    private Reply at(double seconds) {
        return latencies.reply((long) (seconds * SECOND));
    }

    @Test
    void percentiles_reflect_the_recorded_latencies() {
        add(1, 98, 200);
        add(2, 2, 50_000);
        Reply reply = at(3);
        assertThat(reply.longField("requests", -1)).isEqualTo(100);
        assertThat(reply.longField("p50-us", -1)).isBetween(195L, 205L);
        assertThat(reply.longField("p99-us", -1)).isBetween(49_000L, 51_000L);
        assertThat(reply.longField("max-us", -1)).isBetween(49_000L, 51_000L);
    }

    @Test
    void old_requests_stay_in_the_total_but_leave_the_window() {
        add(1, 10, 50_000);
        add(15, 10, 100);
        assertThat(at(16).longField("window", -1)).isEqualTo(20);
        assertThat(at(27).longField("window", -1)).isEqualTo(10);
        assertThat(at(27).longField("max-us", -1)).isLessThan(200);
        assertThat(at(60).longField("window", -1)).isZero();
        assertThat(at(60).longField("requests", -1)).isEqualTo(20);
    }
}
