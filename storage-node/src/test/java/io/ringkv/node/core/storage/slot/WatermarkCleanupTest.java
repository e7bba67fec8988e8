package io.ringkv.node.core.storage.slot;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.TombstoneIndex;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Each key consists of the highest byte, and is as long as the sequence of its tombstone, less one. */
class WatermarkCleanupTest {
    private static final int SLOT = 7;
    private static final long TERM = 5;
    private static final int KEYS = 400;

    private final Rows rows = new Rows(new MemoryStore(), 1 << 20);
    private final Slot slot = new Slot(SLOT, new DirtySlots(), new StoredBytes());

    @Test
    void purges_tombstones_in_both_forms_of_the_index() {
        for (int length = 0; length < KEYS; length++) {
            rows.inlineTombstoneKeys(length % 3 != 1);
            delete(length, length + 1, Version.NONE);
        }

        // These marks are at the shortest and the longest inline key, and beyond a whole group.
        for (int mark : new int[] {1, 3, 129, 300, KEYS}) {
            Version purged = new Version(TERM, mark);
            List<Integer> later = IntStream.range(mark, KEYS).boxed().toList();
            assertThat(lengthsOf(
                            TombstoneIndex.after(rows, SLOT, purged), TombstoneIndex::deletedKey))
                    .isEqualTo(later);

            WatermarkCleanup.raise(rows, slot, slot.watermarks().withPurged(purged));

            assertThat(lengthsOf(rows.scan(RowSpace.DATA, SLOT, null), RowCursor::key))
                    .isEqualTo(later);
            assertThat(indexedLengths()).isEqualTo(later);
            assertThat(slot.counts().unpurged()).isEqualTo(later.size());
        }
    }

    @Test
    void a_new_row_removes_the_entry_of_the_previous_format() {
        delete(10, 11, Version.NONE);
        rows.inlineTombstoneKeys(true);
        delete(10, 12, new Version(TERM, 11));
        delete(10, 13, new Version(TERM, 12));

        assertThat(indexedLengths()).containsExactly(10);
        assertThat(lengthsOf(rows.scan(RowSpace.TOMBSTONE, SLOT, null), RowCursor::row))
                .as("a purge has no row to read")
                .containsExactly(0);
    }

    private void delete(int keyLength, long sequence, Version previous) {
        byte[] key = new byte[keyLength];
        Arrays.fill(key, (byte) 0xff);
        Row row = Row.tombstone(SLOT, key, new Version(TERM, sequence), null);
        ReplicatedRecord record = new ReplicatedRecord(
                SLOT, TERM, previous, false, key, row, null, ReplicatedRecord.UNKNOWN_LENGTH);
        AppliedRecord.apply(rows, slot, new Key(SLOT, key), record, true);
    }

    private List<Integer> indexedLengths() {
        return lengthsOf(rows.scan(RowSpace.TOMBSTONE, SLOT, null), TombstoneIndex::deletedKey);
    }

    private static List<Integer> lengthsOf(RowCursor cursor, Function<RowCursor, byte[]> part) {
        List<Integer> lengths = new ArrayList<>();
        try (cursor) {
            while (cursor.next()) {
                lengths.add(part.apply(cursor).length);
            }
        }
        return lengths;
    }
}
