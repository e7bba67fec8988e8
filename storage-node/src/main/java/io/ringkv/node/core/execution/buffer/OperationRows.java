package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.keys.KeyRange;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.command.KeyUsage;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The read set and write buffer of one operation, on top of the newest rows of its slot (rule G2). Nothing
 * reaches the store until the whole operation is decided. Each written key gets one row, and the rows get the next
 * positions in the slot's log.
 */
public final class OperationRows {
    /** Cached rows that were only read are dropped at this size. Reading them again returns the same rows. */
    private static final long READ_BYTES_MAX = 8 << 20;

    private static final int ENTRY_BYTES = 200;

    /** Most operations use a few keys of a slot, which a linear search finds faster than a map is built. */
    private static final int UNINDEXED_ENTRIES_MAX = 8;

    /** A key that the operation has written. */
    public interface Written {
        Key key();

        /** Returns the row that the new one replaces, possibly without its value; null if the key had none. */
        @Nullable
        Row before();

        Row row();
    }

    private static final class Entry implements Written {
        final Key key;

        @Nullable
        Row before;

        @Nullable
        Row current;

        @Nullable
        Version position;

        @Nullable
        Entry next;

        boolean isExpiryRecorded;

        /** Whether its writes have changed at most the expiry of its row. */
        boolean keepsValue;

        /** Whether its only write records that fields have expired. */
        boolean isOnlyMarked;

        Entry(Key key, @Nullable Row before) {
            this.key = key;
            this.before = before;
            this.current = before;
        }

        @Override
        public Key key() {
            return key;
        }

        @Override
        public @Nullable Row before() {
            return before;
        }

        @Override
        public Row row() {
            return Objects.requireNonNull(current);
        }
    }

    private final NewestRows rows;

    private final OperationLimits limits;

    private final Audience audience;
    private final List<Entry> written = new ArrayList<>(1);
    private final SlotLogPosition position;
    private final long nowMs;

    // All keys that have been used, as a linked list
    private @Nullable Entry first;
    private @Nullable Entry last;
    private int entryCount;

    private @Nullable Map<Key, Entry> index;
    private @Nullable OperationPages pages;
    private @Nullable OperationMessages messages;

    /** Keys that were written without being read, so that their old rows have not been loaded yet. */
    private List<Entry> blindWrites = List.of();

    private @Nullable Key lastKey;
    private long highestSequenceRead;
    private long bytes;
    private long bytesProduced;
    private long bytesRead;
    private long peakBytes;
    private boolean isFull;
    private boolean isForSingleVerb;
    private @Nullable RequestId requestId;

    /** @param nowMs the single timestamp at which the whole operation takes effect (rule G6) */
    public OperationRows(
            NewestRows rows,
            SlotLogPosition position,
            long nowMs,
            OperationLimits limits,
            Audience audience) {
        this.audience = audience;
        this.rows = rows;
        this.position = position;
        this.nowMs = nowMs;
        this.limits = limits;
    }

    /** Returns the position in the slot's log after which the operation takes effect. */
    public SlotLogPosition position() {
        return position;
    }

    /** Returns the time at which the operation takes effect, in milliseconds since 1970. */
    public long nowMs() {
        return nowMs;
    }

    public OperationLimits limits() {
        return limits;
    }

    Audience audience() {
        return audience;
    }

    public OperationMessages messages() {
        messages = messages == null ? new OperationMessages(audience, position.slot()) : messages;
        return messages;
    }

    /** Whether the operation has published a message or may cause notifications. */
    public boolean mayHaveMessages() {
        return messages != null || !audience.keyEvents().isEmpty();
    }

    /** Returns an empty buffer for another slot of the same operation. */
    public OperationRows at(SlotLogPosition other) {
        return new OperationRows(rows, other, nowMs, limits, audience);
    }

    /** Makes this the buffer of a single verb. Its row gets the id, and stays a value even if that has expired already. */
    public void forSingleVerb(@Nullable RequestId id) {
        isForSingleVerb = true;
        requestId = id;
    }

    public OperationPages pages() {
        pages = pages == null ? new OperationPages(rows, position, limits.inBackground()) : pages;
        return pages;
    }

    /** Lets an operation in the background change the first pages that it reads in place, which leaves no garbage. */
    public void allowOverwriting() {
        pages().allowOverwriting(limits.overwritableBytes());
    }

    /** Removes and returns all remaining writes of pages, with the garbage lists. */
    public List<PageWrite> takePages() {
        return pages == null ? List.of() : pages.takeAll();
    }

    /**
     * Returns the highest sequence of this term among the rows that were read. The reply waits until it is committed
     * (rule G4).
     */
    public long highestSequenceRead() {
        return highestSequenceRead;
    }

