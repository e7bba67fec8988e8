package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

class KeyListsTest {
    private static final int SLOT = Slots.ofDatabase(1);

    private final MemoryStore store = new MemoryStore();
    private final SlotTable slots = SlotTable.load(store, StoreHealth.INTACT);
    private final Rows rows = new Rows(store, 0);
    private final MemoryAccount memory = new MemoryBudget(1 << 30).openAccount();
    private long epoch;
    private long sequence;
    private final KeyLists lists =
            new KeyLists(rows, new SlotTotals(slots, any -> true), () -> epoch, memory);

    private void write(String name, BiFunction<byte[], Version, Row> newRow) {
        Key key = new Key(SLOT, name.getBytes(StandardCharsets.UTF_8));
        Row old = rows.find(key);
        Row row = newRow.apply(key.bytes(), new Version(1, ++sequence));
        AppliedRecord.apply(
                rows,
                slots.get(SLOT),
                key,
                new ReplicatedRecord(
                        SLOT,
                        1,
                        old == null ? Version.NONE : old.version(),
                        old != null && old.holdsKey(),
                        key.bytes(),
                        row,
                        null,
                        ReplicatedRecord.UNKNOWN_LENGTH),
                true);
        lists.written(key, row);
    }

    private void put(String name) {
        write(name, (key, version) -> Row.put(SLOT, key, version, null, key));
    }

    private void delete(String name) {
        write(name, (key, version) -> Row.tombstone(SLOT, key, version, null));
    }

    private List<String> listed(char from, boolean backwards) {
        List<String> keys = new ArrayList<>();
        try (KeyCursor cursor = lists.open(1, new byte[] {(byte) from}, backwards)) {
            while (cursor.next()) {
                keys.add(new String(cursor.key(), StandardCharsets.UTF_8));
            }
        }
        return keys;
    }

    @BeforeEach
    void flushAndWrite() {
        List.of("b", "flushed").forEach(this::put);
        write("", (key, version) -> Row.flushMark(SLOT, key, version));
        List.of("a", "b", "c", "d").forEach(this::put);
        delete("d");
    }

    @Test
    void flushed_keys_are_not_visited() {
        lists.tick();
        assertThat(listed('b', false)).containsExactly("b", "c");
        assertThat(listed('c', true)).containsExactly("b", "a");
    }

    @Test
    void another_view_may_have_brought_other_keys() {
        epoch++;
        assertThat(listed('c', false)).containsExactly("c", "flushed");
    }

    @Test
    void too_many_new_keys_are_not_kept() {
        for (int i = 0; i < 1_000; i++) {
            put(i + "x".repeat(1_000));
        }
        assertThat(listed('c', false)).containsExactly("c", "flushed");
        assertThat(memory.used(Purpose.LOG_TAIL)).isZero();
    }

    @Test
    void the_list_is_dropped_with_the_last_flushed_key() {
        delete("flushed");
        lists.tick();
        assertThat(memory.used(Purpose.LOG_TAIL)).isZero();
    }
}
