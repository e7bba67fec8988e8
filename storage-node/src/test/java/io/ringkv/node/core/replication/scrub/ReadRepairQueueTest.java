package io.ringkv.node.core.replication.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/**
 * However many reads request a repair, the queued and in-flight slots are bounded, and each slot is checked at most
 * once a second.
 */
class ReadRepairQueueTest {
    private static final long SECOND = 1_000_000_000L;

    private final ReadRepairQueue queue = new ReadRepairQueue();

    private List<Integer> takeAll(long now) {
        List<Integer> taken = new ArrayList<>();
        for (Integer slot = queue.take(now); slot != null; slot = queue.take(now)) {
            taken.add(slot);
        }
        return taken;
    }

    private void enqueue(int... slots) {
        for (int slot : slots) {
            queue.request(slot);
        }
    }

    @Test
    void slots_are_taken_in_request_order_without_duplicates() {
        enqueue(7, 3, 7, 5, 3);
        assertThat(takeAll(0)).containsExactly(7, 3, 5);
        assertThat(takeAll(0)).isEmpty();
    }

    @Test
    void the_queue_is_bounded() {
        for (int slot = 0; slot < 2 * ReadRepairQueue.SLOTS_MAX; slot++) {
            queue.request(slot);
        }
        assertThat(takeAll(0))
                .hasSize(ReadRepairQueue.SLOTS_MAX)
                .endsWith(ReadRepairQueue.SLOTS_MAX - 1);
    }

    @Test
    void the_number_of_slots_in_flight_is_bounded() {
        for (int slot = 0; slot < ReadRepairQueue.SLOTS_MAX; slot++) {
            queue.request(slot);
        }
        assertThat(takeAll(0)).hasSize(ReadRepairQueue.SLOTS_MAX);
        enqueue(5_000, 5_001);
        assertThat(takeAll(0)).isEmpty();
        queue.finished(0, 17);
        assertThat(takeAll(0)).containsExactly(5_000);
    }

    @Test
    void a_slot_in_flight_or_just_finished_waits_for_a_second() {
        enqueue(7);
        assertThat(takeAll(0)).containsExactly(7);
        enqueue(7);
        assertThat(takeAll(9 * SECOND)).as("the check is in progress").isEmpty();
        queue.finished(9 * SECOND, 7);
        enqueue(7);
        assertThat(takeAll(10 * SECOND - 1)).as("during the cooldown").isEmpty();
        assertThat(takeAll(10 * SECOND)).containsExactly(7);
    }

    @Test
    void a_slot_is_not_checked_again_without_a_new_request() {
        enqueue(7);
        assertThat(takeAll(0)).containsExactly(7);
        queue.finished(0, 7);
        assertThat(takeAll(5 * SECOND)).isEmpty();
        enqueue(7);
        assertThat(takeAll(5 * SECOND)).containsExactly(7);
    }
}