    /** Returns the size of the new rows and their keys. */
    public long bytes() {
        return bytes;
    }

    /** Returns how many bytes the new rows and pages have more than those that they replace. */
    public long growth() {
        long growth = bytes + pages().growth();
        for (Entry entry : written) {
            growth -= entry.before == null ? 0 : entry.key.bytes().length + entry.before.length();
        }
        return growth;
    }

    /** Tells a script that the slot's replicas have no space for more values. */
    public void markFull() {
        isFull = true;
    }

    public boolean isFull() {
        return isFull;
    }

    /** A full store still takes deletes, changes of an expiry, and commands that shrink a collection. Staging the pages makes this wrong. */
    public boolean needsSpace() {
        boolean grows = growth() > 0;
        boolean pagesGrow = pages().growth() > 0;
        return written.stream()
                .filter(entry -> pagesGrow || !entry.keepsValue)
                .map(entry -> Objects.requireNonNull(entry.current))
                .anyMatch(row -> row.holdsKey() && (grows || !row.holdsCollection()));
    }

    /** Whether the operation has too many pages for one entry of the log, so that they are appended before it. */
    public boolean needsStaging() {
        if (!limits.inBackground() || pages == null || pages.count() == 0) {
            return false;
        }
        return pages.bytes() - pages.overwrittenBytes()
                        > (long) limits.pageBytes() * limits.pagesPerTurn()
                || pages.overwrittenBytes() > limits.overwrittenBytesMax();
    }

    public WriteSize size() {
        if (pages == null) {
            return new WriteSize(count(), 0, bytes, bytesProduced);
        }
        long pageBytes = needsStaging()
                ? pages.garbageBytes()
                        + Math.min(pages.overwrittenBytes(), limits.overwrittenBytesMax())
                : pages.bytes();
        return new WriteSize(count(), pages.garbageLists(), bytes + pageBytes, bytesProduced);
    }

    /** Returns the number of written keys. */
    public int count() {
        return written.size();
    }

    /** The caller must not change the list. */
    public List<? extends Written> written() {
        return written;
    }

    /** Passes on the keys that were read or written. After many reads, some keys that were only read may be missing. */
    public void forEachKey(Consumer<Key> action) {
        for (Entry entry = first; entry != null; entry = entry.next) {
            action.accept(entry.key);
        }
    }

    /**
     * Returns the values that had expired when they were read, wholly or in some fields. That must be recorded even if
     * nothing else is written.
     */
    public Map<Key, Row> expired() {
        Map<Key, Row> expired = Collections.emptyMap();
        for (Entry entry = first; entry != null; entry = entry.next) {
            Row before = entry.before;
            if (before != null
                    && !entry.isExpiryRecorded
                    && before.hasUnrecordedExpiryAt(nowMs)
                    && position.rules().isEnabled(Rule.G6)) {
                expired = expired.isEmpty() ? new LinkedHashMap<>() : expired;
                expired.put(entry.key, before);
            }
        }
        return expired;
    }

    /** Removes a key from {@link #expired}, because its value has been deleted. */
    public void forget(Key key) {
        Objects.requireNonNull(known(key)).isExpiryRecorded = true;
    }

    private @Nullable Entry known(Key key) {
        if (index != null) {
            return index.get(key);
        }
        Entry entry = first;
        while (entry != null && !entry.key.equals(key)) {
            entry = entry.next;
        }
        return entry;
    }

    private void add(Entry entry) {
        if (last == null) {
            first = entry;
        } else {
            last.next = entry;
        }
        last = entry;
        if (index != null) {
            index.put(entry.key, entry);
        } else if (++entryCount > UNINDEXED_ENTRIES_MAX) {
            index = new LinkedHashMap<>();
            for (Entry each = first; each != null; each = each.next) {
                index.put(each.key, each);
            }
        }
    }

    /** Provides the hash of the key that is used next. */
    public void expect(Key key) {
        lastKey = key;
    }

    /** A command passes the same array several times in a row, and needs its hash only once. */
    private Key keyOf(byte[] bytes) {
        lastKey = lastKey != null && lastKey.bytes() == bytes
                ? lastKey
                : new Key(position.slot(), bytes);
        return lastKey;
    }

