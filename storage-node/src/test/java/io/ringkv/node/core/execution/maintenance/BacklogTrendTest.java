package io.ringkv.node.core.execution.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.function.LongUnaryOperator;

class BacklogTrendTest {
    private final BacklogTrend trend = new BacklogTrend();
    private long second;

    private long growingAfterFiveMinutes(LongUnaryOperator backlogAtSecond) {
        for (long end = second + 300; second < end; second++) {
            trend.tick(second * 1_000_000_000L, () -> backlogAtSecond.applyAsLong(second));
        }
        return trend.growingSeconds();
    }

    @Test
    void bursts_are_no_growth() {
        assertThat(growingAfterFiveMinutes(at -> at % 10 * at)).isZero();
    }

    @Test
    void a_large_backlog_that_shrinks_is_no_growth() {
        assertThat(growingAfterFiveMinutes(at -> 1_000_000 - at)).isZero();
    }

    @Test
    void growth_is_reported_despite_bursts_and_until_it_ends() {
        assertThat(growingAfterFiveMinutes(at -> 1 + at + at % 10 * 1_000)).isEqualTo(300);
        assertThat(growingAfterFiveMinutes(at -> 0)).isZero();
    }
}
