package io.ringkv.node.store.log.segment;

import io.ringkv.node.port.RowSpace;

import java.util.zip.CRC32C;

/**
 * The format of records and batches, with sizes in bytes:
 * <ul>
 * <li>A batch is {@code RKV1 4 | length including this header 4 | number 8 | records 4 | header checksum 4}, then its
 * records.
 * <li>A record is {@code checksum of what follows 4 | row length 4 | key length 2 | slot 2 | space 1 | change flags 1 |
 * 0 2}, then key and row, and zeros up to a multiple of 8.
 * <li>A record without change flags has the number of the last synced batch as its key.
 * <li>In a file, each checksum is XORed with the {@link #salt} of the segment.
 * </ul>
 */
public final class Records {
    public static final int BATCH_HEADER_BYTES = 24;
    public static final int HEADER_BYTES = 16;

    /**
     * The change flags. With PUT, the record has the key's new row; without it, the record has no row and is only read
     * by replay.
     */
    public static final int PUT = 1;

    public static final int DELETE = 2;
    public static final int LIST = 4;
    public static final int UNLIST = 8;

    private static final int MAGIC = 0x31564b52;
    private static final int BATCH_CHECKSUM_AT = 20;

    private Records() {}

    /** These numbers are part of the format on disk and must never change. */
    public static int number(RowSpace space) {
        return switch (space) {
            case DATA -> 0;
            case REQUEST -> 1;
            case SLOT -> 2;
            case TOMBSTONE -> 3;
            case COPY -> 4;
            case DELTA -> 5;
        };
    }

    public static int rowLength(byte[] data, int record) {
        return LittleEndian.getInt(data, record + 4);
    }

    public static int keyLength(byte[] data, int record) {
        return LittleEndian.getShort(data, record + 8);
    }

    public static int slot(byte[] data, int record) {
        return LittleEndian.getShort(data, record + 10);
    }

    public static int space(byte[] data, int record) {
        return data[record + 12];
    }

    public static int changes(byte[] data, int record) {
        return data[record + 13];
    }

    public static void addChange(byte[] data, int record, int change) {
        data[record + 13] |= (byte) change;
    }

    /** Returns the size of a record with its header and padding. */
    public static long size(int keyLength, int rowLength) {
        return (long) HEADER_BYTES + keyLength + rowLength + 7 & -8;
    }

    public static int size(byte[] data, int record) {
        return (int) size(keyLength(data, record), rowLength(data, record));
    }

    public static void putHeader(
            byte[] data, int record, int space, int slot, int keyLength, int rowLength) {
        LittleEndian.putInt(data, record + 4, rowLength);
        LittleEndian.putShort(data, record + 8, keyLength);
        LittleEndian.putShort(data, record + 10, slot);
        LittleEndian.putInt(data, record + 12, space);
    }

    public static void seal(byte[] data, int record, CRC32C crc) {
        LittleEndian.putInt(data, record, checksum(data, record, crc));
    }

    private static int checksum(byte[] data, int record, CRC32C crc) {
        int end = HEADER_BYTES + keyLength(data, record) + rowLength(data, record);
        return crcOf(data, record + 4, end - 4, crc);
    }

    private static int crcOf(byte[] data, int from, int length, CRC32C crc) {
        crc.reset();
        crc.update(data, from, length);
        return (int) crc.getValue();
    }

    /**
     * Returns the salt of a segment in a recycled file. It differs from 0, which is the salt of a new file, and from that of
     * every other segment. So stale records never complete a torn batch. Clients cannot know it, so neither does a stale
     * value that looks like a batch.
     */
    static int salt(long storeId, int segment) {
        return ((int) storeId | Integer.MIN_VALUE) ^ segment;
    }

    /** Adds a salt to the checksums of the batch at the start of the array, or removes it. */
    public static void toggleBatchSalt(byte[] data, int salt) {
        if (salt != 0) {
            toggleSalt(data, BATCH_CHECKSUM_AT, salt);
            int end = batchLength(data, 0);
            for (int record = BATCH_HEADER_BYTES; record < end; record += size(data, record)) {
                toggleSalt(data, record, salt);
            }
        }
    }

    /** Adds a salt to the checksum at this offset, such as that of a record, or removes it. */
    public static void toggleSalt(byte[] data, int at, int salt) {
        LittleEndian.putInt(data, at, LittleEndian.getInt(data, at) ^ salt);
    }

    /** Whether an intact record starts at this offset and ends before {@code end}. */
    public static boolean isIntact(byte[] data, int record, int end, CRC32C crc, int salt) {
        if (end - record < HEADER_BYTES) {
            return false;
        }
        int rowLength = rowLength(data, record);
        return rowLength >= 0
                && size(keyLength(data, record), rowLength) <= end - record
                && LittleEndian.getInt(data, record) == (checksum(data, record, crc) ^ salt);
    }

    public static void putBatchHeader(
            byte[] data, int batch, int length, long number, int records, CRC32C crc) {
        LittleEndian.putInt(data, batch, MAGIC);
        LittleEndian.putInt(data, batch + 4, length);
        LittleEndian.putLong(data, batch + 8, number);
        LittleEndian.putInt(data, batch + 16, records);
        LittleEndian.putInt(
                data, batch + BATCH_CHECKSUM_AT, crcOf(data, batch, BATCH_CHECKSUM_AT, crc));
    }

    static boolean isBatchHeader(byte[] data, int batch, CRC32C crc, int salt) {
        return LittleEndian.getInt(data, batch) == MAGIC
                && LittleEndian.getInt(data, batch + BATCH_CHECKSUM_AT)
                        == (crcOf(data, batch, BATCH_CHECKSUM_AT, crc) ^ salt);
    }

    public static int batchLength(byte[] data, int batch) {
        return LittleEndian.getInt(data, batch + 4);
    }

    static long batchNumber(byte[] data, int batch) {
        return LittleEndian.getLong(data, batch + 8);
    }

    /** Returns the last batch that was synced when this one was written; {@link Long#MAX_VALUE} if it does not say. */
    public static long syncedBefore(byte[] data, int batch) {
        int end = batch + batchLength(data, batch);
        for (int record = batch + BATCH_HEADER_BYTES; record < end; record += size(data, record)) {
            if (changes(data, record) == 0) {
                return LittleEndian.getLong(data, record + HEADER_BYTES);
            }
        }
        return Long.MAX_VALUE;
    }

    /** Whether all records of a batch are intact and fill it exactly. */
    static boolean areIntact(byte[] data, int batch, CRC32C crc, int salt) {
        int end = batch + batchLength(data, batch);
        int record = batch + BATCH_HEADER_BYTES;
        for (int left = LittleEndian.getInt(data, batch + 16); left > 0; left--) {
            if (!isIntact(data, record, end, crc, salt)) {
                return false;
            }
            record += size(data, record);
        }
        return record == end;
    }
}
