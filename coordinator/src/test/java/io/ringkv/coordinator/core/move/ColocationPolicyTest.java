package io.ringkv.coordinator.core.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.Colocation.State;
import io.ringkv.model.cluster.ShardLoad;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColocationPolicyTest {
    private static final int DAY = 86_400;
    private static final ShardLoad TRANSACTIONS = new ShardLoad(500, 500, 100);
    private static final ShardLoad SATURATING = new ShardLoad(500, 50_000, 100);

    private Colocation current = Colocation.AUTO;
    private ColocationPolicy policy = new ColocationPolicy(current);
    private boolean isFullyReplicated = true;
    private boolean isCheap = true;
    private boolean isStrict = true;
    private boolean isSmall;

    private void restart(Colocation colocation) {
        current = colocation;
        policy = new ColocationPolicy(colocation);
    }

    private State after(int seconds, ShardLoad load) {
        for (int i = 0; i < seconds; i++) {
            policy.sample(load);
            Colocation next = current.isColocated()
                    ? policy.decideWhileColocated(
                            isStrict, isFullyReplicated ? null : State.OUTGROWN, () -> isCheap)
                    : policy.decideWhileSpread(() -> isFullyReplicated && isCheap, () -> isSmall);
            if (!next.equals(current)) {
                restart(next);
            }
        }
        return current.state();
    }

    @ParameterizedTest
    @CsvSource({"10, 40, DOMINATED", "9, 0, UNDECIDED", "10, 41, UNDECIDED"})
    void it_colocates_after_ten_seconds_above_both_thresholds(
            int transactions, int others, State expected) {
        ShardLoad load = new ShardLoad(transactions, others, 0);
        assertThat(after(9, load)).isEqualTo(State.UNDECIDED);
        assertThat(after(1, load)).isEqualTo(expected);
    }

    @Test
    void a_small_database_is_colocated_after_three_seconds_but_only_the_first_time() {
        isSmall = true;
        assertThat(after(2, TRANSACTIONS)).isEqualTo(State.UNDECIDED);
        assertThat(after(1, TRANSACTIONS)).isEqualTo(State.DOMINATED);

        assertThat(after(600, ShardLoad.NONE)).isEqualTo(State.QUIET);
        assertThat(after(9, TRANSACTIONS)).isEqualTo(State.QUIET);
        assertThat(after(1, TRANSACTIONS)).isEqualTo(State.DOMINATED);
    }

    @Test
    void short_bursts_do_not_add_up_but_a_short_pause_does_not_restart_the_count() {
        for (int i = 0; i < 100; i++) {
            after(9, ShardLoad.NONE);
            assertThat(after(9, TRANSACTIONS)).isEqualTo(State.UNDECIDED);
        }
        after(1, ShardLoad.NONE);
        assertThat(after(2, TRANSACTIONS)).isEqualTo(State.DOMINATED);
    }

    @ParameterizedTest
    @CsvSource({"3, 50000, 84", "500, 9500, 100"})
    void a_load_between_the_thresholds_keeps_either_placement(
            int transactions, int others, int cpu) {
        ShardLoad load = new ShardLoad(transactions, others, cpu);
        assertThat(after(DAY, load)).isEqualTo(State.UNDECIDED);
        after(10, TRANSACTIONS);
        assertThat(after(DAY, load)).isEqualTo(State.DOMINATED);
    }

    @Test
    void it_spreads_after_ten_quiet_minutes_and_a_periodic_job_moves_it_only_once() {
        after(10, TRANSACTIONS);
        assertThat(after(599, ShardLoad.NONE)).isEqualTo(State.DOMINATED);
        assertThat(after(1, ShardLoad.NONE)).isEqualTo(State.QUIET);
        for (int i = 0; i < 100; i++) {
            after(60, TRANSACTIONS);
            assertThat(after(840, ShardLoad.NONE)).isEqualTo(State.DOMINATED);
        }
    }

    @Test
    void saturation_spreads_it_and_a_new_leader_does_not_shorten_the_backoff() {
        after(10, TRANSACTIONS);
        assertThat(after(29, SATURATING)).isEqualTo(State.DOMINATED);
        assertThat(after(1, SATURATING)).isEqualTo(State.SATURATED);
        after(100, TRANSACTIONS);
        restart(current);
        assertThat(after(599, TRANSACTIONS)).isEqualTo(State.SATURATED);
        assertThat(after(1, TRANSACTIONS)).isEqualTo(State.DOMINATED);
    }

    @Test
    void a_load_that_always_wants_the_other_placement_moves_it_ever_less_often() {
        for (int i = 0; i < DAY; i++) {
            after(1, current.isColocated() ? SATURATING : TRANSACTIONS);
        }
        assertThat(current.reversals()).isEqualTo(9);
    }

    @Test
    void only_saturation_or_growth_justifies_a_large_copy() {
        isCheap = false;
        assertThat(after(DAY, TRANSACTIONS)).isEqualTo(State.UNDECIDED);
        restart(current.withState(State.KEPT));
        assertThat(after(DAY, ShardLoad.NONE)).isEqualTo(State.KEPT);
        assertThat(after(30, SATURATING)).isEqualTo(State.SATURATED);
        restart(current.withState(State.KEPT));
        isFullyReplicated = false;
        assertThat(after(1, TRANSACTIONS)).isEqualTo(State.OUTGROWN);
    }

    @Test
    void the_choice_of_an_operator_stands() {
        restart(Colocation.OFF);
        assertThat(after(DAY, TRANSACTIONS)).isEqualTo(State.OFF);
        restart(Colocation.ON);
        isFullyReplicated = false;
        assertThat(after(DAY, SATURATING)).isEqualTo(State.ON);
    }

    @Test
    void a_cluster_that_started_colocated_returns_once_it_fits_again() {
        restart(Colocation.PREFERRED.withState(State.DISPLACED));

        assertThat(after(599, ShardLoad.NONE)).isEqualTo(State.DISPLACED);
        assertThat(after(1, ShardLoad.NONE)).isEqualTo(State.STRICT);
        assertThat(after(DAY, SATURATING)).isEqualTo(State.STRICT);
    }

    @Test
    void no_load_spreads_a_cluster_that_started_colocated_until_it_is_relaxed() {
        restart(Colocation.PREFERRED);
        assertThat(after(1, ShardLoad.NONE)).isEqualTo(State.STRICT);
        assertThat(after(1_000, new ShardLoad(0, 100_000, 100))).isEqualTo(State.STRICT);
        assertThat(current.reversals()).isZero();
        isStrict = false;
        assertThat(after(1, ShardLoad.NONE)).isEqualTo(State.RELAXED);
    }
}
