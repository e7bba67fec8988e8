package io.ringkv.node.store.rocksdb;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.store.RowKeys;
import io.ringkv.protocol.record.Bytes;

import org.rocksdb.WriteBatch;

import java.util.Arrays;

/**
 * Changes in RocksDB's WriteBatch format: {@code sequence 8 | changes 4}, then for each change its kind, the length of
 * its key, the key, and for a put the same for the row. RocksDB gets a batch in one JNI call, because a call for each
 * change took a quarter of the time of a write.
 */
final class RocksDbBatch implements StoreBatch {
    private static final int HEADER_BYTES = 12;
    private static final int COUNT_AT = 8;
    private static final byte DELETE = 0;
    private static final byte PUT = 1;
    /** The kind, and two lengths of at most five bytes each. */
    private static final int CHANGE_OVERHEAD_BYTES = 11;

    private static final int RETAINED_BUFFER_BYTES_MAX = 1 << 20;

    private byte[] data = new byte[4096];
    private int end = HEADER_BYTES;
    private int changes;
    private long bytes;

    @Override
    public void put(RowSpace space, int slot, byte[] key, byte[] row) {
        put(RowKeys.of(space, slot, key), row);
        bytes += key.length + row.length;
    }

    @Override
    public void delete(RowSpace space, int slot, byte[] key) {
        delete(RowKeys.of(space, slot, key));
        bytes += key.length;
    }

    @Override
    public void addToKeyList(int slot, byte[] key) {
        RowKeys.checkSlot(slot);
        put(
                RowKeys.keyListEntry(Slots.databaseOf(slot), key),
                new byte[] {(byte) (slot >>> 8), (byte) slot});
    }

    @Override
    public void removeFromKeyList(int slot, byte[] key) {
        delete(RowKeys.keyListEntry(Slots.databaseOf(slot), key));
    }

    private void put(byte[] key, byte[] row) {
        begin(PUT, key.length + row.length);
        append(key);
        append(row);
    }

    private void delete(byte[] key) {
        begin(DELETE, key.length);
        append(key);
    }

    private void begin(byte kind, int length) {
        int needed = end + CHANGE_OVERHEAD_BYTES + length;
        if (needed > data.length) {
            data = Arrays.copyOf(data, Math.max(2 * data.length, needed));
        }
        data[end++] = kind;
        changes++;
    }

    private void append(byte[] part) {
        int left = part.length;
        while (left >= 0x80) {
            data[end++] = (byte) (left | 0x80);
            left >>>= 7;
        }
        data[end++] = (byte) left;
        System.arraycopy(part, 0, data, end, part.length);
        end += part.length;
    }

    @Override
    public boolean isEmpty() {
        return changes == 0;
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public void clear() {
        if (data.length > RETAINED_BUFFER_BYTES_MAX) {
            data = new byte[4096];
        }
        end = HEADER_BYTES;
        changes = 0;
        bytes = 0;
    }

    /** Returns the batch as RocksDB takes it; the caller closes it. */
    WriteBatch toWriteBatch() {
        Bytes.putInt(data, COUNT_AT, Integer.reverseBytes(changes));
        return new WriteBatch(Arrays.copyOf(data, end));
    }

    @Override
    public void close() {
        clear();
    }
}
