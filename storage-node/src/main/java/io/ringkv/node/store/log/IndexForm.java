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
 * page may refer to 8 | segments 4 | 0 4}, and for each segment {@code handle 4 | number 4 | length 8}.
 * <li>The {@linkplain IndexTable page table} follows the segment list. If it is missing, startup rebuilds it from the
 * pages.
 * </ul>
 */
final class IndexForm {
    static final String FILE = "index";
    static final String NEW = "index.new";
    static final String NEW_TABLE = "index-table.new";
    static final int HEAD = 32;
    static final int PART_HEAD = 8;
    static final int SLOT = 4;
    static final int LIST_HEAD = 40;
    static final int LISTED_SEGMENT = 16;
    static final int ROW_HEAD = 8;
    private static final int FIRST_ROW = -1 - Slots.DATABASES;

    private static final int MAGIC = 0x58494b52;
    private static final int FORMAT = 2;

    private IndexForm() {}

    static boolean isHead(byte[] head, long storeId) {
        return Arrays.equals(head, head(storeId, listAt(head)));
    }

    static byte[] head(long storeId, long listAt) {
        byte[] head = new byte[HEAD];
        LittleEndian.putInt(head, 0, MAGIC);
        LittleEndian.putShort(head, 4, FORMAT);
        LittleEndian.putLong(head, 8, storeId);
        LittleEndian.putLong(head, 16, listAt);
        LittleEndian.putInt(head, HEAD - 4, checksum(head, 0, HEAD - 4));
        return head;
    }

    /** Returns the value that a leaf of a key list has in the slot field. */
    static int leafOf(int database) {
        return -1 - database;
    }

    /** Returns the value that a row of {@code RowSpace.SLOT} has in the slot field. */
    static int rowOf(int slot) {
        return FIRST_ROW - slot;
    }

    static boolean isRow(int number) {
        return number <= FIRST_ROW;
    }

    static int slotOf(int row) {
        return FIRST_ROW - row;
    }

    static int databaseOf(int leaf) {
        return -1 - leaf;
    }

    static long listAt(byte[] head) {
        return LittleEndian.getLong(head, 16);
    }

    /** Completes a part by writing its header into the first bytes of the array. */
    static void seal(byte[] part, int end) {
        LittleEndian.putInt(part, 0, end - PART_HEAD);
        LittleEndian.putInt(part, 4, checksum(part, PART_HEAD, end));
    }

    static int checksum(byte[] text, int from, int to) {
        CRC32C crc = new CRC32C();
        crc.update(text, from, to - from);
        return (int) crc.getValue();
    }
}
