package io.ringkv.node.store.log.segment;

import java.util.zip.CRC32C;

/**
 * The first 48 bytes of a segment: {@code RKSG 4 | format 2 | kind 1 | 0 1 | store id 8 | number 4 | previous segment
 * of the log 4 | valid length of that segment 8 | number of the first batch 8 | salt 4 | header checksum 4}.
 *
 * @param kind {@link #LOG}, {@link #CLEANED} for the output of compaction, or {@link #SPARE} for a file without rows
 * @param previousSegment 0 for the first segment of the log
 */
public record SegmentHeader(
        int kind,
        long storeId,
        int number,
        int previousSegment,
        long previousLength,
        long firstBatch,
        int salt) {
    public static final int BYTES = 48;
    public static final int LOG = 1;
    public static final int CLEANED = 2;
    public static final int SPARE = 3;

    private static final int MAGIC = 0x47534b52;
    private static final int FORMAT = 1;

    public void encode(byte[] to) {
        LittleEndian.putInt(to, 0, MAGIC);
        LittleEndian.putShort(to, 4, FORMAT);
        LittleEndian.putShort(to, 6, kind);
        LittleEndian.putLong(to, 8, storeId);
        LittleEndian.putInt(to, 16, number);
        LittleEndian.putInt(to, 20, previousSegment);
        LittleEndian.putLong(to, 24, previousLength);
        LittleEndian.putLong(to, 32, firstBatch);
        LittleEndian.putInt(to, 40, salt);
        LittleEndian.putInt(to, 44, checksum(to));
    }

    /** Whether these bytes start with an intact header. */
    public static boolean isIntact(byte[] from) {
        return LittleEndian.getInt(from, 0) == MAGIC
                && LittleEndian.getShort(from, 4) == FORMAT
                && LittleEndian.getInt(from, 44) == checksum(from);
    }

    public static SegmentHeader decode(byte[] from) {
        return new SegmentHeader(
                from[6],
                LittleEndian.getLong(from, 8),
                LittleEndian.getInt(from, 16),
                LittleEndian.getInt(from, 20),
                LittleEndian.getLong(from, 24),
                LittleEndian.getLong(from, 32),
                LittleEndian.getInt(from, 40));
    }

    private static int checksum(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, BYTES - 4);
        return (int) crc.getValue();
    }
}