    private Entry entry(byte[] bytes) {
        Key key = keyOf(bytes);
        Entry known = known(key);
        if (known != null) {
            return known;
        }
        Row row = rows.findMetadata(key);
        bytesRead += ENTRY_BYTES + bytes.length + length(row);
        Entry entry = new Entry(key, row);
        add(entry);
        if (row != null && row.term() == position.term()) {
            highestSequenceRead = Math.max(highestSequenceRead, row.sequence());
        }
        if (row != null && row.hasExpiredAt(nowMs)) {
            expire(entry);
        } else if (row != null
                && row.hasUnrecordedExpiryAt(nowMs)
                && position.rules().isEnabled(Rule.G6)) {
            StoredValue hash = StoredValue.of(withValue(entry, row));
            write(entry, hash.withFieldsExpiredThrough(nowMs), row.expiryMs());
            entry.isOnlyMarked = true;
        }
        return entry;
    }

    /** Loads the value of an entry's current row, if it was left out. */
    private Row withValue(Entry entry, Row current) {
        if (!current.lacksValue()) {
            return current;
        }
        Row whole = Objects.requireNonNull(rows.find(entry.key));
        InvariantViolation.require(
                whole.version().equals(current.version()),
                "rows do not change during an operation");
        bytesRead += length(whole);
        entry.before = whole;
        entry.current = whole;
        return whole;
    }

    /**
     * Deletes the expired value as part of the operation, so that every later primary agrees that it was gone (rule
     * G6).
     */
    private void expire(Entry entry) {
        if (position.rules().isEnabled(Rule.G6)) {
            freePages(entry.current);
            delete(entry);
        } else {
            entry.current = null;
        }
    }

    private void dropReadOnlyEntries() {
        bytesRead = 0;
        index = null;
        first = null;
        last = null;
        entryCount = 0;
        for (Entry entry : written) {
            entry.next = null;
            add(entry);
        }
    }

    /**
     * Returns the entry for a write that does not depend on the old value. In the background, each read waits
     * for the event loop, so the old rows are loaded at the end in one batch.
     */
    private Entry blindWrite(byte[] bytes) {
        Key key = keyOf(bytes);
        Entry known = known(key);
        if (known != null) {
            return known;
        }
        Entry entry = new Entry(key, limits.inBackground() ? null : rows.findWithoutValue(key));
        add(entry);
        if (limits.inBackground()) {
            blindWrites = blindWrites.isEmpty() ? new ArrayList<>() : blindWrites;
            blindWrites.add(entry);
        }
        return entry;
    }

    /** Loads the old rows of the keys that were written without being read. Call this once the operation is decided. */
    public void loadReplacedRows() {
        if (blindWrites.isEmpty()) {
            return;
        }
        List<Key> keys = new ArrayList<>(blindWrites.size());
        blindWrites.forEach(entry -> keys.add(entry.key));
        List<@Nullable Row> found = rows.findWithoutValues(keys);
        for (int i = 0; i < blindWrites.size(); i++) {
            blindWrites.get(i).before = found.get(i);
            freePages(found.get(i));
        }
        blindWrites = List.of();
    }

    private static @Nullable Row live(Entry entry) {
        return entry.current == null || entry.current.isTombstone() ? null : entry.current;
    }

    private Version position(Entry entry) {
        Version version = entry.position;
        if (version == null) {
            written.add(entry);
            bytes += entry.key.bytes().length;
            version = position.next(written.size());
            entry.position = version;
        }
        return version;
    }

    /** Reserves the working memory for what the operation holds in this slot, plus this much. */
    void requireMemory(long more) {
        long needed = more
                + bytes
                + (long) WriteSize.KEY_BYTES * count()
                + bytesRead
                + (pages == null ? 0 : pages.bytes())
                + (messages == null ? 0 : messages.bytes());
        if (needed > peakBytes) {
            limits.memory().require(needed - peakBytes);
            peakBytes = needed;
        }
    }

    private void write(Entry entry, StoredValue value, long expiryMs) {
        Row row = Row.withValue(
                position.slot(), entry.key.bytes(), position(entry), requestId, expiryMs, value);
        replace(entry, row);
        requireMemory(0);
        if (row.hasExpiredAt(nowMs) && !isForSingleVerb) {
            // The expiry is already in the past, so the rest of the operation must not see the
            // value.
            freePages(row);
            delete(entry);
        }
    }

    private void freePages(@Nullable Row replaced) {
        if (replaced != null && replaced.hasPages() && position.rules().isEnabled(Rule.C1)) {
            pages().addGarbage(GarbageList.ofHead(replaced));
        }
    }

    private void delete(Entry entry) {
        replace(entry, Row.tombstone(position.slot(), entry.key.bytes(), position(entry), null));
    }

