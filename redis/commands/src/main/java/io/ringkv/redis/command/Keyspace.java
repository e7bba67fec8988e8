package io.ringkv.redis.command;

import io.ringkv.hashing.Slots;
import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.record.FieldExpiry;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ByteString;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.collection.ListValue;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.PageBuffer;
import io.ringkv.redis.tree.PageStore;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The keys of one database as one command sees them. Changes to collections take effect when the command succeeds. A
 * collection that does not exist is opened as an empty one, and one that ends up empty is deleted.
 */
public final class Keyspace {
    /** The expiry time of a key that does not expire. */
    public static final long NO_EXPIRY = Row.NEVER;

    /** Every number and every HyperLogLog is shorter. */
    private static final int PARSED_BYTES_MAX = 64 << 10;

    private static final int KEPT_OPEN_MAX = 2;

    /**
     * @param replaces whether the head is a new value, and not the successor of the key's old one
     * @param fieldExpiry returns the summary of a hash's deadlines after the command
     */
    private record Opened(
            byte[] key,
            ValueType type,
            Head head,
            long expiryMs,
            boolean replaces,
            Supplier<@Nullable FieldExpiry> fieldExpiry) {}

    /** Fails a command that needs a row which the earlier ones have not written yet. */
    static final class StaleRowException extends RuntimeException {
        private static final long serialVersionUID = 1;

        StaleRowException() {
            super(null, null, false, false);
        }
    }

    private final KeyStore store;
    private final boolean isShared;
    private Map<ByteString, Opened> opened = Collections.emptyMap();
    private @Nullable Opened replacement;
    private @Nullable PageBuffer pages;

    /** The buffer of each slot in a cross-slot transaction. */
    private @Nullable Map<PageStore, PageBuffer> pagesBySlot;

    private @Nullable Command command;
    private boolean hasFailed;

    /** The keyspace notification for the values that are written; empty for none. */
    private String event = "";

    /** Whether earlier commands have left collections open, whose rows are therefore out of date. */
    private boolean hasStaleRows;

    /** Whether this command has used a value other than by opening it as a collection. */
    private boolean hasUsedRows;

    public Keyspace(KeyStore store) {
        this(store, false);
    }

    /** For commands that are stored together, without notifications. The caller must {@link #flush} after the last one. */
    public static Keyspace shared(KeyStore store) {
        return new Keyspace(store, true);
    }

    private Keyspace(KeyStore store, boolean isShared) {
        this.isShared = isShared;
        this.store = store;
    }

    void begin(Command next) {
        // Another command, such as EXPIRE, may need the rows of the open collections.
        if (hasStaleRows && !next.equals(command)) {
            closeCollections();
        }
        command = next;
        event = next.event();
        store.touchKeys(!next.has(Flag.NO_TOUCH));
    }

    void markFailed() {
        hasFailed = true;
    }

    /** Whether a command has failed, and may have left some of its changes here. They must not be flushed. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Replaces the keyspace notification of the command's declaration. */
    public void event(String name) {
        event = name;
    }

    /** Adds a keyspace notification, for a command that has several kinds. */
    public void addEvent(ValueType type, String name, byte[] key) {
        if (!name.isEmpty()) {
            store.addEvent(KeyEvents.classOf(type), name, key);
        }
    }

    /** Adds a keyspace notification that is the same for all types. */
    public void addGenericEvent(String name, byte[] key) {
        store.addEvent(KeyEvents.GENERIC, name, key);
    }

    /** See {@link KeyStore#publish}. */
    long publish(Message message) throws RespException {
        return store.publish(message);
    }

    public int database() {
        return Slots.databaseOf(store.slot());
    }

    /** Whether the command can reach a key that is not among its arguments. */
    public boolean reaches(byte[] key) {
        return store.reaches(key);
    }

    /** Returns a database, whose changes the caller must {@link #commit} unless it is this one. */
    public Keyspace inDatabase(int number) throws RespException {
        if (number == database()) {
            return this;
        }
        KeyStore other = store.inDatabase(number);
        if (other == null) {
            throw new RespException(
                    "CROSSSLOT another database cannot be written from here; nothing was applied");
        }
        return new Keyspace(other);
    }

    /** Returns the time in milliseconds since 1970. It does not advance during an operation. */
    public long nowMs() {
        return store.nowMs();
    }

    /** See {@link KeyStore#valueBytesMax}. */
    public int valueBytesMax() {
        return store.valueBytesMax();
    }

