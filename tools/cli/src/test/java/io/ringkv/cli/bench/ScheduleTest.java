package io.ringkv.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long START = 7_000;

    @Test
    void in_a_closed_loop_a_request_is_always_due() {
        Schedule schedule = Schedule.closedLoop(START);
        assertThat(schedule.due(START)).isEqualTo(Schedule.UNLIMITED);
        assertThat(schedule.take(START)).isEqualTo(START);
        assertThat(schedule.next()).isEqualTo(START);
        assertThat(schedule.due(START)).isEqualTo(Schedule.UNLIMITED);
    }

    @Test
    void in_an_open_loop_requests_are_due_at_even_intervals() {
        Schedule schedule = Schedule.openLoop(1_000, 1, 0, START);
        assertThat(schedule.due(START - 1)).isZero();
        assertThat(schedule.due(START)).isEqualTo(1);
        assertThat(schedule.take(START)).isEqualTo(START);
        assertThat(schedule.due(START + MILLISECOND - 1)).isZero();
        assertThat(schedule.next()).isEqualTo(START + MILLISECOND);
        assertThat(schedule.due(START + MILLISECOND)).isEqualTo(1);
    }

    @Test
    void the_latency_of_a_late_request_counts_from_when_it_was_due() {
        Schedule schedule = Schedule.openLoop(1_000, 1, 0, START);
        long late = START + 10 * MILLISECOND;
        assertThat(schedule.due(late)).isEqualTo(11);
        for (int i = 0; i < 11; i++) {
            assertThat(schedule.take(late)).isEqualTo(START + i * MILLISECOND);
        }
        assertThat(schedule.due(late)).isZero();
    }

    @Test
    void several_connections_share_the_rate_evenly() {
        for (int i = 0; i < 4; i++) {
            Schedule schedule = Schedule.openLoop(1_000, 4, i, START);
            assertThat(schedule.take(START)).isEqualTo(START + i * MILLISECOND);
            assertThat(schedule.next()).isEqualTo(START + (i + 4) * MILLISECOND);
        }
    }

    /** At 3 ops/s, requests are 333,333,333.3 ns apart. */
    @Test
    void rounding_errors_do_not_accumulate() {
        Schedule schedule = Schedule.openLoop(3, 1, 0, 0);
        for (int i = 0; i < 3_000; i++) {
            long due = schedule.next();
            assertThat(schedule.due(due - 1)).isZero();
            assertThat(schedule.due(due)).isEqualTo(1);
            schedule.take(due);
        }
        assertThat(schedule.next()).isEqualTo(1_000_000_000_000L);
    }
}
