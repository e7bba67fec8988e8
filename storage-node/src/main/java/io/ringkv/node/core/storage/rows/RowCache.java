package io.ringkv.node.core.storage.rows;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * A cache of the rows that were written or read last, as bytes in large blocks. New rows go into the newest block,
 * and reusing the oldest block evicts its rows. The garbage collector sees only a few long-lived arrays. With one
 * object for each row, the collector copied rows repeatedly, and old rows filled the heap. Under full load the node
 * then paused for 20 ms every two seconds, and sometimes for a quarter of a second.
 *
 * <p>The cache grows while the memory budget has space for caches, and drops its oldest blocks when others need that. It
 * first compacts a block that is half dead, so that deletes and overwrites do not make it grow.
 *
 * <p>When a long value is evicted, its row's header stays for a while as a <em>stub</em>. Deleting or overwriting the
 * key then needs no disk read, and nor does {@code EXISTS}. In place of the value, a stub has
 * {@code length of the whole row 4 | evictions left 4}.
 *
 * <p>Format of a row: {@code hash of the key 8 | flags and spare bytes 2 | length of the key 2 | length of the row 4 | key | row |
 * spare}.
 */
final class RowCache {
    private static final int BLOCKS_MIN = 16;

    /**
     * Reusing a block removes all its rows from the index in one event loop turn, so a large cache has more blocks, not
     * larger ones.
     */
    private static final int BLOCK_BYTES_MAX = 3 << 20;

    private static final int HEADER_BYTES = 16;
    private static final int DEAD = Integer.MIN_VALUE;
    private static final int STUB = 1 << 30;
    private static final int STUB_TRAILER_BYTES = 2 * Integer.BYTES;

    /** Over all the evictions that it survives, a stub takes this many times less space than its row did for one. */
    private static final int STUB_SHARE_DIVISOR = 8;

    private static final int CACHE_LINE_BYTES = 64;

    /** Most changes of a collection change the lengths of its rows a little. With spare bytes they stay in place. */
    private static final int SPARE_BYTES_MAX = 512;

    /**
     * A key may be in this many consecutive buckets of the index. If all are taken, a newer key replaces the last one.
     */
    private static final int PROBES = 8;

    /** The index has at least one bucket for this many bytes. */
    private static final int BYTES_PER_BUCKET = 128;

    /** Resizing the index pauses the event loop. */
    private static final int BUCKETS_MAX = 1 << 24;

    /** What the index expects of the first block. */
    private static final int SMALL_ROW_BYTES = 64;

    /** A cache that followed every change of the load would fill the old generation with dropped blocks. */
    private static final long REGROW_NANOS = 5_000_000_000L;

    /** Copying a shorter row costs less than looking it up again for its value. The tiny caches of tests have a lower threshold. */
    private static final int COPIED_BYTES_MAX = 1 << 10;

    private static final int DROPS_PER_TURN = 16;
    private static final byte[] NO_BLOCK = {};
    private static final int UNUSED = -1;

    private final MemoryAccount account;
    private final Reservation memory;
    private final int blockBytes;
    private final int copiedBytesMax;

    /** Has a place for each block of the largest cache. */
    private final byte[][] blocks;

    // For each block: the bytes used, those of the rows that the index has, and the number of newer
    // blocks
    private final int[] filled;
    private final int[] live;
    private final int[] ages;

    private int newest = -1;
    private int blockCount;

    /** The rows in the blocks, including those that were replaced. */
    private long rows;

    /** A row that is read in a block of at least this age moves to the newest block. */
    private int oldAge;

    /** The size of the row that was found last. The rows of a pipeline are mostly alike, and each line that is prefetched takes time. */
    private int expectedBytes = SMALL_ROW_BYTES;

    private long regrowAt = Long.MIN_VALUE;
    private boolean mayGrow = true;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private int prefetchSink;

    /** The upper half of a key's hash, followed by the row's position plus one; 0 for a free bucket. */
    private long[] index = new long[PROBES];