    /** Returns the format that the cluster has enabled. */
    public int format() {
        return store.format();
    }

    public StringLimits stringLimits() {
        return store.stringLimits();
    }

    public RandomGenerator random() {
        return store.random();
    }

    /** Accounts for work besides that on collections; see {@link KeyStore#spend}. */
    public void spend(long steps) {
        store.spend(steps);
    }

    /** Accounts for memory that the command holds until it ends. */
    public void reserve(long bytes) {
        pages().reserve(bytes);
    }

    /** Stops the command now if it could not write this much later. */
    public void requireMemory(long bytes) {
        store.requireMemory(bytes);
    }

    /** Call this before writing a row, or reading more than the type and the expiry of a collection's row. */
    KeyStore store() {
        if (hasStaleRows) {
            throw new StaleRowException();
        }
        hasUsedRows = true;
        return store;
    }

    public boolean exists(byte[] key) {
        return store.findMetadata(key) != null;
    }

    public KeyUsage usageOf(byte[] key) {
        return store.usageOf(key);
    }

    /** Returns null if the key does not exist. */
    public @Nullable ValueType type(byte[] key) {
        Row row = store.findMetadata(key);
        return row == null ? null : row.type();
    }

    /** Returns the string, or null if the key does not exist. */
    public byte @Nullable [] get(byte[] key) throws RespException {
        Row row = find(key, ValueType.STRING);
        return row == null ? null : whole(key, row);
    }

    /** Like {@link #get}, without copying a flat string. The result must not be changed. */
    public @Nullable ByteBuffer view(byte[] key) throws RespException {
        Row row = find(key, ValueType.STRING);
        return row == null ? null : view(key, row);
    }

    private ByteBuffer view(byte[] key, Row row) throws RespException {
        return row.hasPages() ? ByteBuffer.wrap(whole(key, row)) : row.valueBuffer();
    }

    /** Like {@link #get}, for a value that will be parsed. Of a long paged string, it reads only enough to fail that. */
    public byte @Nullable [] getToParse(byte[] key) throws RespException {
        Row row = find(key, ValueType.STRING);
        if (row == null || !row.hasPages()) {
            return row == null ? null : row.value();
        }
        StringValue value = new StringValue(pages(key), row);
        return value.read(0, Math.min(value.length(), PARSED_BYTES_MAX));
    }

    /** Like {@link #getToParse}, without copying a flat string. The result must not be changed. */
    public @Nullable ByteBuffer viewToParse(byte[] key) throws RespException {
        Row row = find(key, ValueType.STRING);
        if (row == null) {
            return null;
        }
        return row.hasPages()
                ? ByteBuffer.wrap(Objects.requireNonNull(getToParse(key)))
                : row.valueBuffer().slice();
    }

    /** Returns what a function derives from an existing key's value. For a hot key, the result is kept until the key changes. */
    public <T> T cached(byte[] key, Class<T> type, Row.Decoder<T, RespException> function)
            throws RespException {
        return existing(key).decoded(type, function);
    }

    /** Returns null also for a key of another type. */
    public byte @Nullable [] getIfString(byte[] key) throws RespException {
        Row row = store.find(key);
        return row == null || row.type() != ValueType.STRING ? null : whole(key, row);
    }

    /** Like {@link #getIfString}, without copying a flat string. The result must not be changed. */
    public @Nullable ByteBuffer viewIfString(byte[] key) throws RespException {
        Row row = store.find(key);
        return row == null || row.type() != ValueType.STRING ? null : view(key, row);
    }

    private byte[] whole(byte[] key, Row row) throws RespException {
        if (!row.hasPages()) {
            return row.value();
        }
        StringValue value = new StringValue(pages(key), row);
        return read(value, 0, value.length());
    }

    /** Like {@link StringValue#read}, for a range whose length the client chooses. */
    public byte[] read(StringValue value, int from, int to) throws RespException {
        if (value.isPaged()) {
            if (to - from > valueBytesMax()) {
                throw new RespException("ERR cannot read " + (to - from)
                        + " bytes of a string at once, because --max-value-bytes is "
                        + valueBytesMax()
                        + "; read it in parts with GETRANGE");
            }
            reserve(to - from);
        }
        return value.read(from, to);
    }

    /** Returns an empty string if the key does not exist. A change takes effect with {@link #update}. */
    public StringValue openString(byte[] key) throws RespException {
        return new StringValue(pages(key), find(key, ValueType.STRING));
    }

