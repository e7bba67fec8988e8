package io.ringkv.redis.rdb;

import io.ringkv.model.record.Row;
import io.ringkv.model.value.Extent;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.rdb.PackedList.Layout;
import io.ringkv.redis.wire.Doubles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Consumer;

/** Reads one value in any encoding. It reads to the end even of a value that RingKV cannot store. */
final class ValueReader {
    static final String TOO_LONG = "value longer than ";

    private static final byte[] EMPTY = {};
    private static final int PLAIN_NODE = 1;
    private static final int PACKED_NODE = 2;
    private static final int ARRAY_INTEGER = 1;
    private static final int ARRAY_DOUBLE = 2;
    private static final int ARRAY_SHORT_STRING = 3;
    private static final String VALKEY_FILTER = "bloomfltr";
    private static final int SCORE_NAN = 253;
    private static final int SCORE_INFINITE = 254;

    @FunctionalInterface
    interface Step {
        void read() throws IOException;
    }

    @FunctionalInterface
    interface PackedStep {
        void read(PackedList list) throws IOException;
    }

    private final RdbInput in;
    private final int elementBytesMax;
    private final int stringBytesMax;
    private ValueSink sink;
    private String unsupported = "";

    private ValueReader(RdbInput in, Limits limits, ValueSink sink) {
        this.in = in;
        this.elementBytesMax = limits.valueBytesMax();
        this.stringBytesMax = limits.stringBytesMax();
        this.sink = sink;
    }

    /** Returns why RingKV cannot store the value, of which the sink may have got a part; empty if it can. */
    static String read(RdbInput in, Encoding encoding, Limits limits, ValueSink sink)
            throws IOException {
        ValueReader reader = new ValueReader(in, limits, sink);
        reader.read(encoding);
        return reader.unsupported;
    }

    private void read(Encoding encoding) throws IOException {
        switch (encoding) {
            case STRING -> begin(ValueType.STRING).stringValue();
            case LIST -> begin(ValueType.LIST).repeat(this::element);
            case LIST_ZIPLIST -> begin(ValueType.LIST).elements(Layout.ZIPLIST);
            case LIST_OF_ZIPLISTS -> begin(ValueType.LIST).repeat(() -> elements(Layout.ZIPLIST));
            case LIST_OF_LISTPACKS -> begin(ValueType.LIST).repeat(this::listNode);
            case SET -> begin(ValueType.SET).repeat(this::element);
            case SET_INTSET -> begin(ValueType.SET).elements(Layout.INTSET);
            case SET_LISTPACK -> begin(ValueType.SET).elements(Layout.LISTPACK);
            case ZSET_TEXT_SCORES ->
                begin(ValueType.ZSET).repeat(() -> scored(string(), textScore()));
            case ZSET -> begin(ValueType.ZSET).repeat(() -> scored(string(), binaryScore()));
            case ZSET_ZIPLIST -> begin(ValueType.ZSET).packed(Layout.ZIPLIST, this::scored);
            case ZSET_LISTPACK -> begin(ValueType.ZSET).packed(Layout.LISTPACK, this::scored);
            case HASH -> begin(ValueType.HASH).repeat(this::field);
            case HASH_ZIPLIST -> begin(ValueType.HASH).packed(Layout.ZIPLIST, this::field);
            case HASH_LISTPACK -> begin(ValueType.HASH).packed(Layout.LISTPACK, this::field);
            case VALKEY_HASH_WITH_EXPIRY ->
                begin(ValueType.HASH).repeat(() -> field(string(), string(), valkeyDeadline()));
            case EARLY_HASH_WITH_EXPIRY -> begin(ValueType.HASH).fieldsWithExpiry(1);
            case HASH_WITH_EXPIRY ->
                begin(ValueType.HASH).fieldsWithExpiry(in.littleEndian(Long.BYTES));
            case EARLY_HASH_LISTPACK_WITH_EXPIRY -> begin(ValueType.HASH).packedFieldsWithExpiry();
            case HASH_LISTPACK_WITH_EXPIRY -> {
                // The earliest deadline.
                in.skip(Long.BYTES);
                begin(ValueType.HASH).packedFieldsWithExpiry();
            }
            case STREAM,
                    STREAM_WITH_COUNTERS,
                    STREAM_WITH_ACTIVE_TIMES,
                    STREAM_WITH_PRODUCERS,
                    STREAM_WITH_NACKS ->
                new StreamReader(in, encoding, begin(ValueType.STREAM)).read();
            case MODULE -> module();
            case ARRAY -> {
                skipArray();
                refuse("type array");
            }
        }
    }

    private void module() throws IOException {
        ModuleData data = new ModuleData(in);
        try {
            moduleValue(data);
            data.requireEnd();
        } catch (UnsupportedValueException e) {
            refuse(e.reason());
            data.skipRest();
        }
    }

