package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class SlotTotalsTest {
    private final SlotTable slots = new SlotTable();
    private final List<Integer> visited = new ArrayList<>();
    private int replicaSlot = 2;
    private final SlotTotals totals =
            new SlotTotals(slots, slot -> visited.add(slot) && slot != replicaSlot);

    private void addKey(int slot, long expiryMs) {
        byte[] key = {1};
        slots.get(slot)
                .added(
                        new Key(slot, key),
                        Row.put(slot, key, new Version(1, 1), null, expiryMs, key));
    }

    @Test
    void a_query_visits_only_the_slots_that_have_changed() {
        addKey(1, Row.NEVER);
        assertThat(totals.ofDatabase(0).keys()).isEqualTo(1);
        visited.clear();
        addKey(9, Row.NEVER);
        addKey(9, 1_000);
        assertThat(totals.ofDatabase(0).keys()).isEqualTo(3);
        assertThat(totals.ofDatabase(0).expiryCandidates()).isEqualTo(2);
        assertThat(totals.stored().keys()).isEqualTo(3);
        assertThat(visited).containsExactly(9);
    }

    @Test
    void the_sums_follow_flushes_moves_and_failovers() {
        List.of(1, 2, 3, 4, Slots.ofDatabase(1)).forEach(slot -> addKey(slot, Row.NEVER));
        assertThat(totals.stored()).isEqualTo(new SlotTotals.Stored(5, 4, 0, 0, 0));
        slots.get(1).setFlushMark(new Version(1, 2), 1);
        slots.get(3).reset();
        replicaSlot = 4;
        List.of(2, 4).forEach(slot -> slots.get(slot).counts().leaveTotals());
        assertThat(totals.stored()).isEqualTo(new SlotTotals.Stored(3, 2, 1, 0, 0));
        assertThat(totals.ofDatabase(0).slotsWithKeys().stream()).containsExactly(2);
    }
}
