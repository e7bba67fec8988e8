package io.ringkv.redis.collection;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.redis.wire.Doubles;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Turns a stored collection or paged string into the Redis commands that rebuild it from nothing, one command at a time. A missing page
 * causes a {@code DamagedCollectionException}.
 */
public final class CollectionDump {
    private static final int ELEMENTS_MAX = 4_000;

    private final byte[] key;
    private final String command;

    /** The arguments of each element. They are whole commands unless all elements have the same command. */
    private final Iterator<List<byte[]>> elements;

    private JsonValue.@Nullable Reader documentReader;

    public CollectionDump(byte[] key, Row row, PageReader pages) {
        ValueType type = Objects.requireNonNull(row.type());
        Head trees = new Head(new PageBuffer(pages), type == ValueType.JSON ? null : row);
        this.key = key;
        this.command = switch (type) {
            case HASH -> row.fieldExpiry() == null ? "HSET" : "";
            case LIST -> "RPUSH";
            case SET -> "SADD";
            case ZSET -> "ZADD";
            case STREAM, STRING, JSON, BLOOM -> "";
        };
        this.elements = switch (type) {
            case STREAM -> new StreamDump(key, new StreamValue(trees));
            case JSON -> document(new JsonValue(new PageBuffer(pages), row));
            case BLOOM -> chunks(key, Objects.requireNonNull(BloomFilters.open(trees)));
            case STRING -> ranges(key, new StringValue(new PageBuffer(pages), row));
            default ->
                (command.isEmpty() ? fields(key, new HashValue(trees)) : elements(type, trees))
                        .iterator();
        };
    }

    private Iterator<List<byte[]>> document(JsonValue document) {
        ByteBuffer text = ByteBuffer.allocate(Math.toIntExact(document.length()));
        documentReader = document.new Reader(document.root(), piece -> text.put(piece.buffer()));
        return Stream.of(text.array())
                .map(whole -> CollectionPart.withKey(CollectionPart.document(whole), key))
                .iterator();
    }

    private static Iterator<List<byte[]>> ranges(byte[] key, StringValue string) {
        return Stream.concat(
                        Stream.of(Extent.lastZero(string.length())),
                        StreamSupport.stream(
                                        string.extents(0, string.length()).spliterator(), false)
                                .map(ExtentView::copy))
                .map(extent -> CollectionPart.withKey(extent.toCommand(), key))
                .iterator();
    }

    private static Iterator<List<byte[]>> chunks(byte[] key, BloomFilter filter) {
        return Stream.iterate(
                        filter.dump(0),
                        chunk -> !chunk.isEnd(),
                        chunk -> filter.dump(chunk.cursor()))
                .map(chunk -> CollectionPart.withKey(chunk.toCommand(), key))
                .iterator();
    }

    /** Expired fields are included, because skipping millions of them would be one long step. */
    private static Iterable<List<byte[]>> fields(byte[] key, HashValue hash) {
        return Iterables.map(
                hash.entries(),
                field -> CollectionPart.withKey(
                        ExpiringField.toCommand(
                                field.key(), field.value(), hash.deadline(field.key())),
                        key));
    }

    private static Iterable<List<byte[]>> elements(ValueType type, Head head) {
        if (type == ValueType.LIST) {
            ListValue list = new ListValue(head);
            return Iterables.map(list.range(0, list.size(), false), List::of);
        }
        if (type == ValueType.ZSET) {
            SortedSetValue set = new SortedSetValue(head);
            return Iterables.map(
                    set.range(0, set.size(), false),
                    each -> List.of(Doubles.text(each.score()), each.member()));
        }
        return Iterables.map(
                new HashValue(head).entries(),
                entry -> type == ValueType.HASH
                        ? List.of(entry.key(), entry.value())
                        : List.of(entry.key()));
    }

    /** Reads a little more of a JSON document, which is a single command. Returns whether {@link #next} may be called. */
    public boolean prepare() {
        if (documentReader == null || documentReader.isDone()) {
            return true;
        }
        documentReader.readNext();
        return false;
    }

    public boolean hasNext() {
        return elements.hasNext();
    }

    /** Returns the next command. It ends with the element that brings it to this size. */
    public List<byte[]> next(int bytesMax) {
        if (command.isEmpty()) {
            return elements.next();
        }
        List<byte[]> words =
                new ArrayList<>(List.of(command.getBytes(StandardCharsets.US_ASCII), key));
        long bytes = 0;
        int count = 0;
        do {
            for (byte[] word : elements.next()) {
                words.add(word);
                bytes += word.length;
            }
        } while (++count < ELEMENTS_MAX && bytes < bytesMax && elements.hasNext());
        return words;
    }
}
