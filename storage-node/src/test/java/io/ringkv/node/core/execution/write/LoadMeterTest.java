package io.ringkv.node.core.execution.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoadMeterTest {
    private static final int NONE_OPEN = -1;

    private final LoadMeter load = new LoadMeter(() -> 0);

    private long transactionsOf(Runnable requests) {
        load.tick(0);
        requests.run();
        load.tick(1_000_000_000L);
        return load.lastSecond().transactions();
    }

    @Test
    void each_change_of_slot_in_a_pipeline_counts_even_if_every_request_is_executed_at_once() {
        assertThat(transactionsOf(() -> {
                    for (int slot : new int[] {1, 2, 2, 3}) {
                        load.countOrdered(7, slot, NONE_OPEN);
                    }
                }))
                .isEqualTo(2);
    }

    @Test
    void a_request_counts_if_one_of_an_earlier_turn_is_still_open() {
        assertThat(transactionsOf(() -> load.countOrdered(7, 2, 1))).isEqualTo(1);
    }

    @Test
    void clients_that_wait_for_each_reply_do_not_count() {
        assertThat(transactionsOf(() -> {
                    load.countOrdered(7, 1, NONE_OPEN);
                    load.countOrdered(8, 2, NONE_OPEN);
                    load.endTurn();
                    load.countOrdered(8, 3, NONE_OPEN);
                }))
                .isZero();
    }
}
