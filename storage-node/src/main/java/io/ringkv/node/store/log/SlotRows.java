package io.ringkv.node.store.log;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.Records;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The rows of {@link RowSpace#SLOT}. A slot has few of them, they are small, and they change with almost every batch.
 * So all are in memory, and need neither index entries nor compaction. The log and the saved index have them only for
 * recovery.
 */
final class SlotRows {
    static final int SPACE = Records.number(RowSpace.SLOT);

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** All rows of a slot in one array, each as {@code key length 4 | row length 4 | key | row}. Most changes happen in place. */
    private final byte[][] slots = new byte[Slots.ALL][];

    SlotRows() {
        Arrays.fill(slots, new byte[0]);
    }

    byte @Nullable [] get(int slot, byte[] key) {
        byte[] rows = slots[slot];
        int at = find(rows, key, 0, key.length);
        return at == rows.length
                ? null
                : Arrays.copyOfRange(rows, rowOffset(rows, at), endOffset(rows, at));
    }

    /** Reads the start, the middle and the end of the slot's rows, for {@link Prefetch}. */
    int prefetch(int slot) {
        byte[] rows = slots[slot];
        return rows.length == 0 ? 0 : rows[rows.length / 2] + rows[rows.length - 1];
    }

    /** Returns a copy of the slot's rows. */
    NavigableMap<byte[], byte[]> of(int slot) {
        NavigableMap<byte[], byte[]> copy = new TreeMap<>(Arrays::compareUnsigned);
        byte[] rows = slots[slot];
        for (int at = 0; at < rows.length; at = endOffset(rows, at)) {
            copy.put(
                    Arrays.copyOfRange(rows, at + HEADER_BYTES, rowOffset(rows, at)),
                    Arrays.copyOfRange(rows, rowOffset(rows, at), endOffset(rows, at)));
        }
        return copy;
    }

    void put(int slot, byte[] key, byte[] row) {
        byte[] both = Arrays.copyOf(key, key.length + row.length);
        System.arraycopy(row, 0, both, key.length, row.length);
        put(slot, both, 0, key.length, row.length);
    }

    /** Applies a record of the log. */
    void apply(byte[] data, int record) {
        int from = record + Records.HEADER_BYTES;
        int keyLength = Records.keyLength(data, record);
        int slot = Records.slot(data, record);
        if ((Records.changes(data, record) & Records.PUT) != 0) {
            put(slot, data, from, keyLength, Records.rowLength(data, record));
        } else {
            resize(slot, find(slots[slot], data, from, keyLength), 0);
        }
    }

    /** @param data has the key, followed by the row */
    private void put(int slot, byte[] data, int from, int keyLength, int rowLength) {
        int at = find(slots[slot], data, from, keyLength);
        resize(slot, at, HEADER_BYTES + keyLength + rowLength);
        byte[] rows = slots[slot];
        LittleEndian.putInt(rows, at, keyLength);
        LittleEndian.putInt(rows, at + Integer.BYTES, rowLength);
        System.arraycopy(data, from, rows, at + HEADER_BYTES, keyLength + rowLength);
    }

    /** Resizes the entry at this offset; at the end offset, that appends an entry. */
    private void resize(int slot, int at, int size) {
        byte[] rows = slots[slot];
        int end = at == rows.length ? at : endOffset(rows, at);
        if (end - at != size) {
            slots[slot] = Arrays.copyOf(rows, rows.length - (end - at) + size);
            System.arraycopy(rows, end, slots[slot], at + size, rows.length - end);
        }
    }

    /** Returns the offset of the key's entry, or the end of all entries. */
    private static int find(byte[] rows, byte[] key, int from, int length) {
        int at = 0;
        while (at < rows.length && !hasKey(rows, at, key, from, length)) {
            at = endOffset(rows, at);
        }
        return at;
    }

    /** The keys have one byte, for which {@link Arrays#equals} is slow. */
    private static boolean hasKey(byte[] rows, int at, byte[] key, int from, int length) {
        boolean isSame = LittleEndian.getInt(rows, at) == length;
        for (int i = 0; isSame && i < length; i++) {
            isSame = rows[at + HEADER_BYTES + i] == key[from + i];
        }
        return isSame;
    }

    private static int rowOffset(byte[] rows, int at) {
        return at + HEADER_BYTES + LittleEndian.getInt(rows, at);
    }

    private static int endOffset(byte[] rows, int at) {
        return rowOffset(rows, at) + LittleEndian.getInt(rows, at + Integer.BYTES);
    }

    RowCursor scan(int slot, byte @Nullable [] after) {
        NavigableMap<byte[], byte[]> rows = of(slot);
        return new Cursor(slot, after == null ? rows : rows.tailMap(after, false));
    }

    /** A cursor over a copy, which later writes do not change. */
    private static final class Cursor implements RowCursor {
        private final int slot;
        private final Iterator<Map.Entry<byte[], byte[]>> rows;
        private Map.@Nullable Entry<byte[], byte[]> current;

        Cursor(int slot, Map<byte[], byte[]> rows) {
            this.slot = slot;
            this.rows = rows.entrySet().iterator();
        }

        @Override
        public boolean next() {
            current = rows.hasNext() ? rows.next() : null;
            return current != null;
        }

        @Override
        public int slot() {
            return slot;
        }

        @Override
        public byte[] key() {
            return current().getKey();
        }

        @Override
        public byte[] row() {
            return current().getValue();
        }

        private Map.Entry<byte[], byte[]> current() {
            if (current == null) {
                throw new IllegalStateException("the cursor is not positioned on a row");
            }
            return current;
        }

        @Override
        public void close() {
            current = null;
        }
    }
}
