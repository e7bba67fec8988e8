package io.ringkv.node.store.log;

import io.ringkv.hashing.Slots;
import io.ringkv.node.store.log.segment.LittleEndian;

import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * The file format of the saved index; numbers are sizes in bytes. The header is {@code RKIX 4 | format 2 | 0 2 | store
 * id 8 | offset of the segment list 8 | 0 4 | header checksum 4}. Parts follow, of which the segment list is one:
 * <ul>
 * <li>A part is {@code content length 4 | content checksum 4}, then its content.
 * <li>Pages of the index are {@code slot 4 | the page as it is in memory}. After them are the leaves of the key lists,
 * {@code -1 - database 4 | the leaf as it is in memory}. Then come the rows of {@code RowSpace.SLOT}, {@code -17 - slot
 * 4 | key length 4 | row length 4 | key | row}.
 * <li>The segment list is {@code where replay starts: segment 4, 0 4, offset 8, previous batch 8 | last batch that a
 * page may refer to 8 | segments 4 | 0 4}, and for each segment {@code handle 4 | number 4 | length 4 | salt 4}.
 * <li>The {@linkplain IndexTable page table} follows the segment list. If it is missing, startup rebuilds it from the
 * pages.
 * </ul>
 */
final class IndexFormat {
    static final String FILE = "index";
    static final String TEMP_FILE = "index.new";
    static final String TEMP_TABLE_FILE = "index-table.new";
    static final int HEADER_BYTES = 32;
    static final int PART_HEADER_BYTES = 8;
    static final int SLOT_BYTES = 4;
    static final int LIST_HEADER_BYTES = 40;
    static final int SEGMENT_ENTRY_BYTES = 16;
    static final int ROW_HEADER_BYTES = 8;
    private static final int FIRST_ROW_TAG = -1 - Slots.DATABASES;

    private static final int MAGIC = 0x58494b52;
    private static final int FORMAT = 2;

    private IndexFormat() {}

    static boolean isValidHeader(byte[] header, long storeId) {
        return Arrays.equals(header, header(storeId, segmentListAt(header)));
    }

    static byte[] header(long storeId, long segmentListAt) {
        byte[] header = new byte[HEADER_BYTES];
        LittleEndian.putInt(header, 0, MAGIC);
        LittleEndian.putShort(header, 4, FORMAT);
        LittleEndian.putLong(header, 8, storeId);
        LittleEndian.putLong(header, 16, segmentListAt);
        LittleEndian.putInt(header, HEADER_BYTES - 4, checksum(header, 0, HEADER_BYTES - 4));
        return header;
    }

    /** Returns the value that a leaf of a key list has in the slot field. */
    static int leafTag(int database) {
        return -1 - database;
    }

    /** Returns the value that a row of {@code RowSpace.SLOT} has in the slot field. */
    static int rowTag(int slot) {
        return FIRST_ROW_TAG - slot;
    }

    static boolean isRowTag(int number) {
        return number <= FIRST_ROW_TAG;
    }

    static int slotOf(int row) {
        return FIRST_ROW_TAG - row;
    }

    static int databaseOf(int leaf) {
        return -1 - leaf;
    }

    static long segmentListAt(byte[] header) {
        return LittleEndian.getLong(header, 16);
    }

    /** Completes a part by writing its header into the first bytes of the array. */
    static void seal(byte[] part, int end) {
        LittleEndian.putInt(part, 0, end - PART_HEADER_BYTES);
        LittleEndian.putInt(part, 4, checksum(part, PART_HEADER_BYTES, end));
    }

    static int checksum(byte[] data, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(data, from, to - from);
        return (int) crc.getValue();
    }
}