    /** @param bytesMax the largest capacity for rows; the index takes up to another 1/8 of it, or 32 bytes for each small row */
    RowCache(long bytesMax, MemoryAccount account) {
        // A position is an int.
        int bytes = (int) Math.min(bytesMax, Integer.MAX_VALUE);
        this.account = account;
        this.memory = account.reservation(Purpose.ROW_CACHE);
        this.blockBytes = Math.min(bytes / BLOCKS_MIN, BLOCK_BYTES_MAX);
        this.copiedBytesMax = Math.min(COPIED_BYTES_MAX, blockBytes / 64);
        this.filled = new int[Math.max(BLOCKS_MIN, bytes / BLOCK_BYTES_MAX)];
        this.live = new int[filled.length];
        this.ages = new int[filled.length];
        this.blocks = new byte[filled.length][];
        Arrays.fill(ages, UNUSED);
        Arrays.fill(blocks, NO_BLOCK);
    }

    /** @param needsValue false to leave out a long string or JSON document */
    @Nullable
    Row find(Key key, boolean needsValue) {
        int bucket = bucketOf(key);
        if (bucket < 0) {
            return null;
        }
        int position = position(index[bucket]);
        byte[] block = blocks[position / blockBytes];
        int at = position % blockBytes;
        int from = at + HEADER_BYTES + key.bytes().length;
        int length = rowLength(block, at);
        if (isStub(block, at)) {
            return needsValue ? null : Row.copyWithoutValue(block, from, length);
        }
        if (!needsValue && length > copiedBytesMax && Row.isFlatValue(block, from)) {
            return Row.copyWithoutValue(block, from, length);
        }
        Row row = Row.of(Arrays.copyOfRange(block, from, from + length));
        if (isOld(position / blockBytes)) {
            put(key, row, bucket);
        }
        return row;
    }

    /** For a row that is about to be replaced. Returns its bytes without copying them, so they are valid only until the cache is used again. */
    @Nullable
    ByteBuffer view(Key key) {
        int bucket = bucketOf(key);
        if (bucket < 0) {
            return null;
        }
        int position = position(index[bucket]);
        byte[] block = blocks[position / blockBytes];
        int at = position % blockBytes;
        return isStub(block, at)
                ? null
                : ByteBuffer.wrap(
                        block, at + HEADER_BYTES + key.bytes().length, rowLength(block, at));
    }

    /** For a row that is about to be replaced; see {@link Row#withoutValue}. */
    @Nullable
    Row findWithoutValue(Key key) {
        int bucket = bucketOf(key);
        if (bucket < 0) {
            return null;
        }
        int position = position(index[bucket]);
        byte[] block = blocks[position / blockBytes];
        int at = position % blockBytes;
        return Row.copyWithoutValue(
                block, at + HEADER_BYTES + key.bytes().length, rowLength(block, at));
    }

    /**
     * Loads the first cache lines of the keys' probable rows into the CPU cache. The CPU overlaps only the misses that are few instructions
     * apart, so each step has a loop of its own.
     *
     * @param positions gets a negative number for each key that has no row here
     */
    void prefetch(Key[] keys, int count, int[] positions) {
        long read = 0;
        for (int i = 0; i < count; i++) {
            read += index[bucket(keys[i].hash(), 0)];
        }
        for (int i = 0; i < count; i++) {
            positions[i] = probablePosition(keys[i].hash());
        }
        for (int i = 0; i < count; i++) {
            if (positions[i] >= 0) {
                byte[] block = blocks[positions[i] / blockBytes];
                int at = positions[i] % blockBytes;
                int last = Math.min(at + expectedBytes, blockBytes) - 1;
                read += block[at]
                        + block[Math.min(at + CACHE_LINE_BYTES, last)]
                        + block[Math.min(at + 2 * CACHE_LINE_BYTES, last)]
                        + block[Math.min(at + 3 * CACHE_LINE_BYTES, last)];
            }
        }
        prefetchSink += (int) read;
    }

    private int probablePosition(long hash) {
        for (int i = 0; i < PROBES; i++) {
            long entry = index[bucket(hash, i)];
            if (entry != 0 && entry >>> 32 == hash >>> 32) {
                return position(entry);
            }
        }
        return -1;
    }

