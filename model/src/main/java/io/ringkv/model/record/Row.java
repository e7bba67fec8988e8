package io.ringkv.model.record;

import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Bytes;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * One version of one key, as stored and replicated. The primary encodes it once, and the same bytes go to the
 * replicas and to every disk. The checksum covers slot, key and row, so it also reveals a row under a wrong key.
 *
 * <pre>
 *   term 8 | sequence 8 | kind 1 | flags 1 | [expiry ms 8] | [request id 24] | [field expiry 24] | value | crc32c 4
 * </pre>
 *
 * The primary of the slot decides when a key with an expiry has expired, and then deletes the key.
 */
public final class Row {
    private static final int FIXED_BYTES = 18;
    private static final int HAS_EXPIRY = 1;
    private static final int HAS_REQUEST_ID = 2;
    private static final int HAS_PAGES = 4;
    private static final int HAS_FIELD_EXPIRY = 8;
    private static final int IS_FLUSHED = 64;
    private static final byte FLUSH = 0;
    private static final byte PUT = 1;
    private static final byte TOMBSTONE = 2;
    private static final byte NO_OP = 3;
    private static final byte FLOOR = 4;
    private static final byte PURGE = 5;
    private static final byte HASH = 6;
    private static final byte LIST = 7;
    private static final byte SET = 8;
    private static final byte ZSET = 9;
    private static final byte STREAM = 10;
    private static final byte PAGE = 11;
    private static final byte JSON = 12;
    private static final byte BLOOM = 13;
    private static final byte KIND_MAX = BLOOM;
    private static final byte[] EMPTY = new byte[0];

    /** The number of bytes before the content of a {@linkplain #page page}. */
    public static final int PAGE_HEADER_BYTES = FIXED_BYTES;

    /** The number of bytes after the value. */
    public static final int CHECKSUM_BYTES = 4;

    /** The expiry of a key that does not expire. */
    public static final long NEVER = ListedKey.NEVER;

    /** See {@link Row#decoded}. */
    @FunctionalInterface
    public interface Decoder<T, E extends Exception> {
        /** Returns what is derived from the row. */
        T decode(Row row) throws E;
    }

    private final byte[] bytes;
    private final int length;
    private volatile @Nullable Object decoded;

    private Row(byte[] bytes) {
        this(bytes, bytes.length);
    }

    private Row(byte[] bytes, int length) {
        this.bytes = bytes;
        this.length = length;
    }

    /** A row that holds a value. */
    public static Row put(
            int slot, byte[] key, Version version, @Nullable RequestId id, byte[] value) {
        return put(slot, key, version, id, NEVER, value);
    }

    /**
     * Returns the row of a string that has been written.
     *
     * @param expiryMs when the key expires, in milliseconds since 1970, or {@link #NEVER}
     */
    public static Row put(
            int slot,
            byte[] key,
            Version version,
            @Nullable RequestId id,
            long expiryMs,
            byte[] value) {
        return build(slot, key, version, PUT, id, expiryMs, value);
    }

    /** A row that holds a value of any type. */
    public static Row withValue(
            int slot,
            byte[] key,
            Version version,
            @Nullable RequestId id,
            long expiryMs,
            StoredValue value) {
        byte kind = switch (value.type()) {
            case STRING -> PUT;
            case HASH -> HASH;
            case LIST -> LIST;
            case SET -> SET;
            case ZSET -> ZSET;
            case STREAM -> STREAM;
            case JSON -> JSON;
            case BLOOM -> BLOOM;
        };
        return encode(
                        version,
                        kind,
                        id,
                        expiryMs,
                        value.bytes(),
                        value.hasPages(),
                        value.fieldExpiry())
                .sealed(slot, key);
    }

    /** An internal row, whose key is one of the {@link PageKeys}. */
    public static Row page(int slot, byte[] key, Version version, byte[] content) {
        return build(slot, key, version, PAGE, null, NEVER, content);
    }

