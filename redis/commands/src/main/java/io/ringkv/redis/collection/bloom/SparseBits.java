package io.ringkv.redis.collection.bloom;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.EntryReader;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * An array of bits in the blocks of a tree, the lowest bit of each byte first. A block without any set bit is not stored,
 * and a stored one may lack zeros at its end.
 */
public final class SparseBits {
    /** Four blocks fit into a page of the default size. */
    static final int BLOCK_BYTES = 960;

    private static final int BLOCK_BITS = BLOCK_BYTES * Byte.SIZE;
    private static final byte[] ZEROS = new byte[BLOCK_BYTES];

    private final Tree blocks;

    SparseBits(Tree blocks) {
        this.blocks = blocks;
    }

    boolean get(long bit) {
        ByteBuffer block = blocks.get(key(bit / BLOCK_BITS), EntryReader.VALUE_IN_PLACE);
        int index = index(bit);
        return block != null
                && index < block.remaining()
                && (block.get(block.position() + index) & mask(bit)) != 0;
    }

    /**
     * @param bits in ascending order, so that each block is changed once
     * @param length that of the array in bytes. A block gets its final size at once, since growing would split its page.
     */
    void set(long[] bits, long length) {
        int next = 0;
        while (next < bits.length) {
            long number = bits[next] / BLOCK_BITS;
            int from = next;
            do {
                next++;
            } while (next < bits.length && bits[next] / BLOCK_BITS == number);
            int to = next;
            int size = (int) Math.min(BLOCK_BYTES, length - number * BLOCK_BYTES);
            blocks.update(key(number), stored -> withBits(resized(stored, size), bits, from, to));
        }
    }

    /** Returns null if all of them are set already. */
    private static byte @Nullable [] withBits(byte[] block, long[] bits, int from, int to) {
        int missing = 0;
        for (int i = from; i < to; i++) {
            missing |= mask(bits[i]) & ~block[index(bits[i])];
            block[index(bits[i])] |= (byte) mask(bits[i]);
        }
        return missing == 0 ? null : block;
    }

    private static byte[] resized(byte @Nullable [] stored, int sizeMin) {
        return stored == null
                ? new byte[sizeMin]
                : Arrays.copyOf(stored, Math.max(stored.length, sizeMin));
    }

    /** Overwrites the bytes from this offset on. */
    void write(long offset, byte[] bytes) {
        int done = 0;
        while (done < bytes.length) {
            byte[] key = key((offset + done) / BLOCK_BYTES);
            int start = (int) ((offset + done) % BLOCK_BYTES);
            int count = Math.min(bytes.length - done, BLOCK_BYTES - start);
            byte[] block = resized(blocks.get(key), start + count);
            System.arraycopy(bytes, done, block, start, count);
            if (firstSetByte(block, 0) < 0) {
                blocks.remove(key);
            } else {
                blocks.put(key, block);
            }
            done += count;
        }
    }

    byte[] read(long from, long to) {
        byte[] bytes = new byte[(int) (to - from)];
        for (Entry block : blocks.range(rank(from), rank(to + BLOCK_BYTES - 1), false)) {
            int at = (int) (start(block) - from);
            int skipped = Math.max(0, -at);
            int count = Math.min(block.value().length, bytes.length - at) - skipped;
            if (count > 0) {
                System.arraycopy(block.value(), skipped, bytes, at + skipped, count);
            }
        }
        return bytes;
    }

    /** Returns the offset of the first byte from here on that is not zero, or -1. */
    long firstSetByte(long from) {
        for (Entry block : blocks.range(rank(from), blocks.size(), false)) {
            int found = firstSetByte(block.value(), (int) Math.max(0, from - start(block)));
            if (found >= 0) {
                return start(block) + found;
            }
        }
        return -1;
    }

    private static int firstSetByte(byte[] block, int from) {
        int zeros = from >= block.length
                ? -1
                : Arrays.mismatch(block, from, block.length, ZEROS, from, block.length);
        return zeros < 0 ? -1 : from + zeros;
    }

    /** Returns the number of blocks before the one with this offset. */
    private long rank(long offset) {
        return blocks.rank(key(offset / BLOCK_BYTES));
    }

    private static long start(Entry block) {
        return Bytes.getLong(block.key(), 0) * BLOCK_BYTES;
    }

    public static byte[] key(long number) {
        byte[] key = new byte[Long.BYTES];
        Bytes.putLong(key, 0, number);
        return key;
    }

    private static int index(long bit) {
        return (int) (bit % BLOCK_BITS) / Byte.SIZE;
    }

    private static int mask(long bit) {
        return 1 << (int) (bit % Byte.SIZE);
    }
}
