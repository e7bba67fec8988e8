package io.ringkv.node.core.storage.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;
import java.util.stream.LongStream;

class MoveThrottleTest {
    private static final long SECOND = 1_000_000_000L;

    private final MoveThrottle moveThrottle = new MoveThrottle(new SplittableRandom(1));

    private void configure(String moves, long throttle) {
        moveThrottle.onHeartbeatReply(Reply.ok().with("moves", moves).with("throttle", throttle));
    }

    /** Returns the bytes sent in this many seconds, in chunks of this size. */
    private long sentIn(int seconds, int chunkBytes) {
        long sent = 0;
        for (int i = 0; i < seconds * 100; i++) {
            while (moveThrottle.allows(i * SECOND / 100) && sent < 1_000_000) {
                moveThrottle.sent(chunkBytes, true);
                sent += chunkBytes;
            }
        }
        return sent;
    }

    @Test
    void without_a_throttle_everything_is_sent_at_once() {
        assertThat(moveThrottle.allows(0)).isTrue();
        configure("running", 0);
        assertThat(sentIn(1, 1_000)).isEqualTo(1_000_000);
    }

    @Test
    void the_configured_bytes_per_second_are_sent() {
        configure("running", 10_000);
        assertThat(sentIn(20, 700)).isBetween(190_000L, 210_000L);
    }

    @Test
    void a_chunk_larger_than_the_budget_of_a_second_is_paid_for_afterwards() {
        configure("running", 1_000);
        assertThat(sentIn(60, 10_000)).isBetween(50_000L, 70_000L);
    }

    @Test
    void debt_from_another_rate_is_not_carried_over() {
        configure("running", 0);
        sentIn(1, 1_000_000);
        configure("running", 1_000);
        assertThat(sentIn(10, 100)).isBetween(9_000L, 11_000L);
        moveThrottle.sent(1_000_000, true);
        configure("running", 10_000);
        assertThat(moveThrottle.allows(60 * SECOND)).isTrue();
    }

    private void serve(int opsPerSecond) {
        serve(opsPerSecond, SECOND / 25);
    }

    /** Serves client requests at this rate for ten seconds. */
    private void serve(int opsPerSecond, long tick) {
        for (long now = 0; now < 10 * SECOND; now += tick) {
            moveThrottle.tick(now, now * opsPerSecond / SECOND);
        }
    }

    @Test
    void while_clients_are_served_a_hundred_small_slots_move_per_second() {
        configure("running", 0);
        serve(1_000);
        assertThat(moveThrottle.batchSize(1_000))
                .as("one batch covers three seconds")
                .isEqualTo(384);
        assertThat(sentIn(10, 100) / 100).isBetween(1_000L, 1_700L);
    }

    @Test
    void when_ticks_are_late_only_a_few_slots_move() {
        configure("running", 0);
        serve(1_000, SECOND / 10);
        assertThat(moveThrottle.batchSize(1_000)).isEqualTo(48);
        assertThat(sentIn(10, 100) / 100).isBetween(140L, 190L);
    }

    @Test
    void a_late_tick_halves_the_rate() {
        configure("running", 0);
        serve(1_000);
        moveThrottle.tick(11 * SECOND, 11_000);
        assertThat(moveThrottle.batchSize(1_000)).isEqualTo(192);
    }

    @Test
    void pauses_are_jittered_so_that_nodes_do_not_switch_slots_together() {
        configure("running", 0);
        serve(1_000);
        assertThat(LongStream.range(0, 100).map(i -> moveThrottle.pauseNanos(1)).distinct())
                .hasSizeGreaterThan(90)
                .allMatch(pause -> pause >= 3 * SECOND / 2 && pause < 9 * SECOND / 2);
    }

    @Test
    void a_throttle_below_the_adaptive_rate_still_applies() {
        configure("running", 10_000_000);
        serve(1_000);
        assertThat(sentIn(1, 100) / 100).isBetween(60L, 100L);
    }

    @Test
    void a_low_request_rate_does_not_throttle_moves() {
        configure("running", 0);
        serve(50);
        assertThat(moveThrottle.batchSize(1_000)).isEqualTo(1_000);
        assertThat(moveThrottle.pauseNanos(1)).isEqualTo(1);
        assertThat(sentIn(1, 1_000)).isEqualTo(1_000_000);
    }

    @Test
    void nothing_is_sent_while_moves_are_paused() {
        configure("paused", 0);
        assertThat(moveThrottle.allows(5 * SECOND)).isFalse();
        configure("running", 0);
        assertThat(moveThrottle.allows(5 * SECOND)).isTrue();
    }
}
