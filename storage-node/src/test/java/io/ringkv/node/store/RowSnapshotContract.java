package io.ringkv.node.store;

import static io.ringkv.node.store.Rows.bytes;
import static io.ringkv.node.store.Rows.put;
import static io.ringkv.node.store.Rows.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The contract for snapshots of a store that is written to concurrently. */
public abstract class RowSnapshotContract extends ScanContract {
    private static final int ROUNDS = 1_500;
    private static final int OTHER_SLOT = 9;
    private static final int[] WRITTEN_SLOTS = {0, 7, OTHER_SLOT, Slots.ofDatabase(1)};
    private static final int[] KEYS = {40, 400, 40, 4_000};
    private static final SlotSet SNAPSHOT_SLOTS = SlotSet.parse("0-8," + Slots.ofDatabase(1));

    private final SplittableRandom random = new SplittableRandom(20_261_223);
    /** The expected rows of the snapshot's slots. */
    private final TreeMap<String, String> model = new TreeMap<>();

    /** A snapshot with the rows that it still has to return. */
    private record SnapshotReader(
            RowSnapshot rows, Map<String, String> all, Map<String, String> remaining) {}

    private String randomKey(int slotIndex) {
        return Integer.toString(KEYS[slotIndex] * 31 + random.nextInt(KEYS[slotIndex]), 7);
    }

    /** Looks up a key of the current slot, which the cursor may have passed or not. */
    private void findAny(SnapshotReader reader) {
        int slot = reader.rows.slot();
        String key = randomKey(Arrays.binarySearch(WRITTEN_SLOTS, slot));
        byte[] found = reader.rows.find(slot, bytes(key));
        assertThat(found == null ? null : text(found)).isEqualTo(reader.all.get(slot + "/" + key));
    }

    private void change(StoreBatch batch) {
        int i = random.nextInt(WRITTEN_SLOTS.length);
        String key = randomKey(i);
        if (random.nextInt(4) == 0) {
            remove(batch, WRITTEN_SLOTS[i], key);
            return;
        }
        String row = "x".repeat(random.nextInt(100)) + random.nextInt();
        batch.put(RowSpace.DATA, WRITTEN_SLOTS[i], bytes(key), bytes(row));
        batch.put(RowSpace.REQUEST, WRITTEN_SLOTS[i], bytes(key), bytes("another space"));
        if (SNAPSHOT_SLOTS.contains(WRITTEN_SLOTS[i])) {
            model.put(WRITTEN_SLOTS[i] + "/" + key, row);
        }
    }

    private void remove(StoreBatch batch, int slot, String key) {
        batch.delete(RowSpace.DATA, slot, bytes(key));
        model.remove(slot + "/" + key);
    }

    private void clearSlot(int slot) {
        try (StoreBatch batch = store.newBatch();
                RowCursor rows = store.scan(RowSpace.DATA, slot, null)) {
            while (rows.next()) {
                remove(batch, slot, text(rows.key()));
            }
            store.write(batch);
        }
    }

    /** Reads more rows. Returns whether the snapshot is exhausted. */
    private boolean readUntilEnd(SnapshotReader reader, int rowsMax) {
        if (reader.remaining.size() < reader.all.size()) {
            findAny(reader);
        }
        for (int i = 0; i < rowsMax; i++) {
            if (!reader.rows.next()) {
                assertThat(reader.remaining)
                        .as("rows that the snapshot did not return")
                        .isEmpty();
                reader.rows.close();
                return true;
            }
            findAny(reader);
            String key = reader.rows.slot() + "/" + text(reader.rows.key());
            assertThat(text(reader.rows.row())).as(key).isEqualTo(reader.remaining.remove(key));
        }
        return false;
    }

    @Test
    void a_snapshot_is_not_affected_by_later_writes() {
        List<SnapshotReader> open = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            try (StoreBatch batch = store.newBatch()) {
                for (int i = random.nextInt(40); i >= 0; i--) {
                    change(batch);
                }
                store.write(batch);
            }
            if (random.nextInt(60) == 0) {
                clearSlot(WRITTEN_SLOTS[random.nextInt(WRITTEN_SLOTS.length)]);
            }
            if (random.nextInt(30) == 0) {
                open.add(new SnapshotReader(
                        store.snapshot(SNAPSHOT_SLOTS),
                        new TreeMap<>(model),
                        new TreeMap<>(model)));
            }
            open.removeIf(
                    reader -> random.nextInt(4) == 0 && readUntilEnd(reader, random.nextInt(400)));
        }
        assertThat(model).hasSizeGreaterThan(1_000);
        open.forEach(
                reader -> assertThat(readUntilEnd(reader, Integer.MAX_VALUE)).isTrue());
    }

    @Test
    void a_snapshot_skips_slots_and_finds_the_rows_of_later_ones() {
        for (int slot : WRITTEN_SLOTS) {
            put(store, slot, "a", "old");
            put(store, slot, "b", "old");
        }
        int last = Slots.ofDatabase(1);
        try (RowSnapshot rows = store.snapshot(SNAPSHOT_SLOTS)) {
            Arrays.stream(WRITTEN_SLOTS).forEach(slot -> put(store, slot, "a", "new"));
            assertThat(rows.find(last, bytes("a"))).isEqualTo(bytes("old"));
            assertThat(rows.next()).isTrue();

            rows.skipTo(8);

            for (int i = 0; i < 2; i++) {
                assertThat(rows.next()).isTrue();
                assertThat(rows.slot()).isEqualTo(last);
                assertThat(rows.row()).isEqualTo(bytes("old"));
            }
            assertThat(rows.next()).isFalse();
        }
    }

    @Test
    void a_snapshot_of_no_slots_or_of_empty_slots_is_empty() {
        put(store, OTHER_SLOT, "a", "1");
        for (SlotSet slots : List.of(SNAPSHOT_SLOTS, SlotSet.NONE)) {
            try (RowSnapshot rows = store.snapshot(slots)) {
                put(store, 7, "later", "1");
                assertThat(rows.next()).isFalse();
                assertThat(rows.next())
                        .as("an exhausted snapshot stays exhausted")
                        .isFalse();
                assertThatThrownBy(rows::key).isInstanceOf(IllegalStateException.class);
            }
        }
    }
}
