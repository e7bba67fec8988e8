package io.ringkv.node.core.group;

import java.util.Arrays;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The read set and write buffer of one multi-key operation, on top of the newest rows of its slot (rule G2). Nothing
 * reaches the store until the whole operation is decided. Each written key gets one row, and the rows get the next
 * positions in the slot's log.
 */
public final class GroupRows {
    /** Cached rows that were only read are dropped at this size. Reading them again returns the same rows. */
    private static final long READ_BYTES_MAX = 8 << 20;

    private static final int ENTRY_BYTES = 200;

    /**
     * A key that the operation has written.
     *
     * @param before the row that the new one replaces, without its value; null if the key had none
     */
    public record Written(Key key, @Nullable Row before, Row row) {}

    private static final class Entry {
        final Key key;

        @Nullable
        Row before;

        @Nullable
        Row now;

        @Nullable
        Version place;

        Entry(Key key, @Nullable Row before) {
            this.key = key;
            this.before = before;
            this.now = before;
        }
    }

    private final NewestRows rows;
    private final SlotPlace place;
    private final long nowMs;
    private final int valueBytesMax;
    private final Map<Key, Entry> entries = new LinkedHashMap<>();
    private final List<Entry> written = new ArrayList<>();
    /** Keys that were written without being read, so that their old rows have not been loaded yet. */
    private final List<Entry> unseen = new ArrayList<>();

    private long highest;
    private long bytes;
    private long bytesMade;
    private long bytesRead;

    /** @param nowMs the single timestamp at which the whole operation takes effect (rule G6) */
    public GroupRows(NewestRows rows, SlotPlace place, long nowMs, int valueBytesMax) {
        this.rows = rows;
        this.place = place;
        this.nowMs = nowMs;
        this.valueBytesMax = valueBytesMax;
    }

    /** Returns the position in the slot's log after which the operation takes effect. */
    public SlotPlace place() {
        return place;
    }

    /** Returns the time at which the operation takes effect, in milliseconds since 1970. */
    public long nowMs() {
        return nowMs;
    }

    /** Returns the maximum size of one value. */
    public int valueBytesMax() {
        return valueBytesMax;
    }

    /**
     * Returns the highest sequence of this term among the rows that were read. The reply waits until it is committed
     * (rule G4).
     */
    public long highest() {
        return highest;
    }

    /** Returns the size of the new rows. */
    public long bytes() {
        return bytes;
    }

    /** Returns the size of all rows that the operation produced, including those that it later overwrote. */
    public long bytesMade() {
        return bytesMade;
    }

    /** Returns the number of written keys. */
    public int count() {
        return written.size();
    }

    public List<Written> written() {
        List<Written> rows = new ArrayList<>(written.size());
        for (Entry entry : written) {
            rows.add(new Written(entry.key, entry.before, Objects.requireNonNull(entry.now)));
        }
        return rows;
    }

    /** Returns the keys that were read or written. After many reads, some keys that were only read may be missing. */
    public Collection<Key> keys() {
        return entries.keySet();
    }

    /**
     * Returns the values that had expired when they were read. They must be deleted even if nothing else is written.
     */
    public Map<Key, Row> expired() {
        Map<Key, Row> expired = new LinkedHashMap<>();
        for (Entry entry : entries.values()) {
            Row before = entry.before;
            if (before != null && before.hasExpiredAt(nowMs)) {
                expired.put(entry.key, before);
            }
        }
        return expired;
    }

    private Entry entry(byte[] bytes) {
        Key key = new Key(place.slot(), bytes);
        Entry known = entries.get(key);
        if (known != null) {
            return known;
        }
        Row row = rows.find(key);
        bytesRead += ENTRY_BYTES + length(row);
        Entry entry = new Entry(key, row);
        entries.put(key, entry);
        if (row != null && row.term() == place.term()) {
            highest = Math.max(highest, row.sequence());
        }
        if (row != null && row.hasExpiredAt(nowMs)) {
            expire(entry);
        }
        return entry;
    }

