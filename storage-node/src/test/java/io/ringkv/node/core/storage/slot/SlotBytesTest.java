package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The byte count of a slot, on a replica that never reads the rows that it replaces. */
class SlotBytesTest {
    private static final int SLOT = 9;
    private static final Key KEY = new Key(SLOT, new byte[] {'a', 'b'});
    private static final Key OTHER = new Key(SLOT, new byte[] {'c'});

    private final MemoryStore store = new MemoryStore();
    private final Rows rows = new Rows(store, 0);
    private final SlotTable table = new SlotTable();
    private final Slot slot = table.get(SLOT);

    @BeforeEach
    void in_sync() {
        slot.markSynced(5, 0);
        rows.putSlotMetadata(SLOT, slot.encodeMetadata());
    }

    private static Row put(Key key, long sequence, int valueBytes) {
        return Row.put(SLOT, key.bytes(), new Version(5, sequence), null, new byte[valueBytes]);
    }

    private void apply(Key key, Row row, Version previous, int replacedBytes) {
        AppliedRecord.apply(
                rows,
                slot,
                key,
                new ReplicatedRecord(
                        SLOT,
                        5,
                        previous,
                        !previous.isNone(),
                        key.bytes(),
                        row,
                        null,
                        replacedBytes),
                false);
    }

    private void put(Key key, long sequence, int valueBytes, Row replaced) {
        apply(key, put(key, sequence, valueBytes), replaced.version(), replaced.bytes().length);
    }

    private long stored() {
        long bytes = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, SLOT, null)) {
            while (cursor.next()) {
                bytes += cursor.key().length + cursor.row().length;
            }
        }
        return bytes;
    }

    @Test
    void the_sum_follows_each_record_and_is_the_same_after_a_restart() {
        Row first = put(KEY, 1, 10);
        apply(KEY, first, Version.NONE, ReplicatedRecord.UNKNOWN_LENGTH);
        apply(OTHER, put(OTHER, 2, 300), Version.NONE, ReplicatedRecord.UNKNOWN_LENGTH);
        put(KEY, 3, 1_000, first);
        assertThat(slot.bytes()).isEqualTo(stored()).isGreaterThan(1_300);
        Row tombstone = Row.tombstone(SLOT, KEY.bytes(), new Version(5, 4), null);
        apply(KEY, tombstone, new Version(5, 3), put(KEY, 3, 1_000).bytes().length);
        assertThat(slot.bytes()).isEqualTo(stored()).isBetween(301L, 400L);
        assertThat(table.bytes().sum()).isEqualTo(slot.bytes());
        assertThat(SlotTable.load(store, StoreHealth.INTACT).bytes().sum()).isEqualTo(slot.bytes());
    }

    @Test
    void a_purge_takes_tombstones_out_of_the_sum() {
        Row first = put(KEY, 1, 10);
        apply(KEY, first, Version.NONE, ReplicatedRecord.UNKNOWN_LENGTH);
        Row tombstone = Row.tombstone(SLOT, KEY.bytes(), new Version(5, 2), null);
        apply(KEY, tombstone, first.version(), first.bytes().length);
        WatermarkCleanup.raise(rows, slot, slot.watermarks().withPurged(new Version(5, 2)));
        assertThat(slot.bytes()).isZero();
    }

    @Test
    void a_slot_that_was_emptied_has_no_bytes() {
        apply(KEY, put(KEY, 1, 10), Version.NONE, ReplicatedRecord.UNKNOWN_LENGTH);
        slot.reset();
        assertThat(table.bytes().sum()).isZero();
    }

    @Test
    void a_scan_corrects_the_sum_after_records_without_the_replaced_length() {
        apply(KEY, put(KEY, 1, 10), Version.NONE, ReplicatedRecord.UNKNOWN_LENGTH);
        apply(OTHER, put(OTHER, 2, 500), Version.NONE, ReplicatedRecord.UNKNOWN_LENGTH);
        apply(KEY, put(KEY, 3, 20), new Version(5, 1), ReplicatedRecord.UNKNOWN_LENGTH);
        assertThat(slot.bytes()).isNotEqualTo(stored());
        SlotScan scan = new SlotScan(rows, slot);
        scan.read(1);
        put(OTHER, 4, 700, put(OTHER, 2, 500));
        scan.readAll();
        assertThat(slot.bytes()).isEqualTo(stored());
    }
}