    private void moduleValue(ModuleData data) throws IOException, UnsupportedValueException {
        String type = data.typeName();
        if (type.equals(ValueType.JSON.typeName())) {
            begin(ValueType.JSON).element(new DocumentReader(data, elementBytesMax).read());
        } else if (type.equals(ValueType.BLOOM.typeName())) {
            new FilterReader(data, begin(ValueType.BLOOM).sink).read();
        } else if (type.equals(VALKEY_FILTER)) {
            begin(ValueType.BLOOM);
            throw new UnsupportedValueException("type " + type + ", a Bloom filter of Valkey");
        } else {
            throw new UnsupportedValueException("type " + type);
        }
    }

    private void skipArray() throws IOException {
        long count = in.length();
        boolean hasInsertPosition = in.length() != 0;
        if (hasInsertPosition) {
            in.number();
        }
        for (long i = 0; i < count; i++) {
            // The element's index.
            in.number();
            long tag = in.length();
            RdbException.require(tag <= ARRAY_SHORT_STRING, "an array");
            if (tag == ARRAY_INTEGER || tag == ARRAY_DOUBLE) {
                in.skip(Long.BYTES);
            } else {
                in.skipString();
            }
        }
    }

    private ValueReader begin(ValueType type) {
        sink.begin(type);
        return this;
    }

    /** Ask again for each piece: the sink gets nothing after {@link #refuse}. */
    ValueSink sink() {
        return sink;
    }

    void refuse(String reason) {
        unsupported = unsupported.isEmpty() ? reason : unsupported;
        sink = ValueSink.NONE;
    }

    boolean isRefused() {
        return !unsupported.isEmpty();
    }

    /** Reads a count, and then that many items. */
    void repeat(Step item) throws IOException {
        for (long left = in.length(); left > 0; left--) {
            item.read();
        }
    }

    /** Reads a compact encoding, with one step for each of its items. */
    void packed(Layout layout, PackedStep item) throws IOException {
        // It may hold one element of the maximum length, and small ones.
        byte[] bytes = in.string(2 * elementBytesMax);
        if (bytes == null) {
            tooLong();
            return;
        }
        for (PackedList list = new PackedList(layout, bytes); list.hasNext(); ) {
            item.read(list);
        }
    }

    byte[] string() throws IOException {
        byte[] string = in.string(elementBytesMax);
        return string == null ? tooLong() : string;
    }

    byte[] string(PackedList list) throws IOException {
        byte[] string = list.next();
        return string.length > elementBytesMax ? tooLong() : string;
    }

    private byte[] tooLong() {
        refuse(TOO_LONG + elementBytesMax + " bytes");
        return EMPTY;
    }

    private void stringValue() throws IOException {
        byte[] whole = in.string(elementBytesMax, this::longString);
        if (whole != null) {
            element(whole);
        }
    }

    private @Nullable Consumer<Extent> longString(long length) {
        if (length > stringBytesMax) {
            refuse(TOO_LONG + stringBytesMax + " bytes");
            return null;
        }
        sink.longString((int) length);
        return sink::extent;
    }

    private void element() throws IOException {
        element(string());
    }

    private void element(byte[] element) {
        sink.element(element);
    }

    private void elements(Layout layout) throws IOException {
        packed(layout, list -> element(string(list)));
    }

    private void listNode() throws IOException {
        long kind = in.length();
        RdbException.require(kind == PLAIN_NODE || kind == PACKED_NODE, "a list");
        if (kind == PLAIN_NODE) {
            element();
        } else {
            elements(Layout.LISTPACK);
        }
    }

    private double binaryScore() throws IOException {
        return Double.longBitsToDouble(in.littleEndian(Long.BYTES));
    }

    private double textScore() throws IOException {
        int length = in.unsignedByte();
        if (length <= SCORE_NAN) {
            return length == SCORE_NAN ? Double.NaN : Doubles.parse(in.bytes(length));
        }
        return length == SCORE_INFINITE ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
    }

    private void scored(PackedList list) throws IOException {
        scored(string(list), Doubles.parse(list.next()));
    }

    private void scored(byte[] member, double score) throws RdbException {
        RdbException.require(!Double.isNaN(score), "a score");
        sink.scored(member, score);
    }

    private void field() throws IOException {
        field(string(), string(), Row.NEVER);
    }

    private void field(PackedList list) throws IOException {
        field(string(list), string(list), Row.NEVER);
    }

    private void field(byte[] name, byte[] value, long deadlineMs) throws RdbException {
        RdbException.require(deadlineMs >= 0, "the deadline of a field");
        sink.field(name, value, deadlineMs);
    }

    /** A deadline is stored as 1 plus its distance from this time. */
    private void fieldsWithExpiry(long earliestMs) throws IOException {
        repeat(() -> {
            long distance = in.number();
            field(string(), string(), distance == 0 ? Row.NEVER : earliestMs + distance - 1);
        });
    }

    private void packedFieldsWithExpiry() throws IOException {
        packed(Layout.LISTPACK, list -> field(string(list), string(list), list.nextNumber()));
    }

    private long valkeyDeadline() throws IOException {
        long deadlineMs = in.littleEndian(Long.BYTES);
        return deadlineMs == -1 ? Row.NEVER : Math.max(1, deadlineMs);
    }
}
