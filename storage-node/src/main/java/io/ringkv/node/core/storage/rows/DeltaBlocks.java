package io.ringkv.node.core.storage.rows;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * The entries of the {@link DeltaLog}: in memory as a queue of blocks, and in the store as {@link DeltaRows},
 * with a row for the new entries of each batch. An address is the number of a block, followed by a 16-bit offset.
 *
 * <p>An entry is {@code distance to the key's previous entry 4 | slot 2 | key length 2 | delta length 2 | key | delta}.
 * An entry without a delta ends its key's chain. Stored distances are ignored, because addresses change with a restart.
 */
final class DeltaBlocks {
    /** The address of no entry. */
    static final long NONE = 0;

    static final int HEADER_BYTES = 10;

    private static final int OFFSET_BITS = 16;
    private static final int BLOCK_BYTES_MAX = 1 << OFFSET_BITS;
    private static final int SLOT_AT = 4;
    private static final int KEY_LENGTH_AT = 6;
    private static final int DELTA_LENGTH_AT = 8;

    private static final class Block {
        final byte[] bytes;
        int filled;
        int rows;

        Block(byte[] bytes) {
            this.bytes = bytes;
        }
    }

    private final int blockBytes;
    private final DeltaRows stored = DeltaRows.ofPages();
    private final List<Block> blocks = new ArrayList<>();
    private long oldestBlock = 1;
    private long bytes;

    /** The array of the last dropped block. Reusing it keeps the old generation free of garbage. */
    private byte @Nullable [] spare;

    /** The block that takes new entries. */
    private @Nullable Block open;

    /** The bytes of the open block that are in rows already. */
    private int saved;

    DeltaBlocks(long blockBytes) {
        this.blockBytes = (int) Math.min(BLOCK_BYTES_MAX, blockBytes);
    }

    /** Reads the stored entries, and passes on their addresses in order. */
    void load(KeyValueStore store, LongConsumer action) {
        stored.load(store, (row, number) -> {
            Block block = open == null || !fits(open, row.length) ? addBlock(row.length) : open;
            long first = end();
            System.arraycopy(row, 0, block.bytes, block.filled, row.length);
            block.filled += row.length;
            block.rows++;
            saved = block.filled;
            forEach(first, action);
        });
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** Returns the memory of the blocks. */
    long bytes() {
        return bytes;
    }

    long storedRows() {
        return stored.size();
    }

    /** Returns an address above those of all entries so far, and not above that of the next one. */
    long end() {
        long nextBlock = oldestBlock + blocks.size();
        return open == null
                ? nextBlock << OFFSET_BITS
                : (nextBlock - 1 << OFFSET_BITS) + open.filled;
    }

    /** Returns the address of the new entry, which has no previous one yet. */
    long append(StoreBatch batch, int slot, byte[] key, byte[] delta) {
        int size = HEADER_BYTES + key.length + delta.length;
        Block block = open;
        if (block == null || !fits(block, size)) {
            save(batch);
            block = addBlock(size);
        }
        long address = end();
        int at = block.filled;
        Bytes.putInt(block.bytes, at, 0);
        Bytes.putShort(block.bytes, at + SLOT_AT, slot);
        Bytes.putShort(block.bytes, at + KEY_LENGTH_AT, key.length);
        Bytes.putShort(block.bytes, at + DELTA_LENGTH_AT, delta.length);
        System.arraycopy(key, 0, block.bytes, at + HEADER_BYTES, key.length);
        System.arraycopy(delta, 0, block.bytes, at + size - delta.length, delta.length);
        block.filled += size;
        return address;
    }

    private static boolean fits(Block block, int size) {
        return block.filled + size <= block.bytes.length;
    }

    private Block addBlock(int bytesMin) {
        byte[] reused = spare;
        spare = null;
        Block block = new Block(
                reused != null && reused.length >= bytesMin
                        ? reused
                        : new byte[Math.max(blockBytes, bytesMin)]);
        blocks.add(block);
        bytes += block.bytes.length;
        open = block;
        saved = 0;
        return block;
    }

    boolean hasUnsaved() {
        return open != null && open.filled > saved;
    }

    /** Adds the entries since the last call to the batch. */
    void save(StoreBatch batch) {
        Block block = open;
        if (block != null && block.filled > saved) {
            stored.add(batch, Arrays.copyOfRange(block.bytes, saved, block.filled));
            block.rows++;
            saved = block.filled;
        }
    }

    /**
     * Drops the oldest block, and deletes its rows. All entries must have been saved.
     *
     * @param action first gets the address of each entry in that block, and may append
     */
    void dropOldest(StoreBatch batch, LongConsumer action) {
        if (blocks.size() == 1) {
            open = null;
        }
        forEach(oldestBlock << OFFSET_BITS, action);
        Block block = blocks.remove(0);
        oldestBlock++;
        bytes -= block.bytes.length;
        spare = block.bytes;
        stored.dropOldest(batch, block.rows);
    }

    /** Passes on the entries from this one to the end of its block. */
    private void forEach(long first, LongConsumer action) {
        int end = block(first).filled;
        long start = first - offset(first);
        for (int at = offset(first); at < end; at += size(start + at)) {
            action.accept(start + at);
        }
    }

    void link(long entry, long previous) {
        Bytes.putInt(
                block(entry).bytes, offset(entry), previous == NONE ? 0 : (int) (entry - previous));
    }

    /** Returns {@link #NONE} for the first entry of a chain. */
    long previous(long entry) {
        int distance = Bytes.getInt(block(entry).bytes, offset(entry));
        return distance == 0 ? NONE : entry - distance;
    }

    int size(long entry) {
        return HEADER_BYTES + field(entry, KEY_LENGTH_AT) + field(entry, DELTA_LENGTH_AT);
    }

    int slot(long entry) {
        return field(entry, SLOT_AT);
    }

    Key key(long entry) {
        int from = offset(entry) + HEADER_BYTES;
        return new Key(
                slot(entry),
                Arrays.copyOfRange(block(entry).bytes, from, from + field(entry, KEY_LENGTH_AT)));
    }

    boolean hasKey(long entry, byte[] key) {
        int from = offset(entry) + HEADER_BYTES;
        return Arrays.equals(
                block(entry).bytes, from, from + field(entry, KEY_LENGTH_AT), key, 0, key.length);
    }

    boolean hasDelta(long entry) {
        return field(entry, DELTA_LENGTH_AT) > 0;
    }

    byte[] delta(long entry) {
        int end = offset(entry) + size(entry);
        return Arrays.copyOfRange(block(entry).bytes, end - field(entry, DELTA_LENGTH_AT), end);
    }

    private int field(long entry, int at) {
        return Bytes.getShort(block(entry).bytes, offset(entry) + at);
    }

    private Block block(long entry) {
        return blocks.get((int) ((entry >>> OFFSET_BITS) - oldestBlock));
    }

    private static int offset(long entry) {
        return (int) entry & BLOCK_BYTES_MAX - 1;
    }
}