    /** Like {@link #page}, but takes over an array that has the content between spaces for the header and the checksum. */
    public static Row pageInPlace(int slot, byte[] key, Version version, byte[] bytes) {
        bytes[16] = PAGE;
        bytes[17] = 0;
        return sealedAt(slot, key, version, bytes);
    }

    /** Returns a copy of this row at another position of the slot's log. */
    public Row withVersion(int slot, byte[] key, Version version) {
        return sealedAt(slot, key, version, bytes.clone());
    }

    private static Row sealedAt(int slot, byte[] key, Version version, byte[] bytes) {
        Bytes.putLong(bytes, 0, version.term());
        Bytes.putLong(bytes, 8, version.sequence());
        return new Row(bytes).sealed(slot, key);
    }

    /** The record of a delete. */
    public static Row tombstone(int slot, byte[] key, Version version, @Nullable RequestId id) {
        return build(slot, key, version, TOMBSTONE, id, NEVER, EMPTY);
    }

    /**
     * A no-op record: a position in the slot's log that changes no key. It carries only a request id and its result.
     */
    public static Row note(int slot, byte[] key, Version version) {
        return build(slot, key, version, NO_OP, null, NEVER, EMPTY);
    }

    /**
     * A record in the slot's log that changes no key, but raises the slot's session floor. Request ids of sessions that
     * were created before the floor are no longer recognised (rule I2).
     */
    public static Row floor(int slot, byte[] key, Version version, long floorMs) {
        byte[] value = new byte[Long.BYTES];
        Bytes.putLong(value, 0, floorMs);
        return build(slot, key, version, FLOOR, null, NEVER, value);
    }

    /**
     * A record in the slot's log that changes no key, but raises the slot's purge mark. All replicas have the
     * tombstones at or below the mark, so these are no longer needed (rule D1).
     */
    public static Row purge(int slot, byte[] key, Version version, Version mark) {
        byte[] value = new byte[2 * Long.BYTES];
        Bytes.putLong(value, 0, mark.term());
        Bytes.putLong(value, Long.BYTES, mark.sequence());
        return build(slot, key, version, PURGE, null, NEVER, value);
    }

    /** A record in the slot's log that deletes all keys with lower versions. Their rows are removed later. */
    public static Row flushMark(int slot, byte[] key, Version version) {
        return build(slot, key, version, FLUSH, null, NEVER, EMPTY);
    }

    /** Wraps the bytes of a row without validation; {@link #intactFor} verifies them. */
    public static Row of(byte[] bytes) {
        return new Row(bytes);
    }

    /** Returns a copy of these bytes that is not {@linkplain #intactFor intact} for any key. */
    public static byte[] corruptedCopy(byte[] bytes) {
        byte[] copy = Arrays.copyOf(bytes, Math.max(bytes.length, FIXED_BYTES + CHECKSUM_BYTES));
        copy[16] = -1;
        return copy;
    }

    private static Row build(
            int slot,
            byte[] key,
            Version version,
            byte kind,
            @Nullable RequestId id,
            long expiryMs,
            byte[] value) {
        return encode(version, kind, id, expiryMs, value, false, null).sealed(slot, key);
    }

    /** Leaves the checksum to {@link #sealed}. */
    private static Row encode(
            Version version,
            byte kind,
            @Nullable RequestId id,
            long expiryMs,
            byte[] value,
            boolean hasPages,
            @Nullable FieldExpiry fieldExpiry) {
        int idAt = FIXED_BYTES + (expiryMs == NEVER ? 0 : Long.BYTES);
        int fieldExpiryAt = idAt + (id == null ? 0 : RequestId.BYTES);
        int headerBytes = fieldExpiryAt + (fieldExpiry == null ? 0 : FieldExpiry.BYTES);
        byte[] row = new byte[headerBytes + value.length + CHECKSUM_BYTES];
        Bytes.putLong(row, 0, version.term());
        Bytes.putLong(row, 8, version.sequence());
        row[16] = kind;
        row[17] = (byte) ((id == null ? 0 : HAS_REQUEST_ID)
                | (expiryMs == NEVER ? 0 : HAS_EXPIRY)
                | (hasPages ? HAS_PAGES : 0)
                | (fieldExpiry == null ? 0 : HAS_FIELD_EXPIRY));
        if (expiryMs != NEVER) {
            Bytes.putLong(row, FIXED_BYTES, expiryMs);
        }
        if (id != null) {
            putRequestId(row, idAt, id);
        }
        if (fieldExpiry != null) {
            fieldExpiry.write(row, fieldExpiryAt);
        }
        System.arraycopy(value, 0, row, headerBytes, value.length);
        return new Row(row);
    }

