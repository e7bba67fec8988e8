package io.ringkv.node.core.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.actor.Actor;

import org.junit.jupiter.api.Test;

class TransferRateEstimatorTest {
    private static final long MS = 1_000_000L;

    private final TransferRateEstimator estimator = new TransferRateEstimator();
    private long now;

    /** Ticks for ten seconds, with every tenth tick delayed by this much. */
    private void tickWithDelay(long nanos, boolean movesActive) {
        for (int i = 1; i <= 250; i++) {
            now += Actor.TICK_PERIOD_NANOS + (i % 10 == 0 ? nanos : 0);
            estimator.tick(now);
            if (movesActive) {
                estimator.recordTransfer();
            }
        }
    }

    @Test
    void the_rate_grows_to_its_maximum_while_ticks_are_on_time() {
        tickWithDelay(MS, true);
        assertThat(estimator.bytesPerSecond())
                .isEqualTo(TransferRateEstimator.BYTES_PER_SECOND_MAX);
    }

    @Test
    void ticks_delayed_by_moves_reduce_the_rate_to_its_minimum() {
        tickWithDelay(MS, false);
        tickWithDelay(8 * MS, true);
        assertThat(estimator.bytesPerSecond())
                .isEqualTo(TransferRateEstimator.BYTES_PER_SECOND_MIN);
    }

    @Test
    void a_delay_without_moves_is_the_baseline_and_does_not_throttle_them() {
        tickWithDelay(12 * MS, false);
        tickWithDelay(13 * MS, true);
        assertThat(estimator.bytesPerSecond())
                .isEqualTo(TransferRateEstimator.BYTES_PER_SECOND_MAX);
        tickWithDelay(16 * MS, true);
        assertThat(estimator.bytesPerSecond())
                .isEqualTo(TransferRateEstimator.BYTES_PER_SECOND_MIN);
    }

    @Test
    void a_delay_that_clients_would_notice_is_never_the_baseline() {
        tickWithDelay(60 * MS, false);
        tickWithDelay(40 * MS, true);
        assertThat(estimator.bytesPerSecond())
                .isEqualTo(TransferRateEstimator.BYTES_PER_SECOND_MIN);
    }
}
