package io.ringkv.node.core.execution.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

class CollectorPaceTest {
    private final CollectorPace pace = new CollectorPace(Integer.MAX_VALUE);

    /** Returns in how many of a tick's 50 turns, of a millisecond each, the collector works. */
    private long turns() {
        return LongStream.range(0, 50)
                .filter(ms -> pace.tryStartTurn(ms * 1_000_000))
                .count();
    }

    @Test
    void each_tick_has_one_slice() {
        assertThat(turns()).isEqualTo(5);
        assertThat(pace.mayContinue()).isFalse();
        pace.tick(false);
        assertThat(turns()).isEqualTo(5);
    }

    @Test
    void a_lack_of_space_lifts_the_limit_for_one_tick() {
        pace.hurry();
        assertThat(turns()).isEqualTo(50);
        pace.tick(true);
        assertThat(turns()).isEqualTo(50);
        pace.tick(false);
        assertThat(turns()).isEqualTo(5);
    }

    @Test
    void a_slow_replica_stops_the_slice_but_not_the_next_one() {
        pace.await(() -> false);
        assertThat(turns()).isZero();
        pace.tick(false);
        assertThat(turns()).isEqualTo(5);
    }
}