    private void replace(Entry entry, Row row) {
        boolean isFirstWrite = entry.current == entry.before || entry.current == null;
        bytes += row.bytes().length - (isFirstWrite ? 0L : length(entry.current));
        bytesProduced += row.bytes().length;
        entry.current = row;
        entry.keepsValue = false;
        entry.isOnlyMarked = false;
        if (isFirstWrite && length(entry.before) > ENTRY_BYTES) {
            // Drop the old value, because a few keys with large values would exhaust the memory.
            entry.before = Objects.requireNonNull(entry.before).withoutValue();
        }
    }

    private static int length(@Nullable Row row) {
        return row == null ? 0 : row.bytes().length;
    }

    /** Whether the key has not changed since the given position in the slot's log. */
    public boolean isUnchanged(byte[] key, Version since) {
        return !position.rules().isEnabled(Rule.G7)
                || WatchPosition.isUnchanged(position.purged(), entry(key).current, since);
    }

    /** Returns the key's row as the operation sees it; null if the key is absent. */
    @Nullable
    Row find(byte[] key) {
        Row row = findMetadata(key);
        return row == null || !row.lacksValue() ? row : withValue(entry(key), row);
    }

    /** Like {@link #find}, but the row may {@linkplain Row#lacksValue lack its value}. */
    @Nullable
    Row findMetadata(byte[] key) {
        if (bytesRead > READ_BYTES_MAX) {
            dropReadOnlyEntries();
        }
        // A pattern of SORT can produce any key.
        return PageKeys.isReserved(key) ? null : live(entry(key));
    }

    /**
     * Returns a hash that has been found, with the version that a verb may report. The record of its expired fields has no final
     * version yet: a later write of the operation takes its place, and a read appends it again.
     */
    Row withReportedVersion(byte[] key, Row hash) {
        Entry entry = entry(key);
        if (!entry.isOnlyMarked) {
            return hash;
        }
        Version stored = Objects.requireNonNull(entry.before).version();
        return Row.withValue(
                position.slot(), key, stored, null, hash.expiryMs(), StoredValue.of(hash));
    }

    /** Passes on the written and the stored keys that have this prefix, in order, until the action returns false. */
    void forEachPossibleKey(byte[] prefix, byte[] from, Predicate<byte[]> action) {
        // That a key is missing may be due to any write that is not committed yet (rule G4).
        highestSequenceRead = position.lastSequence();
        KeyMerge.forEach(
                new KeyRange(from, KeyRange.ofPrefix(prefix).to()),
                written.stream().map(entry -> entry.key.bytes()).toList(),
                rows::keysFrom,
                action);
    }

    KeyUsage usageOf(byte[] key) {
        return rows.usageOf(keyOf(key));
    }

    long keyCount() {
        highestSequenceRead = position.lastSequence();
        return position.keys() + keyCountChange();
    }

    /** Returns how many more keys the slot has after the operation's writes so far. */
    public long keyCountChange() {
        loadReplacedRows();
        long change = 0;
        for (Entry entry : written) {
            change += live(entry) == null ? 0 : 1;
            change -= entry.before == null || entry.before.isTombstone() || entry.before.isFlushed()
                    ? 0
                    : 1;
        }
        return change;
    }

    /** Writes a value without reading the old one, whose pages are freed. Returns the key's new version. */
    Version put(byte[] key, StoredValue value, long expiryMs) {
        Entry entry = blindWrite(key);
        freePages(entry.current);
        write(entry, value, expiryMs);
        return position(entry);
    }

    /** Writes a value that takes over the pages of the old one. Returns the key's new version. */
    Version update(byte[] key, StoredValue value, long expiryMs) {
        Entry entry = entry(key);
        Row old = entry.current;
        boolean keepsValue = old != null
                && (old == entry.before || entry.keepsValue)
                && !old.lacksValue()
                && old.valueBuffer().equals(ByteBuffer.wrap(value.bytes()));
        write(entry, value, expiryMs);
        entry.keepsValue = keepsValue;
        return position(entry);
    }

    /** Deletes a key that exists. Returns the version of the tombstone. */
    Version delete(byte[] key, boolean freesPages) {
        Entry entry = entry(key);
        freePages(freesPages ? entry.current : null);
        delete(entry);
        return position(entry);
    }

    /** Deletes the keys that the operation has in memory. A flush mark must delete the others. */
    public void deleteKnownKeys() {
        for (Entry entry = first; entry != null; entry = entry.next) {
            if (live(entry) != null) {
                freePages(entry.current);
                delete(entry);
            }
        }
    }

    /** Returns the version of a key that this operation has read or written. */
    Version version(byte[] key) {
        return Objects.requireNonNull(entry(key).current).version();
    }

    /** Returns the slot's last log position. The reply then waits until that position is committed (rule G7). */
    Version watch() {
        highestSequenceRead = position.lastSequence();
        return new Version(position.term(), highestSequenceRead);
    }
}