    /**
     * Deletes the expired value as part of the operation, so that every later primary agrees that it was gone (rule
     * G6).
     */
    private void expire(Entry entry) {
        if (place.rules().isEnabled(Rule.G6)) {
            delete(entry);
        } else {
            entry.now = null;
        }
    }

    private void forgetWhatWasOnlyRead() {
        bytesRead = 0;
        entries.values().removeIf(entry -> entry.place == null);
    }

    /**
     * Returns the entry for a write that does not depend on the old value. The old row is loaded at the end, in one
     * batch with the others.
     */
    private Entry unseen(byte[] bytes) {
        Key key = new Key(place.slot(), bytes);
        Entry known = entries.get(key);
        if (known != null) {
            return known;
        }
        Entry entry = new Entry(key, null);
        entries.put(key, entry);
        unseen.add(entry);
        return entry;
    }

    /** Loads the old rows of the keys that were written without being read. Call this once the operation is decided. */
    public void readReplaced() {
        if (unseen.isEmpty()) {
            return;
        }
        List<@Nullable Row> found =
                rows.findReplaced(unseen.stream().map(entry -> entry.key).toList());
        for (int i = 0; i < unseen.size(); i++) {
            unseen.get(i).before = found.get(i);
        }
        unseen.clear();
    }

    private static @Nullable Row live(Entry entry) {
        return entry.now == null || entry.now.isTombstone() ? null : entry.now;
    }

    private Version place(Entry entry) {
        Version version = entry.place;
        if (version == null) {
            written.add(entry);
            version = place.next(written.size());
            entry.place = version;
        }
        return version;
    }

    private void write(Entry entry, byte[] value, long expiryMs) {
        Row row = Row.put(place.slot(), entry.key.bytes(), place(entry), null, expiryMs, value);
        replace(entry, row);
        if (row.hasExpiredAt(nowMs)) {
            // The expiry is already in the past, so the rest of the operation must not see the
            // value.
            delete(entry);
        }
    }

    private void delete(Entry entry) {
        replace(entry, Row.tombstone(place.slot(), entry.key.bytes(), place(entry), null));
    }

    private void replace(Entry entry, Row row) {
        boolean isFirst = entry.now == entry.before || entry.now == null;
        bytes += row.bytes().length - (isFirst ? 0L : length(entry.now));
        bytesMade += row.bytes().length;
        entry.now = row;
        if (isFirst && entry.before != null) {
            // Drop the old value, because a few keys with large values would exhaust the memory.
            entry.before = entry.before.withoutValue();
        }
    }

    private static int length(@Nullable Row row) {
        return row == null ? 0 : row.bytes().length;
    }

    /** Whether the key has not changed since the given position in the slot's log. */
    public boolean isUnchanged(byte[] key, Version since) {
        return !place.rules().isEnabled(Rule.G7)
                || WatchedPlace.isUnchanged(place.purged(), entry(key).now, since);
    }

    /** Returns the key's row as the operation sees it; null if the key is absent. */
    @Nullable
    Row find(byte[] key) {
        if (bytesRead > READ_BYTES_MAX) {
            forgetWhatWasOnlyRead();
        }
        return live(entry(key));
    }

    /** Writes a value without reading the old one. Returns the key's new version. */
    Version put(byte[] key, byte[] value, long expiryMs) {
        Entry entry = unseen(key);
        write(entry, value, expiryMs);
        return place(entry);
    }

    /** Deletes a key that exists. Returns the version of the tombstone. */
    Version delete(byte[] key) {
        Entry entry = entry(key);
        delete(entry);
        return place(entry);
    }

    /** Copies or renames a key that exists, and returns the version of the destination. */
    Version copy(byte[] source, byte[] destination, boolean deletesSource) {
        Row row = Objects.requireNonNull(find(source));
        if (deletesSource && Arrays.equals(source, destination)) {
            // Nothing changes, so WATCH must not see a change.
            return row.version();
        }
        if (deletesSource) {
            delete(source);
        }
        return put(destination, row.value(), row.expiryMs());
    }

    /** Returns the slot's last log position. The reply then waits until that position is committed (rule G7). */
    Version watch() {
        highest = place.lastSequence();
        return new Version(place.term(), highest);
    }
}