    /** Returns a string of zeros, with which the key can be {@code set}. */
    public StringValue newString(byte[] key, int length) {
        StringValue value = new StringValue(pages(key), null);
        value.extend(length, stringLimits());
        return value;
    }

    /** Overwrites a part of the key's string, which is padded with zeros as needed. Returns its new length. */
    public int setRange(byte[] key, long offset, byte[] bytes) throws RespException {
        StringValue value = openString(key);
        requireStringLimit(offset, bytes.length);
        value.extend((int) offset + bytes.length, stringLimits());
        value.write((int) offset, bytes);
        update(key, value);
        return value.length();
    }

    /** Throws unless a string may have this range. */
    public void requireStringLimit(long offset, int bytes) throws RespException {
        if (offset > Limits.STRING_BYTES_CEILING - bytes) {
            // No option helps here, so the error is that of Redis.
            throw new RespException("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
        if (offset + bytes > stringLimits().lengthMax()) {
            throw RespException.valueTooLong();
        }
    }

    /** Stores the changes to a string that was opened under this key. */
    public void update(byte[] key, StringValue value) {
        addEvent(ValueType.STRING, event, key);
        store().update(key, value.encode(), expiryMs(key));
    }

    /** Returns the length of the string without copying it; 0 if the key does not exist. */
    public int length(byte[] key) throws RespException {
        Row row = ofType(store.findMetadata(key), ValueType.STRING);
        return row == null ? 0 : StringValue.lengthOf(row);
    }

    /** Estimates the size of an existing key's value. */
    public long estimateBytes(byte[] key) {
        Row row = Objects.requireNonNull(store().findMetadata(key));
        return row.hasPages() ? new Head(pages(key), row).estimateBytes() : row.valueBytes();
    }

    /** Replaces whatever the key holds by a string. An expiry time in the past deletes it. */
    public void set(byte[] key, byte[] value, long expiryMs) {
        set(key, encode(key, value), expiryMs);
    }

    public void set(byte[] key, StoredValue string, long expiryMs) {
        addEvent(ValueType.STRING, event, key);
        if (store.publishesEvents() && expiryMs != NO_EXPIRY && expiryMs != expiryMs(key)) {
            store.addEvent(KeyEvents.GENERIC, "expire", key);
        }
        store().put(key, string, expiryMs);
    }

    /** Returns what the key's row holds for a new string. Its pages, if any, are written by {@link #commit}. */
    public StoredValue encode(byte[] key, byte[] value) {
        if (!stringLimits().pagesWhole(value)) {
            return StoredValue.ofString(value);
        }
        StringValue paged = newString(key, value.length);
        paged.write(0, value);
        return paged.encode();
    }

    /** Returns whether the key existed. */
    public boolean delete(byte[] key) {
        boolean exists = exists(key);
        if (exists) {
            store().delete(key, true);
            store.addEvent(KeyEvents.GENERIC, "del", key);
        }
        return exists;
    }

    /** Returns when the key expires; {@link #NO_EXPIRY} if it does not expire or does not exist. */
    public long expiryMs(byte[] key) {
        Row row = store.findMetadata(key);
        return row == null ? NO_EXPIRY : row.expiryMs();
    }

    /** Changes the expiry time of an existing key. A time in the past deletes it. */
    public void expire(byte[] key, long expiryMs) {
        store.update(key, encodeForExpiry(key, expiryMs), expiryMs);
        store.addEvent(KeyEvents.GENERIC, KeyEvents.ofExpiry(expiryMs, nowMs()), key);
    }

    /** Like {@link #encode}, for an existing key that gets this expiry time. A long string may get pages, which the next change need not rewrite. */
    public StoredValue encodeForExpiry(byte[] key, long expiryMs) {
        Row row = existing(key);
        if (expiryMs == NO_EXPIRY || expiryMs <= nowMs() || !stringLimits().pagesOnExpire(row)) {
            return StoredValue.of(row);
        }
        StringValue value = new StringValue(pages(key), row);
        value.extend(0, stringLimits());
        return value.encode();
    }

    /** Replaces the destination with the value and the expiry time of an existing key of this or another database. */
    public void copy(Keyspace from, byte[] source, byte[] destination) {
        store.addEvent(KeyEvents.GENERIC, "copy_to", destination);
        putCopy(from, source, destination);
    }

    private void putCopy(Keyspace from, byte[] source, byte[] destination) {
        Row row = from.existing(source);
        StoredValue value = StoredValue.of(row);
        event = "";
        if (row.hasPages()) {
            Head head = new Head(from.pages(source), row);
            head.copyPages(pages(destination));
            replacement = new Opened(
                    destination, value.type(), head, row.expiryMs(), true, value::fieldExpiry);
        } else {
            store.put(destination, value, row.expiryMs());
        }
    }

    /** Renames an existing key. Its pages are copied only into another slot. Renaming a key to itself changes nothing. */
    public void rename(byte[] source, byte[] destination) {
        if (Arrays.equals(source, destination)) {
            return;
        }
        if (store.pagesOf(source).equals(store.pagesOf(destination))) {
            Row row = existing(source);
            store.delete(source, false);
            store.put(destination, StoredValue.of(row), row.expiryMs());
        } else {
            putCopy(this, source, destination);
            store.delete(source, true);
        }
        store.addEvent(KeyEvents.GENERIC, "rename_from", source);
        store.addEvent(KeyEvents.GENERIC, "rename_to", destination);
    }

    /** Moves an existing key from another database into this one. */
    public void move(Keyspace from, byte[] key) {
        putCopy(from, key, key);
        from.store.delete(key, true);
        from.store.addEvent(KeyEvents.GENERIC, "move_from", key);
        store.addEvent(KeyEvents.GENERIC, "move_to", key);
    }

    public HashValue openHash(byte[] key) throws RespException {
        return new HashValue(open(key, ValueType.HASH), fieldsNowMs(store.find(key)));
    }

    /** Opens an existing hash for reading, without holding its memory until the command ends. */
    public HashValue peekHash(byte[] key) {
        Row row = existing(key);
        return new HashValue(new Head(pages(key), row), fieldsNowMs(row));
    }

    /** Fields that an earlier primary has seen expire stay expired, even if this one's clock is behind. */
    private long fieldsNowMs(@Nullable Row hash) {
        FieldExpiry fields = hash == null ? null : hash.fieldExpiry();
        return fields == null ? nowMs() : Math.max(nowMs(), fields.expiredThroughMs());
    }

    private Supplier<@Nullable FieldExpiry> fieldExpiryOf(
            ValueType type, Head head, @Nullable Row before) {
        return type == ValueType.HASH
                ? () -> new HashValue(head, fieldsNowMs(before)).fieldExpiry()
                : () -> null;
    }

    public HashValue openSet(byte[] key) throws RespException {
        return new HashValue(open(key, ValueType.SET));
    }

    public ListValue openList(byte[] key) throws RespException {
        return new ListValue(open(key, ValueType.LIST));
    }

    public SortedSetValue openSortedSet(byte[] key) throws RespException {
        return new SortedSetValue(open(key, ValueType.ZSET));
    }

    public StreamValue openStream(byte[] key) throws RespException {
        return new StreamValue(open(key, ValueType.STREAM));
    }

    /** Returns what {@link BloomFilter} opens or creates a filter in. */
    public Head openBloomFilter(byte[] key) throws RespException {
        return open(key, ValueType.BLOOM);
    }

    /** Returns null if the key does not exist. */
    public @Nullable JsonValue openJson(byte[] key) throws RespException {
        Row row = find(key, ValueType.JSON);
        return row == null ? null : new JsonValue(pages(key), row);
    }

    /** See {@link JsonValue#encode(PageBuffer, byte[], boolean)}. */
    public StoredValue encodeJson(byte[] key, byte[] text, boolean isEdited) {
        return JsonValue.encode(pages(key), text, isEdited);
    }

    /** Replaces whatever the key holds by a JSON document. */
    public void setJson(byte[] key, StoredValue document, long expiryMs) {
        addEvent(ValueType.JSON, event, key);
        store().put(key, document, expiryMs);
    }

    /** Stores a JSON document that keeps the key's pages. */
    public void updateJson(byte[] key, StoredValue document) {
        addEvent(ValueType.JSON, event, key);
        store().update(key, document, expiryMs(key));
    }

    /**
     * Returns an empty collection that will replace whatever the key holds. Until then the command can still read the
     * old value. A command has one such destination at most.
     */
    public Head replace(byte[] key, ValueType type) {
        return replace(key, type, NO_EXPIRY);
    }

    public Head replace(byte[] key, ValueType type, long expiryMs) {
        Head head = new Head(pages(key), null);
        replacement = new Opened(key, type, head, expiryMs, true, fieldExpiryOf(type, head, null));
        return head;
    }

    /** Returns an empty collection that is never stored. */
    public Head temporary() {
        return new Head(pages().temporary(), null);
    }

    private Head open(byte[] key, ValueType type) throws RespException {
        Row row = find(key, type);
        Opened known = opened.get(new ByteString(key));
        if (known != null) {
            return known.head;
        }
        int bytes = row == null ? 0 : row.valueBytes();
        spend(bytes / 64);
        reserve(bytes);
        Head head = new Head(pages(key), row);
        opened = opened.isEmpty() ? new LinkedHashMap<>(4) : opened;
        opened.put(
                new ByteString(key),
                new Opened(
                        key,
                        type,
                        head,
                        row == null ? NO_EXPIRY : row.expiryMs(),
                        false,
                        fieldExpiryOf(type, head, row)));
        return head;
    }

    /** Ends a command that has succeeded. A shared keyspace leaves its pages in the buffer, and if possible its collections open. */
    public void commit() {
        if (!isShared) {
            flush();
        } else if (mayStayOpen()) {
            hasStaleRows = !opened.isEmpty();
        } else {
            closeCollections();
        }
    }

    /** Whether the old rows still tell which keys exist. */
    private boolean mayStayOpen() {
        if (hasUsedRows || replacement != null || opened.size() > KEPT_OPEN_MAX) {
            return false;
        }
        for (Opened collection : opened.values()) {
            // Deadlines decide whether a hash exists, and finding them may fail on a damaged page.
            if (!exists(collection.key)
                    || collection.head.isEmpty()
                    || collection.fieldExpiry.get() != null) {
                return false;
            }
        }
        return true;
    }

    /** Writes the changed pages and collections. */
    public void flush() {
        if (pages == null) {
            return;
        }
        pages.flush();
        if (pagesBySlot != null) {
            pagesBySlot.values().forEach(PageBuffer::flush);
        }
        closeCollections();
    }

    /** Writes the heads of the changed collections. */
    private void closeCollections() {
        for (Opened collection : opened.values()) {
            if (collection.head.isChanged()) {
                write(collection);
            }
        }
        if (replacement != null) {
            write(replacement);
        }
        opened = Collections.emptyMap();
        replacement = null;
        hasStaleRows = false;
        hasUsedRows = false;
    }

    private void write(Opened collection) {
        Head head = collection.head;
        // The flag also tells the head of a string or a document from its bytes.
        boolean hasPages = head.hasPages()
                || collection.type == ValueType.STRING
                || collection.type == ValueType.JSON;
        StoredValue value = new StoredValue(
                collection.type, head.encode(), hasPages, collection.fieldExpiry.get());
        if (!head.isEmpty() || !collection.replaces && exists(collection.key)) {
            addEvent(collection.type, event, collection.key);
        }
        if (head.isEmpty()) {
            if (exists(collection.key)) {
                store.delete(collection.key, collection.replaces);
                store.addEvent(KeyEvents.GENERIC, "del", collection.key);
            }
        } else if (collection.replaces) {
            store.put(collection.key, value, collection.expiryMs);
        } else {
            store.update(collection.key, value, collection.expiryMs);
            if (value.fieldExpiry() != null && !exists(collection.key)) {
                // Only expired fields were left.
                store.addEvent(KeyEvents.GENERIC, "del", collection.key);
            }
        }
    }

    private PageBuffer pages() {
        pages = pages == null ? new PageBuffer(store.firstPages()) : pages;
        return pages;
    }

    private PageBuffer pages(byte[] key) {
        PageBuffer own = pages();
        PageStore ofSlot = store.pagesOf(key);
        if (ofSlot.equals(store.firstPages())) {
            return own;
        }
        pagesBySlot = pagesBySlot == null ? new LinkedHashMap<>() : pagesBySlot;
        return pagesBySlot.computeIfAbsent(ofSlot, PageBuffer::new);
    }

    private Row existing(byte[] key) {
        return Objects.requireNonNull(store().find(key));
    }

    private @Nullable Row find(byte[] key, ValueType type) throws RespException {
        return ofType(store.find(key), type);
    }

    private static @Nullable Row ofType(@Nullable Row row, ValueType type) throws RespException {
        if (row != null && row.type() != type) {
            throw RespException.wrongType();
        }
        return row;
    }
}
