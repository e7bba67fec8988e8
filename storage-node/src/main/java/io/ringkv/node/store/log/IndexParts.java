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
final class IndexParts {
    private final HashPage page = new HashPage(new PageMemory());
    private final KeyLeaf leaf = new KeyLeaf(new PageMemory());
    private final Visitor visitor;
    private int leafBefore;
    private byte[] lastKey = {};

    interface Visitor {
        void page(SavedPage page);

        void row(int slot, byte[] key, byte[] row);
    }

    IndexParts(Visitor visitor) {
        this.visitor = visitor;
    }

    /**
     * Visits everything in a part.
     *
     * @param from where its content starts in the array
     * @param at where its content starts in the file
     */
    void read(byte[] part, int from, int to, long at) {
        ByteBuffer text = ByteBuffer.wrap(part).order(ByteOrder.LITTLE_ENDIAN);
        for (int next = from; next < to; ) {
            int slot = text.getInt(next);
            next += IndexForm.SLOT;
            long inFile = at + next - from;
            if (IndexForm.isRow(slot)) {
                next += row(IndexForm.slotOf(slot), part, next);
            } else if (slot < 0) {
                int checksum = IndexForm.checksum(part, next, next + KeyLeaf.BYTES);
                visitor.page(
                        SavedPage.of(slot, firstKey(slot, leaf.at(text, next)), inFile, checksum));
                next += KeyLeaf.BYTES;
            } else {
                page.at(text, next);
                int checksum = IndexForm.checksum(part, next, next + page.size());
                visitor.page(SavedPage.of(slot, page, inFile, checksum));
                next += page.size();
            }
        }
    }

    /**
     * Returns null if the leaf overlaps the previous one, which happens when keys moved between leaves during the save.
     */
    private byte @Nullable [] firstKey(int number, KeyLeaf of) {
        byte[] first = of.key(0);
        boolean isBehind = number != leafBefore || Arrays.compareUnsigned(first, lastKey) > 0;
        leafBefore = number;
        lastKey = of.key(of.count() - 1);
        return isBehind ? first : null;
    }

    private int row(int slot, byte[] text, int at) {
        int key = at + IndexForm.ROW_HEAD;
        int row = key + LittleEndian.getInt(text, at);
        int end = row + LittleEndian.getInt(text, at + 4);
        visitor.row(slot, Arrays.copyOfRange(text, key, row), Arrays.copyOfRange(text, row, end));
        return end - at;
    }
}