    private Row sealed(int slot, byte[] key) {
        Bytes.putInt(bytes, bytes.length - CHECKSUM_BYTES, checksum(slot, key, bytes));
        return this;
    }

    /** Writes the 24 bytes of a request id. */
    public static void putRequestId(byte[] to, int at, RequestId id) {
        Bytes.putLong(to, at, id.sessionCreatedMs());
        Bytes.putLong(to, at + 8, id.sessionRandom());
        Bytes.putLong(to, at + 16, id.number());
    }

    /** Reads the 24 bytes of a request id. */
    public static RequestId getRequestId(byte[] from, int at) {
        return new RequestId(
                Bytes.getLong(from, at), Bytes.getLong(from, at + 8), Bytes.getLong(from, at + 16));
    }

    private static int checksum(int slot, byte[] key, byte[] row) {
        CRC32C crc = new CRC32C();
        crc.update(slot >>> 8);
        crc.update(slot);
        crc.update(key, 0, key.length);
        crc.update(row, 0, row.length - CHECKSUM_BYTES);
        return (int) crc.getValue();
    }

    /** Whether these bytes are a complete, undamaged row that was written for this slot and key. */
    public boolean intactFor(int slot, byte[] key) {
        return bytes.length >= FIXED_BYTES + CHECKSUM_BYTES
                && bytes[16] >= FLUSH
                && bytes[16] <= KIND_MAX
                && bytes.length >= valueOffset() + CHECKSUM_BYTES
                && Bytes.getInt(bytes, bytes.length - CHECKSUM_BYTES) == checksum(slot, key, bytes);
    }

    /** Returns the row's position in its slot's log. */
    public Version version() {
        return new Version(term(), sequence());
    }

    /** Whether the row between the position and the limit of a buffer has this version. */
    public static boolean hasVersion(ByteBuffer row, Version version) {
        return row.getLong(row.position()) == version.term()
                && row.getLong(row.position() + Long.BYTES) == version.sequence();
    }

    /** Returns the term of {@link #version}. */
    public long term() {
        return Bytes.getLong(bytes, 0);
    }

    /** Returns the sequence number of {@link #version}. */
    public long sequence() {
        return Bytes.getLong(bytes, 8);
    }

    /** Whether the row holds a key's value or a page. All other kinds of row are short-lived. */
    public boolean isPut() {
        return bytes[16] == PUT || bytes[16] >= HASH;
    }

    /** Whether the row holds the value of a user's key, of any type. */
    public boolean holdsKey() {
        return isPut() && !isPage();
    }

    /** Whether this is an internal row, such as a page of a collection. */
    public boolean isPage() {
        return bytes[16] == PAGE;
    }

    /** Returns null unless the row {@linkplain #holdsKey holds a key}. */
    public @Nullable ValueType type() {
        return switch (bytes[16]) {
            case PUT -> ValueType.STRING;
            case HASH -> ValueType.HASH;
            case LIST -> ValueType.LIST;
            case SET -> ValueType.SET;
            case ZSET -> ValueType.ZSET;
            case STREAM -> ValueType.STREAM;
            case JSON -> ValueType.JSON;
            case BLOOM -> ValueType.BLOOM;
            default -> null;
        };
    }

    /** Whether the value is the head of a collection, or a JSON document. */
    public boolean holdsCollection() {
        return bytes[16] >= HASH && !isPage();
    }

