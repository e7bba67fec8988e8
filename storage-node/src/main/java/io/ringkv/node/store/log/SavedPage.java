package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.segment.LittleEndian;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The metadata that startup needs about a page of the saved index. In the file's page table it is {@code slot or leaf 4
 * | page offset 8 | its checksum 4 | size code 1 | depth 1 | spaces 1 | 0 1 | entries 2 | length of the first key 2 |
 * first key}.
 *
 * @param slot the slot field that precedes the page in {@link IndexFormat}; negative for a leaf of a key list
 * @param spaces a bit for each row space that occurs in the entries
 * @param first the first key of a leaf that does not overlap earlier leaves; null for any other page. The empty key
 *     is decoded as null, which only makes startup read that leaf
 */
record SavedPage(
        int slot,
        long at,
        int checksum,
        int size,
        int depth,
        int spaces,
        int entries,
        byte @Nullable [] first) {
    static final int HEADER_BYTES = 24;

    static SavedPage of(int slot, HashPage page, long at, int checksum) {
        return new SavedPage(
                slot, at, checksum, page.size(), page.depth(), page.spaces(), page.count(), null);
    }

    static SavedPage of(int leaf, int size, byte @Nullable [] first, long at, int checksum) {
        return new SavedPage(leaf, at, checksum, size, 0, 0, 0, first);
    }

    /** Returns the bytes of this entry in the table. */
    int length() {
        return HEADER_BYTES + (first == null ? 0 : first.length);
    }

    void encode(byte[] table, int entry) {
        LittleEndian.putInt(table, entry, slot);
        LittleEndian.putLong(table, entry + 4, at);
        LittleEndian.putInt(table, entry + 12, checksum);
        table[entry + 16] = PageMemory.sizeCode(size);
        table[entry + 17] = (byte) depth;
        table[entry + 18] = (byte) spaces;
        LittleEndian.putShort(table, entry + 20, entries);
        LittleEndian.putShort(table, entry + 22, first == null ? 0 : first.length);
        if (first != null) {
            System.arraycopy(first, 0, table, entry + HEADER_BYTES, first.length);
        }
    }

    static SavedPage decode(byte[] table, int entry) {
        int keyLength = LittleEndian.getShort(table, entry + 22);
        int key = entry + HEADER_BYTES;
        return new SavedPage(
                LittleEndian.getInt(table, entry),
                LittleEndian.getLong(table, entry + 4),
                LittleEndian.getInt(table, entry + 12),
                PageMemory.sizeOf(table[entry + 16]),
                table[entry + 17],
                table[entry + 18],
                LittleEndian.getShort(table, entry + 20),
                keyLength == 0 ? null : Arrays.copyOfRange(table, key, key + keyLength));
    }
}
