package io.ringkv.redis.collection;

import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.collection.bloom.ClassicFilter;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.legacy.BlockedFilter;
import io.ringkv.redis.tree.Head;

import org.jspecify.annotations.Nullable;

/** Opens Bloom filters. Each keeps the layout with which it was created, because its items cannot be recovered from its bits. */
public final class BloomFilters {
    private BloomFilters() {}

    /** Returns null if the head is empty. */
    public static @Nullable BloomFilter open(Head head) {
        BloomFilter classic = ClassicFilter.open(head);
        return classic == null ? BlockedFilter.open(head) : classic;
    }

    /** @param head an empty one */
    public static BloomFilter create(
            Head head, long capacity, double errorRate, int expansion, boolean scales) {
        return ClassicFilter.create(head, ClassicHeader.of(capacity, errorRate, expansion, scales));
    }

    /** Whether a filter can be created from this first chunk of a dump. */
    public static boolean isHeader(byte[] chunk) {
        return ClassicHeader.decode(chunk) != null || BlockedFilter.isHeader(chunk);
    }

    /**
     * Creates a filter without set bits.
     *
     * @param head an empty one
     * @param chunk one for which {@link #isHeader} holds
     */
    public static void loadHeader(Head head, byte[] chunk) {
        ClassicHeader header = ClassicHeader.decode(chunk);
        if (header == null) {
            BlockedFilter.loadHeader(head, chunk);
        } else {
            ClassicFilter.create(head, header);
        }
    }
}