    /** Whether the value is the head of a string, and not its bytes. */
    public boolean holdsPagedString() {
        return bytes[16] == PUT && hasPages();
    }

    /** Whether the value is the head of a paged string, or of a collection that refers to pages. */
    public boolean hasPages() {
        return (bytes[17] & HAS_PAGES) != 0;
    }

    /** Whether the row records a delete. */
    public boolean isTombstone() {
        return bytes[16] == TOMBSTONE;
    }

    /** Whether the record changes no key. */
    public boolean isNote() {
        return bytes[16] == NO_OP;
    }

    /** Whether the record concerns the whole slot. Its key is empty, but does not mean the empty key. */
    public boolean isWatermark() {
        return isFloor() || isPurge() || isFlushMark();
    }

    /** Whether the record flushes its slot. */
    public boolean isFlushMark() {
        return bytes[16] == FLUSH;
    }

    /** Whether the row holds a key that a flush has deleted. Pages are freed through their head instead. */
    public boolean isBelow(Version flushMark) {
        return !flushMark.isNone() && holdsKey() && version().compareTo(flushMark) < 0;
    }

    /** Returns this row as a value that expired long ago, with only what is needed to replace it. It is never stored. */
    public Row asFlushed(int slot, byte[] key) {
        byte[] expired = encode(
                        version(),
                        bytes[16],
                        requestId(),
                        1,
                        hasPages() ? value() : EMPTY,
                        hasPages(),
                        null)
                .bytes;
        expired[17] |= IS_FLUSHED;
        return new Row(expired, length).sealed(slot, key);
    }

    /** Whether this is a result of {@link #asFlushed}. */
    public boolean isFlushed() {
        return (bytes[17] & IS_FLUSHED) != 0;
    }

    /** Whether the record raises its slot's session floor, below which request ids are dropped. */
    public boolean isFloor() {
        return bytes[16] == FLOOR;
    }

    /** Returns the floor that a floor row raises its slot to, in milliseconds since 1970. */
    public long floorMs() {
        return Bytes.getLong(bytes, valueOffset());
    }

    /** Whether the record purges tombstones. */
    public boolean isPurge() {
        return bytes[16] == PURGE;
    }

    /** Returns the purge mark that a purge row raises its slot to. */
    public Version purgeMark() {
        int at = valueOffset();
        return new Version(Bytes.getLong(bytes, at), Bytes.getLong(bytes, at + Long.BYTES));
    }

    /** Returns the id of the request that wrote the row; null if it had none. */
    public @Nullable RequestId requestId() {
        if ((bytes[17] & HAS_REQUEST_ID) == 0) {
            return null;
        }
        return getRequestId(bytes, FIXED_BYTES + ((bytes[17] & HAS_EXPIRY) == 0 ? 0 : 8));
    }

    /** Returns when the key expires, in milliseconds since 1970, or {@link #NEVER}. */
    public long expiryMs() {
        return (bytes[17] & HAS_EXPIRY) == 0 ? NEVER : Bytes.getLong(bytes, FIXED_BYTES);
    }

    /** Returns null unless the row holds a hash in which some field has a deadline. */
    public @Nullable FieldExpiry fieldExpiry() {
        return (bytes[17] & HAS_FIELD_EXPIRY) == 0
                ? null
                : FieldExpiry.read(bytes, valueOffset() - FieldExpiry.BYTES);
    }

    /** Returns when the key or one of its fields expires, or {@link #NEVER}. */
    public long nextExpiryMs() {
        FieldExpiry fields = fieldExpiry();
        long expiryMs = expiryMs();
        return fields != null && (expiryMs == NEVER || fields.firstMs() < expiryMs)
                ? fields.firstMs()
                : expiryMs;
    }

    /** Whether the key is gone, because it has expired or all its fields have. */
    public boolean hasExpiredAt(long nowMs) {
        FieldExpiry fields = fieldExpiry();
        return isDue(expiryMs(), nowMs) || fields != null && isDue(fields.lastMs(), nowMs);
    }

