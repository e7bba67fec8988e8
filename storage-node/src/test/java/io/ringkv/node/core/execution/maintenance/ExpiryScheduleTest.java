package io.ringkv.node.core.execution.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.storage.rows.Key;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

class ExpiryScheduleTest {
    private static final int SLOT = 7;
    private static final int OTHER_SLOT = 16_390;
    private static final long HOUR_MS = 3_600_000;

    private final MemoryAccount account = new MemoryBudget(1 << 30).openAccount();
    private final ExpirySchedule schedule = new ExpirySchedule(1_000, account);

    ExpiryScheduleTest() {
        schedule.raiseHorizon(SLOT, HOUR_MS);
        schedule.raiseHorizon(OTHER_SLOT, HOUR_MS);
    }

    private void add(int slot, String key, long expiryMs) {
        schedule.add(slot, key.getBytes(UTF_8), expiryMs);
    }

    private List<String> pollAll(long untilMs) {
        List<String> entries = new ArrayList<>();
        for (Key next = schedule.poll(untilMs); next != null; next = schedule.poll(untilMs)) {
            entries.add(next.slot() + " " + new String(next.bytes(), UTF_8));
        }
        return entries;
    }

    @Test
    void a_key_is_due_once_its_period_has_ended() {
        String longKey = "k".repeat(8_192);
        add(SLOT, "first", 1_000);
        add(OTHER_SLOT, "", 1_500);
        add(SLOT, longKey, 1_999);
        add(SLOT, "later", 2_000);
        add(SLOT, "beyond the horizon", HOUR_MS);
        add(SLOT + 1, "in a slot that has not been scanned", 1_000);

        assertThat(pollAll(1_999)).isEmpty();
        assertThat(schedule.peek(1_999, 1)).isEmpty();
        assertThat(schedule.peek(2_000, 1)).containsExactly(new Key(SLOT, longKey.getBytes(UTF_8)));
        assertThat(pollAll(2_000)).containsExactlyInAnyOrder("7 first", "16390 ", "7 " + longKey);
        assertThat(pollAll(Long.MAX_VALUE)).containsExactly("7 later");
        assertThat(account.used(Purpose.EXPIRIES)).isZero();
    }

    @Test
    void a_full_schedule_keeps_every_key_before_the_horizon() {
        long[] expiries = new SplittableRandom(1).longs(100_000, 0, HOUR_MS).toArray();
        for (int i = 0; i < expiries.length; i++) {
            add(SLOT, "key:" + i, expiries[i]);
        }
        long horizonMs = schedule.horizonMs(SLOT);

        assertThat(horizonMs).isBetween(HOUR_MS / 50, HOUR_MS / 2);
        assertThat(schedule.horizonMs(OTHER_SLOT)).isEqualTo(horizonMs);
        assertThat(pollAll(Long.MAX_VALUE).stream().sorted())
                .isEqualTo(IntStream.range(0, expiries.length)
                        .filter(i -> expiries[i] < horizonMs)
                        .mapToObj(i -> "7 key:" + i)
                        .sorted()
                        .toList());
    }

    @Test
    void it_has_space_for_one_expiry_of_every_key() {
        int keys = 100_000;
        for (int i = 1; i <= keys; i++) {
            add(SLOT, "session:123456789012345678901234567890:" + i, 60_000 + i);
            if (i % 1_000 == 0) {
                schedule.resize(i);
            }
        }

        add(SLOT, "a", 30_000);
        schedule.resize(keys + 1);

        assertThat(schedule.horizonMs(SLOT)).isEqualTo(HOUR_MS);
        assertThat(pollAll(Long.MAX_VALUE)).hasSize(keys + 1);
    }

    @Test
    void it_does_not_grow_while_one_key_gets_new_expiries() {
        schedule.resize(1);
        for (int i = 0; i < 1_000_000; i++) {
            add(SLOT, "session", 60_000 + i / 10);
            if (i % 1_000 == 0) {
                schedule.resize(1);
            }
        }

        assertThat(account.used(Purpose.EXPIRIES)).isLessThan(300 << 10);
    }

    @Test
    void it_gives_way_to_the_queue_and_recovers() {
        add(SLOT, "key", 5_000);
        Reservation queue = account.reservation(Purpose.EXPIRIES);
        queue.add(account.fairShare(Purpose.EXPIRIES));

        schedule.shrink();

        assertThat(pollAll(Long.MAX_VALUE)).isEmpty();
        schedule.raiseHorizon(SLOT, HOUR_MS);
        assertThat(schedule.horizonMs(SLOT)).isEqualTo(5_000);

        queue.releaseAll();
        schedule.resize(1);
        schedule.raiseHorizon(SLOT, HOUR_MS);
        assertThat(schedule.horizonMs(SLOT)).isEqualTo(HOUR_MS);
    }
}
