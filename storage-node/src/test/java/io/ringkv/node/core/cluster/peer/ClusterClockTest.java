package io.ringkv.node.core.cluster.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The correct time is noon; the monotonic clock started an hour before. */
class ClusterClockTest {
    private static final long HOUR = 3_600_000;
    private static final long NOON = 1_700_000_000_000L;
    private static final long NOW = 3_600_000_000_000L;

    private long localMs = NOON;
    private final ClusterClock clock = new ClusterClock(() -> localMs);

    private void peerClocks(long second, long third) {
        clock.onNodeClock(NOW, "n2", second);
        clock.onNodeClock(NOW, "n3", third);
    }

    @Test
    void without_other_clocks_a_node_uses_its_own_and_raises_no_session_floor() {
        assertThat(clock.millis(NOW)).isEqualTo(NOON);
        assertThat(clock.millisForSessionFloor(NOW)).isZero();
    }

    @Test
    void of_two_clocks_the_earlier_one_counts() {
        clock.onCoordinatorClock(NOW, NOON - HOUR);
        assertThat(clock.millis(NOW)).isEqualTo(NOON - HOUR);
        clock.onCoordinatorClock(NOW, NOON + HOUR);
        assertThat(clock.millis(NOW)).isEqualTo(NOON);
        assertThat(clock.millisForSessionFloor(NOW)).isEqualTo(NOON);
    }

    @Test
    void one_node_of_three_whose_clock_is_wrong_changes_nothing() {
        clock.onCoordinatorClock(NOW, NOON);
        for (long wrong : new long[] {NOON + 25 * HOUR, NOON - 48 * HOUR}) {
            peerClocks(NOON, wrong);
            assertThat(clock.millis(NOW)).isEqualTo(NOON);
            assertThat(clock.millisForSessionFloor(NOW)).isEqualTo(NOON);
            peerClocks(NOON, NOON);
            localMs = wrong;
            assertThat(clock.millis(NOW)).isEqualTo(NOON);
            assertThat(clock.isFarAhead(NOW, NOON)).isFalse();
            localMs = NOON;
        }
    }

    @Test
    void a_coordinator_whose_clock_is_wrong_changes_no_session_and_raises_no_floor() {
        peerClocks(NOON, NOON);
        clock.onCoordinatorClock(NOW, NOON + 48 * HOUR);
        assertThat(clock.millis(NOW)).isEqualTo(NOON);
        assertThat(clock.millisForSessionFloor(NOW)).isEqualTo(NOON);
        clock.onCoordinatorClock(NOW, NOON - 48 * HOUR);
        assertThat(clock.millis(NOW)).isEqualTo(NOON);
        assertThat(clock.millisForSessionFloor(NOW)).isEqualTo(NOON - 48 * HOUR);
    }

    @Test
    void a_coordinator_and_a_node_in_one_process_are_wrong_together_and_change_nothing() {
        clock.onCoordinatorClock(NOW, NOON + 48 * HOUR);
        localMs = NOON + 48 * HOUR;
        peerClocks(NOON, NOON);
        assertThat(clock.millis(NOW)).isEqualTo(NOON);
        assertThat(clock.millisForSessionFloor(NOW)).isEqualTo(NOON);
    }

    @Test
    void the_time_is_the_lower_median_of_any_number_of_clocks() {
        SplittableRandom random = new SplittableRandom(1);
        List<Long> others = new ArrayList<>(List.of(NOON));
        clock.onNodeClock(NOW, "first", NOON);
        while (others.size() < 8) {
            long reported = NOON + random.nextLong(-HOUR, HOUR);
            clock.onNodeClock(NOW, "n" + others.size(), reported);
            others.add(reported);
            for (localMs = NOON - HOUR; localMs <= NOON + HOUR; localMs += HOUR / 50) {
                List<Long> all = Stream.concat(others.stream(), Stream.of(localMs))
                        .sorted()
                        .toList();
                assertThat(clock.millis(NOW)).isEqualTo(all.get((all.size() - 1) / 2));
            }
        }
    }

    @Test
    void remote_clocks_advance_between_reports() {
        peerClocks(NOON, NOON);
        localMs = NOON + HOUR;
        assertThat(clock.millis(NOW + HOUR * 1_000_000)).isEqualTo(NOON + HOUR);
    }

    @Test
    void the_clock_of_a_former_member_does_not_count() {
        peerClocks(NOON - HOUR, NOON - HOUR);
        assertThat(clock.millis(NOW)).isEqualTo(NOON - HOUR);
        clock.retainMembers(node -> node.equals("n3"));
        assertThat(clock.millis(NOW)).isEqualTo(NOON);
    }
}
