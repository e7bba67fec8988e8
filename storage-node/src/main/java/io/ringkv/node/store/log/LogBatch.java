package io.ringkv.node.store.log;

import static io.ringkv.node.store.log.segment.Records.BATCH_HEADER_BYTES;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.store.RowKeys;
import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.segment.LittleEndian;
import io.ringkv.node.store.log.segment.Records;

import java.util.Arrays;
import java.util.zip.CRC32C;

/** A batch of changes, encoded in the log's format; see {@link Records}. */
final class LogBatch implements StoreBatch {
    private static final int RETAINED_BUFFER_BYTES_MAX = 4 << 20;

    private final CRC32C crc = new CRC32C();
    private byte[] data = new byte[4096];
    private int end = BATCH_HEADER_BYTES;
    private int records;
    private long bytes;

    /**
     * The offset of the last record while it has no checksum yet, so that a key list change can still be merged into
     * it.
     */
    private int unsealedRecord = -1;

    @Override
    public void put(RowSpace space, int slot, byte[] key, byte[] row) {
        put(space, slot, key, row, row.length);
    }

    @Override
    public void put(RowSpace space, int slot, byte[] key, byte[] buffer, int length) {
        int record = begin(Records.number(space), slot, key, length);
        System.arraycopy(buffer, 0, data, record + Records.HEADER_BYTES + key.length, length);
        Records.addChange(data, record, Records.PUT);
        bytes += key.length + length;
    }

    @Override
    public void delete(RowSpace space, int slot, byte[] key) {
        int record = begin(Records.number(space), slot, key, 0);
        Records.addChange(data, record, Records.DELETE);
        bytes += key.length;
    }

    @Override
    public void addToKeyList(int slot, byte[] key) {
        change(slot, key, Records.LIST);
    }

    @Override
    public void removeFromKeyList(int slot, byte[] key) {
        change(slot, key, Records.UNLIST);
    }

    private void change(int slot, byte[] key, int change) {
        int record = unsealedRecord;
        if (record < 0 || !canMergeInto(record, slot, key)) {
            record = begin(Records.number(RowSpace.DATA), slot, key, 0);
        }
        Records.addChange(data, record, change);
    }

    /** Whether the record is for this key's data row and has no key list change yet. */
    private boolean canMergeInto(int record, int slot, byte[] key) {
        int from = record + Records.HEADER_BYTES;
        return (Records.changes(data, record) & (Records.LIST | Records.UNLIST)) == 0
                && Records.slot(data, record) == slot
                && Records.space(data, record) == Records.number(RowSpace.DATA)
                && Records.keyLength(data, record) == key.length
                && Arrays.equals(data, from, from + key.length, key, 0, key.length);
    }

    /** Adds a record without change flags and without its row. Returns its offset. */
    private int begin(int space, int slot, byte[] key, int rowLength) {
        RowKeys.checkSlot(slot);
        if (key.length > HashPage.KEY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "a key of " + key.length + " bytes is longer than " + HashPage.KEY_BYTES_MAX);
        }
        seal();
        int record = end;
        long size = Records.size(key.length, rowLength);
        if (size > data.length - end) {
            long wanted = Math.max(2L * data.length, end + size);
            data = Arrays.copyOf(data, (int) Math.min(wanted, Integer.MAX_VALUE - 16));
        }
        end += (int) size;
        LittleEndian.putLong(data, end - Long.BYTES, 0);
        Records.putHeader(data, record, space, slot, key.length, rowLength);
        System.arraycopy(key, 0, data, record + Records.HEADER_BYTES, key.length);
        records++;
        unsealedRecord = record;
        return record;
    }

    private void seal() {
        if (unsealedRecord >= 0) {
            Records.seal(data, unsealedRecord, crc);
            unsealedRecord = -1;
        }
    }

    /** See {@link Records#syncedBefore}. */
    void noteSynced(long batch) {
        byte[] number = new byte[Long.BYTES];
        LittleEndian.putLong(number, 0, batch);
        begin(Records.number(RowSpace.DATA), 0, number, 0);
    }

    /** Completes the batch for the log. */
    void finish(long number) {
        seal();
        Records.putBatchHeader(data, 0, end, number, records, crc);
    }

    byte[] data() {
        return data;
    }

    int length() {
        return end;
    }

    @Override
    public boolean isEmpty() {
        return records == 0;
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
        end = BATCH_HEADER_BYTES;
        records = 0;
        bytes = 0;
        unsealedRecord = -1;
    }

    @Override
    public void close() {
        clear();
    }
}
