package io.ringkv.redis.rdb;

import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;

/**
 * Receives one value piece by piece, so that nobody has to hold all of it. A stream has its entries in order, then its
 * counters, then each group with its consumers and pending entries. A piece is ignored by default.
 */
public interface ValueSink {
    ValueSink NONE = new ValueSink() {};

    /** Comes first. */
    default void begin(ValueType type) {}

    /** Receives a string, a JSON text, or an element of a list or a set. */
    default void element(byte[] element) {}

    /** Announces a string that is too long for {@link #element}. Its extents follow in order, and the rest is zero. */
    default void longString(int length) {}

    default void extent(Extent extent) {}

    /** @param deadlineMs {@link Row#NEVER} for none */
    default void field(byte[] name, byte[] value, long deadlineMs) {}

    default void scored(byte[] member, double score) {}

    default void entry(StreamEntry entry) {}

    default void counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) {}

    default void group(byte[] name, StreamId lastDelivered, long entriesRead) {}

    /** @param activeMs -1 for never */
    default void consumer(byte[] name, long seenMs, long activeMs) {}

    default void pending(ConsumerGroup.Pending pending) {}

    /** A {@link ValueWriter} needs it before the bits. A reader passes it after them, because RDB has it in between. */
    default void filterHeader(ClassicHeader header) {}

    /** Receives the chunks of a Bloom filter in order. The rest of its bits is zero. */
    default void filterBits(FilterChunk chunk) {}

    /** Is told of a detail that RingKV lacks, and without which the value is still usable. */
    default void omitted(String detail) {}
}
