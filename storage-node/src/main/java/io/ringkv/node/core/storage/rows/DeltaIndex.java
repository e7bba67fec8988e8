package io.ringkv.node.core.storage.rows;

/**
 * The hash table of the {@link DeltaLog}. It has the newest entry of each chain, and fills the remaining buckets with
 * keys that were written recently. Those may be replaced at any time. A bucket is two longs: the key's hash, and the
 * address of the entry followed by the 16-bit size of the chain.
 */
final class DeltaIndex {
    static final int NO_BUCKET = -1;

    /** A key can be in this many buckets, which fill one cache line. */
    private static final int WAYS = 4;

    private static final int SIZE_BITS = 16;

    private final DeltaBlocks blocks;
    private final int bucketsMin;

    /** Empty until it is first needed. */
    private long[] table = {};

    private int nextVictim;

    DeltaIndex(DeltaBlocks blocks, long buckets) {
        this.blocks = blocks;
        this.bucketsMin = (int) Long.highestOneBit(Math.max(4 * WAYS, buckets));
    }

    long bytes() {
        return (long) Long.BYTES * table.length;
    }

    /** Returns the key's bucket, or {@link #NO_BUCKET}. */
    int find(Key key) {
        return find(key, DeltaBlocks.NONE);
    }

    /** @param knownEntry an entry that has this key, and so need not be read */
    int find(Key key, long knownEntry) {
        int found = NO_BUCKET;
        for (int way = 0; way < WAYS && table.length > 0; way++) {
            int bucket = bucket(key.hash(), way);
            if (table[bucket] != key.hash()) {
                continue;
            }
            if (newest(bucket) == DeltaBlocks.NONE) {
                found = bucket;
            } else if (newest(bucket) == knownEntry || blocks.hasKey(newest(bucket), key.bytes())) {
                return bucket;
            }
        }
        return found;
    }

    /** The array is not aligned to cache lines, so a key's buckets may be in two. */
    long prefetch(long hash) {
        return table.length == 0 ? 0 : table[bucket(hash, 0)] + table[bucket(hash, WAYS - 1) + 1];
    }

    boolean has(long hash) {
        return firstWith(hash) != NO_BUCKET;
    }

    /** Returns the newest entry of a chain whose key has this hash, or {@link DeltaBlocks#NONE}. */
    long newestWith(long hash) {
        return newest(firstWith(hash));
    }

    private int firstWith(long hash) {
        for (int way = 0; way < WAYS && table.length > 0; way++) {
            if (table[bucket(hash, way)] == hash) {
                return bucket(hash, way);
            }
        }
        return NO_BUCKET;
    }

    /** Returns {@link #NO_BUCKET} if all buckets that the key could take have chains. */
    int add(long hash) {
        if (table.length == 0) {
            table = new long[2 * bucketsMin];
        }
        int found = NO_BUCKET;
        nextVictim++;
        for (int way = 0; way < WAYS; way++) {
            int bucket = bucket(hash, nextVictim + way & WAYS - 1);
            if (newest(bucket) == DeltaBlocks.NONE && (found == NO_BUCKET || table[bucket] == 0)) {
                found = bucket;
            }
        }
        if (found != NO_BUCKET) {
            table[found] = hash;
        }
        return found;
    }

    /** Doubles the table, for stored chains from a process with more memory. */
    void grow() {
        long[] old = table;
        table = new long[2 * old.length];
        for (int bucket = 0; bucket < old.length; bucket += 2) {
            if (old[bucket + 1] != 0) {
                table[add(old[bucket]) + 1] = old[bucket + 1];
            }
        }
    }

    /** Returns {@link DeltaBlocks#NONE} if there is no bucket, or it has no chain. */
    long newest(int bucket) {
        return bucket == NO_BUCKET ? DeltaBlocks.NONE : table[bucket + 1] >>> SIZE_BITS;
    }

    int chainBytes(int bucket) {
        return (int) table[bucket + 1] & (1 << SIZE_BITS) - 1;
    }

    void set(int bucket, long newest, int chainBytes) {
        table[bucket + 1] = newest << SIZE_BITS | chainBytes;
    }

    private int bucket(long hash, int way) {
        return ((int) hash & table.length - 2 * WAYS) + 2 * way;
    }
}