    /** Whether the key has expired by its own expiry time, and not with its last field. */
    public boolean hasReachedExpiryAt(long nowMs) {
        return isDue(expiryMs(), nowMs);
    }

    /** Whether a reader at this time sees the key or some field as expired, and the row does not say so yet (rule D3). */
    public boolean hasUnrecordedExpiryAt(long nowMs) {
        FieldExpiry fields = fieldExpiry();
        return hasExpiredAt(nowMs)
                || fields != null && fields.firstMs() <= nowMs && fields.expiredThroughMs() < nowMs;
    }

    private static boolean isDue(long expiryMs, long nowMs) {
        return expiryMs != NEVER && expiryMs <= nowMs;
    }

    /** Returns the row without its value, to save memory where many rows that are about to be replaced are held. */
    public Row withoutValue() {
        // A head is needed to free its pages.
        return hasPages() || lacksValue()
                ? this
                : new Row(Arrays.copyOf(bytes, valueOffset()), length);
    }

    /** Copies a row from an array, but only the part that {@link #withoutValue} keeps. */
    public static Row copyWithoutValue(byte[] from, int at, int length) {
        int kept = (from[at + 17] & HAS_PAGES) != 0 ? length : valueOffset(from, at);
        return new Row(Arrays.copyOfRange(from, at, at + kept), length);
    }

    /** Whether {@link #withoutValue} has left out the value. */
    public boolean lacksValue() {
        return bytes.length == valueOffset();
    }

    /** Whether the row at this position of an array has a string or a JSON document without pages. */
    public static boolean isFlatValue(byte[] from, int at) {
        return (from[at + 16] == PUT || from[at + 16] == JSON) && (from[at + 17] & HAS_PAGES) == 0;
    }

    /** Returns the length of the complete row, even after {@link #withoutValue}. */
    public int length() {
        return length;
    }

    /** Returns the length of {@link #value}, even after {@link #withoutValue}. */
    public int valueBytes() {
        return (isFlushed() ? bytes.length : length) - CHECKSUM_BYTES - valueOffset();
    }

    /** Returns a copy of the value. */
    public byte[] value() {
        return Arrays.copyOfRange(bytes, valueOffset(), bytes.length - CHECKSUM_BYTES);
    }

    /** Returns the value without copying it; callers must not change it. */
    public ByteBuffer valueBuffer() {
        return ByteBuffer.wrap(bytes, valueOffset(), valueBytes());
    }

    /**
     * Returns what a function derives from this row, and keeps the result with it. That must not be changed while other
     * operations or threads may share the row.
     */
    public <T, E extends Exception> T decoded(Class<T> type, Decoder<T, E> decoder) throws E {
        Object known = decoded;
        if (!type.isInstance(known)) {
            known = decoder.decode(this);
            decoded = known;
        }
        return type.cast(known);
    }

    /** Returns the result of an earlier call of {@link #decoded} for this type, or null. */
    public <T> @Nullable T decodedIfKnown(Class<T> type) {
        Object known = decoded;
        return type.isInstance(known) ? type.cast(known) : null;
    }

    /** Returns where the value starts in {@link #bytes}. */
    public int valueOffset() {
        return valueOffset(bytes, 0);
    }

    /** Returns the length of the header of the row at this position of an array. */
    public static int valueOffset(byte[] from, int at) {
        int flags = from[at + 17];
        return FIXED_BYTES
                + ((flags & HAS_EXPIRY) == 0 ? 0 : Long.BYTES)
                + ((flags & HAS_REQUEST_ID) == 0 ? 0 : RequestId.BYTES)
                + ((flags & HAS_FIELD_EXPIRY) == 0 ? 0 : FieldExpiry.BYTES);
    }

    /** Returns the row itself, not a copy; callers must not change it. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the entry of a listing for this row's key, with or without its value. */
    public ListedKey listed(byte[] key, byte @Nullable [] value) {
        return new ListedKey(key, version(), expiryMs(), value, type());
    }
}