    /** Replaces the row of this key. A row longer than a block is not kept. */
    void put(Key key, Row row) {
        put(key, row, bucketOf(key));
    }

    /** Replaces the row only if the cache has an older row of this key. */
    void replace(Key key, Row row) {
        int bucket = bucketOf(key);
        if (bucket >= 0) {
            put(key, row, bucket);
        }
    }

    /** @param existingBucket the key's bucket in the index; -1 if it has none */
    private void put(Key key, Row row, int existingBucket) {
        byte[] keyBytes = key.bytes();
        byte[] rowBytes = row.bytes();
        int spare = row.isPage() || row.holdsCollection()
                ? Math.min(rowBytes.length / 4, SPARE_BYTES_MAX)
                : 0;
        int length = HEADER_BYTES + keyBytes.length + rowBytes.length + spare;
        if (length > blockBytes) {
            remove(key);
            return;
        }
        if (existingBucket >= 0
                && overwrite(position(index[existingBucket]), keyBytes.length, rowBytes)) {
            return;
        }
        if (existingBucket >= 0) {
            forget(existingBucket);
        }
        if ((blockCount == 0 || filled[newest] + length > blockBytes) && !beginBlock(length)) {
            return;
        }
        byte[] block = blocks[newest];
        int at = filled[newest];
        Bytes.putLong(block, at, key.hash());
        Bytes.putInt(block, at + 8, spare << Short.SIZE | keyBytes.length);
        Bytes.putInt(block, at + 12, rowBytes.length);
        System.arraycopy(keyBytes, 0, block, at + HEADER_BYTES, keyBytes.length);
        System.arraycopy(rowBytes, 0, block, at + HEADER_BYTES + keyBytes.length, rowBytes.length);
        filled[newest] += length;
        live[newest] += length;
        rows++;
        addToIndex(entry(key.hash(), newest * blockBytes + at));
    }

    /** Overwrites a recent row of about the same length in place, so that frequently written keys do not evict others. */
    private boolean overwrite(int position, int keyLength, byte[] row) {
        byte[] block = blocks[position / blockBytes];
        int at = position % blockBytes;
        int spare = Bytes.getInt(block, at + 12) + spareBytes(block, at) - row.length;
        boolean fits = !isOld(position / blockBytes) && spare >= 0 && spare <= SPARE_BYTES_MAX;
        if (fits) {
            Bytes.putInt(block, at + 8, spare << Short.SIZE | keyLength);
            Bytes.putInt(block, at + 12, row.length);
            System.arraycopy(row, 0, block, at + HEADER_BYTES + keyLength, row.length);
        }
        return fits;
    }

    private static int keyLength(byte[] block, int at) {
        return Bytes.getInt(block, at + 8) & 0xffff;
    }

    private static int spareBytes(byte[] block, int at) {
        return (Bytes.getInt(block, at + 8) & ~(DEAD | STUB)) >>> Short.SIZE;
    }

    private static boolean isStub(byte[] block, int at) {
        return (Bytes.getInt(block, at + 8) & STUB) != 0;
    }

    /** Returns the length of the row with its value. */
    private static int rowLength(byte[] block, int at) {
        return Bytes.getInt(
                block, isStub(block, at) ? at + sizeOf(block, at) - STUB_TRAILER_BYTES : at + 12);
    }

    private static int sizeOf(byte[] block, int at) {
        return HEADER_BYTES
                + keyLength(block, at)
                + Bytes.getInt(block, at + 12)
                + spareBytes(block, at);
    }

    void remove(Key key) {
        int bucket = bucketOf(key);
        if (bucket >= 0) {
            forget(bucket);
        }
    }

    private void forget(int bucket) {
        int position = position(index[bucket]);
        byte[] block = blocks[position / blockBytes];
        int at = position % blockBytes;
        Bytes.putInt(block, at + 8, Bytes.getInt(block, at + 8) | DEAD);
        live[position / blockBytes] -= sizeOf(block, at);
        index[bucket] = 0;
    }

