package io.ringkv.redis.rdb;

import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;

import org.jspecify.annotations.Nullable;

import java.io.OutputStream;
import java.util.Objects;

/**
 * Encodes one value. RDB puts the number of elements before them, so the elements go to a buffer, and the count is
 * written last.
 */
public final class ValueWriter implements ValueSink {
    private final RdbOutput body;
    private final StreamWriter stream;
    private final RdbTarget target;
    private final boolean hasDeadlines;
    private ValueType type = ValueType.STRING;
    private long count;
    private @Nullable FilterWriter filter;

    /** The length of a long string, which is compressed; otherwise 0. */
    private int stringLength;

    private int stringPosition;
    private long compressedBytes;

    /** @param hasDeadlines whether the value is a hash with deadlines, which has another encoding */
    public ValueWriter(OutputStream buffer, RdbTarget target, boolean hasDeadlines) {
        this.target = target;
        this.hasDeadlines = hasDeadlines;
        body = new RdbOutput(buffer);
        stream = new StreamWriter(body, target);
    }

    @Override
    public void begin(ValueType valueType) {
        type = valueType;
    }

    @Override
    public void element(byte[] element) {
        count++;
        body.string(element);
        if (type == ValueType.JSON) {
            body.number(ModuleData.END);
        }
    }

    @Override
    public void longString(int length) {
        stringLength = length;
    }

    @Override
    public void extent(Extent extent) {
        byte[] compressed = Lzf.compress(extent.offset() - stringPosition, extent.bytes());
        body.bytes(compressed);
        compressedBytes += compressed.length;
        stringPosition = extent.end();
    }

    @Override
    public void field(byte[] name, byte[] value, long deadlineMs) {
        if (hasDeadlines && !target.hasValkeyFormat()) {
            body.number(deadlineMs);
        }
        element(name);
        body.string(value);
        if (hasDeadlines && target.hasValkeyFormat()) {
            body.littleEndian(deadlineMs == Row.NEVER ? -1 : deadlineMs, Long.BYTES);
        }
    }

    @Override
    public void scored(byte[] member, double score) {
        element(member);
        body.littleEndian(Double.doubleToLongBits(score), Long.BYTES);
    }

    @Override
    public void entry(StreamEntry entry) {
        stream.entry(entry);
    }

    @Override
    public void counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) {
        stream.counters(lastId, maxDeletedId, entriesAdded);
    }

    @Override
    public void group(byte[] name, StreamId lastDelivered, long entriesRead) {
        stream.group(name, lastDelivered, entriesRead);
    }

    @Override
    public void consumer(byte[] name, long seenMs, long activeMs) {
        stream.consumer(name, seenMs);
    }

    @Override
    public void pending(ConsumerGroup.Pending pending) {
        stream.pending(pending);
    }

    @Override
    public void filterHeader(ClassicHeader header) {
        filter = new FilterWriter(body, header);
    }

    @Override
    public void filterBits(FilterChunk chunk) {
        Objects.requireNonNull(filter).bits(chunk);
    }

    Encoding encoding() {
        return switch (type) {
            case STRING -> Encoding.STRING;
            case HASH -> hasDeadlines ? hashWithDeadlines() : Encoding.HASH;
            case LIST -> Encoding.LIST;
            case SET -> Encoding.SET;
            case ZSET -> Encoding.ZSET;
            case STREAM -> Encoding.STREAM_WITH_COUNTERS;
            case JSON, BLOOM -> Encoding.MODULE;
        };
    }

    private Encoding hashWithDeadlines() {
        return target.hasValkeyFormat()
                ? Encoding.VALKEY_HASH_WITH_EXPIRY
                : Encoding.HASH_WITH_EXPIRY;
    }

    /** Completes the buffer, and writes what must precede it. */
    void finish(RdbOutput before) {
        if (hasDeadlines && !target.hasValkeyFormat()) {
            // The deadlines are stored as 1 plus their distance from this time.
            before.littleEndian(1, Long.BYTES);
        }
        if (stringLength > 0) {
            extent(new Extent(stringLength, new byte[0]));
            before.unsignedByte(RdbInput.COMPRESSED).number(compressedBytes).number(stringLength);
        } else if (type == ValueType.JSON) {
            before.number(ModuleData.id(type.typeName(), DocumentReader.TEXT));
            before.number(ModuleData.STRING);
        } else if (type == ValueType.BLOOM) {
            Objects.requireNonNull(filter).finish();
            before.number(ModuleData.id(type.typeName(), FilterReader.VERSION));
        } else if (type != ValueType.STRING) {
            before.number(type == ValueType.STREAM ? stream.finish() : count);
        }
    }
}
