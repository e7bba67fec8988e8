package io.ringkv.cli.command.transfer.rdb;

import static io.ringkv.cli.command.transfer.content.KeyCalls.words;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.ExpiringField;
import io.ringkv.model.keys.PartBuilder;
import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.json.ForeignDocument;
import io.ringkv.redis.rdb.ValueSink;
import io.ringkv.redis.wire.Doubles;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

/** Turns a collection or a long string into the parts that write it, and holds any other string. */
final class PartsOfValue implements ValueSink, AutoCloseable {
    private final byte[] key;
    private final long expiryMs;
    private final LongUnaryOperator deadlines;
    private final Consumer<CollectionPart> consumer;
    private final Set<String> omitted = new TreeSet<>();

    private ValueType type = ValueType.STRING;
    private byte @Nullable [] string;
    private @Nullable PartBuilder parts;
    private List<byte[]> elements = new ArrayList<>();
    private long elementBytes;
    private boolean hasEntries;
    private boolean hasPassedParts;
    private byte[] group = {};
    private @Nullable ForeignDocument document;

    /** The bits of a Bloom filter wait until its header is complete, which a server needs first. */
    private @Nullable CommandSpool filterBits;

    /** @param deadlines returns the deadline that a field gets for its stored one */
    PartsOfValue(
            byte[] key,
            long expiryMs,
            LongUnaryOperator deadlines,
            Consumer<CollectionPart> consumer) {
        this.key = key;
        this.expiryMs = expiryMs;
        this.deadlines = deadlines;
        this.consumer = consumer;
    }

    @Override
    public void begin(ValueType valueType) {
        type = valueType;
        parts = type == ValueType.STRING ? null : new PartBuilder(key, type, expiryMs);
        filterBits = type == ValueType.BLOOM ? new CommandSpool() : null;
    }

    @Override
    public void element(byte[] element) {
        if (type == ValueType.STRING) {
            string = element;
        } else if (type == ValueType.JSON) {
            document = new ForeignDocument(element);
            add(CollectionPart.document(element));
        } else {
            addElement(List.of(element));
        }
    }

    @Override
    public void longString(int length) {
        parts = new PartBuilder(key, type, expiryMs);
        add(Extent.lastZero(length).toCommand());
    }

    @Override
    public void extent(Extent extent) {
        extent.split(
                PartBuilder.HOLE_BYTES_MIN, PartBuilder.BYTES, piece -> add(piece.toCommand()));
    }

    @Override
    public void field(byte[] name, byte[] value, long deadlineMs) {
        if (deadlineMs == Row.NEVER) {
            addElement(List.of(name, value));
        } else {
            add(ExpiringField.toCommand(name, value, deadlines.applyAsLong(deadlineMs)));
        }
    }

    @Override
    public void scored(byte[] member, double score) {
        addElement(List.of(Doubles.text(score), member));
    }

    private void addElement(List<byte[]> words) {
        for (byte[] word : words) {
            elements.add(word);
            elementBytes += PartBuilder.WORD_BYTES + word.length;
        }
        if (elementBytes >= PartBuilder.BYTES) {
            addElementsCommand();
        }
    }

    private void addElementsCommand() {
        List<byte[]> command = words(CollectionPart.commandNames(type).get(0));
        command.addAll(elements);
        elements = new ArrayList<>();
        elementBytes = 0;
        add(command);
    }

    @Override
    public void entry(StreamEntry entry) {
        List<byte[]> command = words("XADD", entry.id());
        command.addAll(entry.fields());
        hasEntries = true;
        add(command);
    }

    @Override
    public void counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) {
        if (!hasEntries) {
            add(CollectionPart.emptyStream());
        }
        add(words("XSETID", lastId, "ENTRIESADDED", entriesAdded, "MAXDELETEDID", maxDeletedId));
    }

    @Override
    public void group(byte[] name, StreamId lastDelivered, long entriesRead) {
        group = name;
        add(words("XGROUP", "CREATE", name, lastDelivered, "ENTRIESREAD", entriesRead));
    }

    @Override
    public void consumer(byte[] name, long seenMs, long activeMs) {
        add(words("XGROUP", "CREATECONSUMER", group, name));
    }

    @Override
    public void pending(ConsumerGroup.Pending pending) {
        List<byte[]> command =
                words("XCLAIM", group, pending.consumer(), 0, pending.id(), "FORCE", "JUSTID");
        command.addAll(words("TIME", pending.deliveredMs(), "RETRYCOUNT", pending.deliveries()));
        add(command);
    }

    @Override
    public void filterBits(FilterChunk chunk) {
        Objects.requireNonNull(filterBits).add(chunk.toCommand());
    }

    @Override
    public void filterHeader(ClassicHeader header) {
        add(new FilterChunk(FilterChunk.HEADER_CURSOR, header.encode()).toCommand());
        Objects.requireNonNull(filterBits).forEach(this::add);
    }

    @Override
    public void omitted(String detail) {
        omitted.add(detail);
    }

    private void add(List<byte[]> command) {
        PartBuilder builder = Objects.requireNonNull(parts);
        if (builder.isFull()) {
            hasPassedParts = true;
            consumer.accept(builder.build(true));
        }
        builder.add(command);
    }

    /** Passes on the last part of a collection. Returns the value of a string, and otherwise null. */
    byte @Nullable [] finish() {
        if (!elements.isEmpty()) {
            addElementsCommand();
        }
        if (parts != null && !parts.isEmpty()) {
            consumer.accept(parts.build(false));
        }
        return string;
    }

    ValueType type() {
        return type;
    }

    /** Returns why RingKV cannot store the value, although it could be read; empty if it can. */
    String problem() {
        return document == null ? "" : document.problem();
    }

    /** See {@link ForeignDocument#rounding}. */
    String rounding() {
        return document == null ? "" : document.rounding();
    }

    boolean hasPassedParts() {
        return hasPassedParts;
    }

    Set<String> omitted() {
        return omitted;
    }

    @Override
    public void close() {
        if (filterBits != null) {
            filterBits.close();
        }
    }
}
