package io.ringkv.client.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ScheduleTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long BEGAN = 7_000;

    @Test
    void in_a_closed_loop_a_request_is_due_whenever_somebody_asks() {
        Schedule schedule = Schedule.closedLoop(BEGAN);
        assertThat(schedule.due(BEGAN)).isEqualTo(Schedule.ENDLESS);
        assertThat(schedule.take(BEGAN)).isEqualTo(BEGAN);
        assertThat(schedule.next()).isEqualTo(BEGAN);
        assertThat(schedule.due(BEGAN)).isEqualTo(Schedule.ENDLESS);
    }

    @Test
    void in_an_open_loop_requests_are_due_at_even_distances() {
        Schedule schedule = Schedule.openLoop(1_000, 1, 0, BEGAN);
        assertThat(schedule.due(BEGAN - 1)).isZero();
        assertThat(schedule.due(BEGAN)).isEqualTo(1);
        assertThat(schedule.take(BEGAN)).isEqualTo(BEGAN);
        assertThat(schedule.due(BEGAN + MILLISECOND - 1)).isZero();
        assertThat(schedule.next()).isEqualTo(BEGAN + MILLISECOND);
        assertThat(schedule.due(BEGAN + MILLISECOND)).isEqualTo(1);
    }

    @Test
    void the_latency_of_a_late_request_counts_from_when_it_was_due() {
        Schedule schedule = Schedule.openLoop(1_000, 1, 0, BEGAN);
        long late = BEGAN + 10 * MILLISECOND;
        assertThat(schedule.due(late)).isEqualTo(11);
        for (int i = 0; i < 11; i++) {
            assertThat(schedule.take(late)).isEqualTo(BEGAN + i * MILLISECOND);
        }
        assertThat(schedule.due(late)).isZero();
    }

    @Test
    void several_connections_share_the_rate_evenly() {
        for (int i = 0; i < 4; i++) {
            Schedule schedule = Schedule.openLoop(1_000, 4, i, BEGAN);
            assertThat(schedule.take(BEGAN)).isEqualTo(BEGAN + i * MILLISECOND);
            assertThat(schedule.next()).isEqualTo(BEGAN + (i + 4) * MILLISECOND);
        }
    }

    /** At 3 ops/s, requests are 333,333,333.3 ns apart. */
    @Test
    void fractions_of_a_nanosecond_do_not_add_up() {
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
