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
 * </ul>
 */
public final class Records {
    public static final int BATCH_HEAD = 24;
    public static final int HEAD = 16;

    /**
     * The change flags. With PUT, the record has the key's new row; without it, the record has no row and is only read
     * by replay.
     */
    public static final int PUT = 1;

    public static final int DELETE = 2;
    public static final int LIST = 4;
    public static final int UNLIST = 8;

    private static final int MAGIC = 0x31564b52;

    private Records() {}

    /** These numbers are part of the format on disk and must never change. */
    public static int number(RowSpace space) {
        return switch (space) {
            case DATA -> 0;
            case REQUEST -> 1;
            case SLOT -> 2;
            case TOMBSTONE -> 3;
            case COPY -> 4;
        };
    }

    public static int rowLength(byte[] text, int record) {
        return LittleEndian.getInt(text, record + 4);
    }

    public static int keyLength(byte[] text, int record) {
        return LittleEndian.getShort(text, record + 8);
    }

    public static int slot(byte[] text, int record) {
        return LittleEndian.getShort(text, record + 10);
    }

    public static int space(byte[] text, int record) {
        return text[record + 12];
    }

    public static int changes(byte[] text, int record) {
        return text[record + 13];
    }

    public static void addChange(byte[] text, int record, int change) {
        text[record + 13] |= (byte) change;
    }

    /** Returns the size of a record with its header and padding. */
    public static long size(int keyLength, int rowLength) {
        return (long) HEAD + keyLength + rowLength + 7 & -8;
    }

    public static int size(byte[] text, int record) {
        return (int) size(keyLength(text, record), rowLength(text, record));
    }

    public static void putHead(
            byte[] text, int record, int space, int slot, int keyLength, int rowLength) {
        LittleEndian.putInt(text, record + 4, rowLength);
        LittleEndian.putShort(text, record + 8, keyLength);
        LittleEndian.putShort(text, record + 10, slot);
        LittleEndian.putInt(text, record + 12, space);
    }

    public static void seal(byte[] text, int record, CRC32C crc) {
        LittleEndian.putInt(text, record, checksum(text, record, crc));
    }

    private static int checksum(byte[] text, int record, CRC32C crc) {
        int end = HEAD + keyLength(text, record) + rowLength(text, record);
        return of(text, record + 4, end - 4, crc);
    }

    private static int of(byte[] text, int from, int length, CRC32C crc) {
        crc.reset();
        crc.update(text, from, length);
        return (int) crc.getValue();
    }

    /** Whether an intact record starts at this offset and ends before {@code end}. */
    public static boolean isWhole(byte[] text, int record, int end, CRC32C crc) {
        if (end - record < HEAD) {
            return false;
        }
        int rowLength = rowLength(text, record);
        return rowLength >= 0
                && size(keyLength(text, record), rowLength) <= end - record
                && LittleEndian.getInt(text, record) == checksum(text, record, crc);
    }

    public static void putBatchHead(
            byte[] text, int batch, int length, long number, int records, CRC32C crc) {
        LittleEndian.putInt(text, batch, MAGIC);
        LittleEndian.putInt(text, batch + 4, length);
        LittleEndian.putLong(text, batch + 8, number);
        LittleEndian.putInt(text, batch + 16, records);
        LittleEndian.putInt(text, batch + 20, of(text, batch, 20, crc));
    }

    static boolean isBatchHead(byte[] text, int batch, CRC32C crc) {
        return LittleEndian.getInt(text, batch) == MAGIC
                && LittleEndian.getInt(text, batch + 20) == of(text, batch, 20, crc);
    }

    public static int batchLength(byte[] text, int batch) {
        return LittleEndian.getInt(text, batch + 4);
    }

    static long batchNumber(byte[] text, int batch) {
        return LittleEndian.getLong(text, batch + 8);
    }

    /** Whether all records of a batch are intact and fill it exactly. */
    static boolean areWhole(byte[] text, int batch, CRC32C crc) {
        int end = batch + batchLength(text, batch);
        int record = batch + BATCH_HEAD;
        for (int left = LittleEndian.getInt(text, batch + 16); left > 0; left--) {
            if (!isWhole(text, record, end, crc)) {
                return false;
            }
            record += size(text, record);
        }
        return record == end;
    }
}