    /** Drops the oldest blocks while the memory budget needs their memory. */
    void shrink(long now) {
        int buckets = index.length;
        for (int i = 0; i < DROPS_PER_TURN && memory.mustShrink(); i++) {
            dropOldest();
            buckets = Math.min(buckets, bucketsFor(blockCount));
            memory.resize(bytesFor(blockCount, buckets));
            regrowAt = now + REGROW_NANOS;
        }
        resizeIndex(buckets);
        mayGrow = now >= regrowAt;
    }

    /** Makes a block with space for a row the newest. Returns false if the cache cannot have any. */
    private boolean beginBlock(int rowBytes) {
        int next = emptiest();
        if (next != UNUSED && live[next] <= Math.min(blockBytes / 2, blockBytes - rowBytes)) {
            // An index that is too small for the new rows would keep the blocks half dead.
            if (bucketsFor(blockCount) > index.length) {
                tryResize(blockCount);
            }
            compact(next, true, 0);
        } else if (tryGrow()) {
            next = blockOfAge(blockCount - 1);
        } else if (blockCount > 0) {
            next = blockOfAge(blockCount - 1);
            compact(next, false, Math.min(blockBytes / 4, blockBytes - rowBytes));
            oldAge = Math.max(1, blockCount / 2);
        } else {
            return false;
        }
        int age = ages[next];
        for (int block = 0; block < ages.length; block++) {
            ages[block] += ages[block] != UNUSED && ages[block] < age ? 1 : 0;
        }
        ages[next] = 0;
        newest = next;
        return true;
    }

    /** Returns the block with the fewest live bytes; {@link #UNUSED} if there is none. */
    private int emptiest() {
        int found = UNUSED;
        for (int block = 0; block < ages.length; block++) {
            if (ages[block] != UNUSED && (found == UNUSED || live[block] < live[found])) {
                found = block;
            }
        }
        return found;
    }

    private int blockOfAge(int age) {
        int block = 0;
        while (ages[block] != age) {
            block++;
        }
        return block;
    }

    /** Adds an empty block as the oldest. */
    private boolean tryGrow() {
        boolean grows = blockCount < blocks.length && tryResize(blockCount + 1);
        if (grows) {
            int added = blockOfAge(UNUSED);
            blocks[added] = new byte[blockBytes];
            ages[added] = blockCount++;
            oldAge = blocks.length / 2;
        }
        return grows;
    }

    /** Reserves the memory for this many blocks, and enlarges the index for them. */
    private boolean tryResize(int count) {
        int buckets = Math.max(index.length, bucketsFor(count));
        boolean fits = mayGrow && tryReserve(bytesFor(count, buckets));
        resizeIndex(fits ? buckets : index.length);
        return fits;
    }

    /** A shard may use what the others do not. If it has less than its fair share, they give memory back. */
    private boolean tryReserve(long bytes) {
        MemoryBudget budget = account.budget();
        long more = bytes - memory.bytes();
        boolean fits = budget.used(Purpose.ROW_CACHE) + more <= budget.limit(Purpose.ROW_CACHE)
                || bytes <= account.fairShare(Purpose.ROW_CACHE) && budget.fitsIntoReserve(more);
        memory.add(fits ? more : 0);
        return fits;
    }

    private long bytesFor(int count, int buckets) {
        return count == 0 ? 0 : (long) count * blockBytes + (long) Long.BYTES * buckets;
    }

    /** An index that is more than half full loses many keys. */
    private int bucketsFor(int count) {
        long expectedRows = blockCount == 0
                ? (long) count * blockBytes / SMALL_ROW_BYTES
                : rows * count / blockCount;
        long wanted = Math.max(2 * expectedRows, count * blockBytes / BYTES_PER_BUCKET);
        return (int) Math.max(PROBES, Math.min(BUCKETS_MAX, 2 * Long.highestOneBit(wanted)));
    }

    private void resizeIndex(int buckets) {
        if (index.length != buckets) {
            long[] old = index;
            index = new long[buckets];
            for (long entry : old) {
                if (entry != 0) {
                    addToIndex(entry);
                }
            }
        }
    }

