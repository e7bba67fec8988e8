package io.ringkv.redis.collection.bloom;

import io.ringkv.redis.tree.Head;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A scalable Bloom filter. When a layer is full, a larger one with half its error rate is added, so that the sum of their
 * rates stays below the requested one.
 *
 * <p>A filter keeps the layout with which it was created, because its items cannot be recovered from its bits.
 */
public sealed interface BloomFilter permits ClassicFilter, BlockedFilter {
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

    /** Returns null if the head is empty. */
    static @Nullable BloomFilter open(Head head) {
        BloomFilter classic = ClassicFilter.open(head);
        return classic == null ? BlockedFilter.open(head) : classic;
    }

    /** @param head an empty one */
    static BloomFilter create(
            Head head, long capacity, double errorRate, int expansion, boolean scales) {
        return ClassicFilter.create(head, ClassicHeader.of(capacity, errorRate, expansion, scales));
    }

    /** Whether a filter can be created from this first chunk of a dump. */
    static boolean isHeader(byte[] chunk) {
        return ClassicHeader.decode(chunk) != null || BlockedFilter.isHeader(chunk);
    }

    /**
     * Creates a filter without set bits.
     *
     * @param head an empty one
     * @param chunk one for which {@link #isHeader} holds
     */
    static void loadHeader(Head head, byte[] chunk) {
        ClassicHeader header = ClassicHeader.decode(chunk);
        if (header == null) {
            BlockedFilter.loadHeader(head, chunk);
        } else {
            ClassicFilter.create(head, header);
        }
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
