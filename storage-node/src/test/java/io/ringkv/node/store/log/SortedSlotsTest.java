package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.store.log.index.KeyChanges;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.RowLocation;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

class SortedSlotsTest {
    private final PageMemory memory = new PageMemory();
    private final SlotIndex index = new SlotIndex(memory, 1);
    private final SortedSlots orders = new SortedSlots(
            memory, index, database -> new OrderedKeys(memory), new KeyChanges(memory));

    private void fill(int slot, int keys) {
        KeyRef key = new KeyRef(1);
        for (int i = 0; i < keys; i++) {
            key.set(0, slot, ("k" + i).getBytes(StandardCharsets.US_ASCII));
            orders.changed(key, index.put(key, RowLocation.of(1, 64, 64)), true);
        }
    }

    @Test
    void only_some_medium_slots_keep_a_sorted_order_and_a_large_one_always_does() {
        orders.started();
        int last = SortedSlots.MEDIUM_ORDERS_MAX;
        for (int slot = 0; slot <= last; slot++) {
            fill(slot, SortedSlots.SORT_ON_DEMAND_KEYS_MAX + 1);
        }
        assertThat(orders.of(0, last - 1)).isNotNull();
        assertThat(orders.of(0, last)).isNull();

        fill(last, 20_000);
        assertThat(orders.of(0, last)).isNotNull();
    }
}
