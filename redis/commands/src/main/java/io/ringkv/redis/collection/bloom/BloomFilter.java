package io.ringkv.redis.collection.bloom;

import java.util.List;

/**
 * A scalable Bloom filter. When a layer is full, a larger one with half its error rate is added, so that the sum of their
 * rates stays below the requested one.
 */
public interface BloomFilter {
    int LAYERS_MAX = 1_000;
    int EXPANSION_MAX = 32_768;
    long CAPACITY_MAX = 1L << 40;

    /** The expansion of a filter that does not grow. */
    int NONSCALING = 0;

    enum Addition {
        ADDED,
        PRESENT,
        FULL
    }

    interface Layer {
        long capacity();

        /** Returns the number of items that were added. */
        long items();

        /** Returns the number of bits that an item sets. */
        int hashes();

        long bytes();

        /** Returns the line of {@code BF.DEBUG}. */
        String describe();
    }

    List<? extends Layer> layers();

    /** Returns how many times the capacity of a layer that of the next one is, or {@link #NONSCALING}. */
    int expansion();

    /** Returns the size that {@code BF.INFO} reports. */
    long bytes();

    boolean contains(byte[] item);

    Addition add(byte[] item);

    /** Returns the header for the cursor 0, then the bits, and at last a chunk with the cursor 0. */
    FilterChunk dump(long cursor);

    /** Returns false if the chunk does not fit the filter. Layers that were added during the dump are skipped. */
    boolean loadBits(FilterChunk chunk);
}