    private void dropOldest() {
        int oldest = blockOfAge(--blockCount);
        compact(oldest, false, 0);
        blocks[oldest] = NO_BLOCK;
        ages[oldest] = UNUSED;
    }

    /**
     * Moves the live rows of a block to its start, or evicts them.
     *
     * @param stubBytesMax the space for the stubs of evicted rows
     */
    private void compact(int number, boolean keepsRows, int stubBytesMax) {
        byte[] block = blocks[number];
        int start = number * blockBytes;
        int kept = 0;
        for (int at = 0, size; at < filled[number]; at += size) {
            size = sizeOf(block, at);
            long hash = Bytes.getLong(block, at);
            int keptBytes = 0;
            if ((Bytes.getInt(block, at + 8) & DEAD) == 0) {
                keptBytes = keepsRows ? size : shrinkToStub(block, at, stubBytesMax - kept);
                index[bucketWith(entry(hash, start + at))] =
                        keptBytes > 0 ? entry(hash, start + kept) : 0;
            }
            if (keptBytes > 0) {
                System.arraycopy(block, at, block, kept, keptBytes);
                kept += keptBytes;
            } else {
                rows--;
            }
        }
        filled[number] = kept;
        live[number] = kept;
    }

    /** Returns the size of the stub; 0 if the row gets none, or its stub has lasted long enough. */
    private static int shrinkToStub(byte[] block, int at, int bytesMax) {
        int keyLength = keyLength(block, at);
        int from = at + HEADER_BYTES + keyLength;
        int length = rowLength(block, at);
        int stubLength = Row.valueOffset(block, from) + STUB_TRAILER_BYTES;
        int size = HEADER_BYTES + keyLength + stubLength;
        int evictionsLeft = isStub(block, at)
                ? Bytes.getInt(block, at + size - Integer.BYTES) - 1
                : length / (STUB_SHARE_DIVISOR * size);
        if (evictionsLeft == 0 || size > bytesMax || !Row.isFlatValue(block, from)) {
            return 0;
        }
        Bytes.putInt(block, at + 8, STUB | keyLength);
        Bytes.putInt(block, at + 12, stubLength);
        Bytes.putInt(block, at + size - STUB_TRAILER_BYTES, length);
        Bytes.putInt(block, at + size - Integer.BYTES, evictionsLeft);
        return size;
    }

    private int bucketWith(long entry) {
        for (int i = 0; i < PROBES; i++) {
            if (index[bucket(entry, i)] == entry) {
                return bucket(entry, i);
            }
        }
        throw new InvariantViolation("the index of the row cache lacks a live row");
    }

    private boolean isOld(int block) {
        return ages[block] >= oldAge;
    }

    private int bucketOf(Key key) {
        for (int i = 0; i < PROBES; i++) {
            int bucket = bucket(key.hash(), i);
            long entry = index[bucket];
            if (entry != 0 && entry >>> 32 == key.hash() >>> 32 && hasKeyAt(key, position(entry))) {
                return bucket;
            }
        }
        return -1;
    }

    private boolean hasKeyAt(Key key, int position) {
        byte[] block = blocks[position / blockBytes];
        int at = position % blockBytes;
        int length = key.bytes().length;
        int from = at + HEADER_BYTES;
        expectedBytes = sizeOf(block, at);
        return keyLength(block, at) == length
                && Arrays.equals(block, from, from + length, key.bytes(), 0, length);
    }

    private void addToIndex(long entry) {
        int i = 0;
        while (i < PROBES - 1 && index[bucket(entry, i)] != 0) {
            i++;
        }
        if (index[bucket(entry, i)] != 0) {
            forget(bucket(entry, i));
        }
        index[bucket(entry, i)] = entry;
    }

    /** Uses the half of the hash that an entry has too, so that the index can be resized without reading rows. */
    private int bucket(long hash, int i) {
        return (int) (hash >>> 32) + i & index.length - 1;
    }

    private static long entry(long hash, int position) {
        return hash >>> 32 << 32 | position + 1;
    }

    private static int position(long entry) {
        return (int) entry - 1;
    }
}
