package io.ringkv.node.store.log;

import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.KeyLeaf;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.segment.LittleEndian;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Parses the parts of a saved index, which must be passed in file order. */
final class IndexPartParser {
    private final HashPage page = new HashPage(new PageMemory());
    private final KeyLeaf leaf = new KeyLeaf(new PageMemory());
    private final Visitor visitor;
    private int previousLeafTag;
    private byte[] lastKey = {};

    interface Visitor {
        void page(SavedPage page);

        void row(int slot, byte[] key, byte[] row);
    }

    IndexPartParser(Visitor visitor) {
        this.visitor = visitor;
    }

    /**
     * Visits everything in a part.
     *
     * @param from where its content starts in the array
     * @param at where its content starts in the file
     */
    void read(byte[] part, int from, int to, long at) {
        ByteBuffer data = ByteBuffer.wrap(part).order(ByteOrder.LITTLE_ENDIAN);
        for (int next = from; next < to; ) {
            int slot = data.getInt(next);
            next += IndexFormat.SLOT_BYTES;
            long inFile = at + next - from;
            if (IndexFormat.isRowTag(slot)) {
                next += row(IndexFormat.slotOf(slot), part, next);
            } else if (slot < 0) {
                leaf.at(data, next);
                int checksum = IndexFormat.checksum(part, next, next + leaf.size());
                visitor.page(
                        SavedPage.of(slot, leaf.size(), firstKey(slot, leaf), inFile, checksum));
                next += leaf.size();
            } else {
                page.at(data, next);
                int checksum = IndexFormat.checksum(part, next, next + page.size());
                visitor.page(SavedPage.of(slot, page, inFile, checksum));
                next += page.size();
            }
        }
    }

    /**
     * Returns null if the leaf overlaps the previous one, which happens when keys moved between leaves during the save.
     */
    private byte @Nullable [] firstKey(int number, KeyLeaf savedLeaf) {
        byte[] first = savedLeaf.key(0);
        boolean isInOrder = number != previousLeafTag || Arrays.compareUnsigned(first, lastKey) > 0;
        previousLeafTag = number;
        lastKey = savedLeaf.key(savedLeaf.count() - 1);
        return isInOrder ? first : null;
    }

    private int row(int slot, byte[] data, int at) {
        int key = at + IndexFormat.ROW_HEADER_BYTES;
        int row = key + LittleEndian.getInt(data, at);
        int end = row + LittleEndian.getInt(data, at + 4);
        visitor.row(slot, Arrays.copyOfRange(data, key, row), Arrays.copyOfRange(data, row, end));
        return end - at;
    }
}
