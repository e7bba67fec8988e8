package io.ringkv.redis.collection;

import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.KeyDiff;
import io.ringkv.redis.tree.PageId;
import io.ringkv.redis.tree.Steps;
import io.ringkv.redis.tree.Tree;
import io.ringkv.redis.tree.Varints;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * A stream: a tree of entries by id, one with the stream's counters, and one with its {@link ConsumerGroup}s. Ranges of
 * ranks exclude their end.
 */
public final class StreamValue {
    /** The number of entries that a group has read, if it is not known. */
    public static final long UNKNOWN = -1;

    private final Tree entries;
    private final Tree counters;
    private final Tree groups;
    private StreamId lastId = StreamId.MIN;
    private StreamId maxDeletedId = StreamId.MIN;
    private long entriesAdded;

    /** The last number that was given to a group or a consumer. */
    private long lastNumber;

    public StreamValue(Head head) {
        counters = head.tree(0).neverPaged();
        entries = head.tree(1);
        groups = head.tree(2);
        if (exists()) {
            ByteBuffer stored = ByteBuffer.wrap(counters.at(0).value());
            lastId = StreamId.read(stored);
            maxDeletedId = StreamId.read(stored);
            entriesAdded = stored.getLong();
            lastNumber = stored.getLong();
        }
    }

    /** Unlike other collections, a stream still exists when it is empty. */
    public boolean exists() {
        return counters.size() > 0;
    }

    /** Also creates the stream. */
    public void setCounters(StreamId last, StreamId maxDeleted, long added) {
        lastId = last;
        maxDeletedId = maxDeleted;
        entriesAdded = added;
        ByteBuffer stored = ByteBuffer.allocate(2 * StreamId.BYTES + 2 * Long.BYTES);
        maxDeleted.writeTo(last.writeTo(stored)).putLong(added).putLong(lastNumber);
        counters.put(Entry.empty(), stored.array());
    }

    long lastNumber() {
        return lastNumber;
    }

    long nextNumber() {
        lastNumber++;
        setCounters(lastId, maxDeletedId, entriesAdded);
        return lastNumber;
    }

    public long size() {
        return entries.size();
    }

    /** Returns the highest id that was ever added. */
    public StreamId lastId() {
        return lastId;
    }

    /** Returns the id of the first entry; 0-0 if there is none. */
    public StreamId firstId() {
        return size() == 0 ? StreamId.MIN : idAt(0);
    }

    public StreamId idAt(long rank) {
        return StreamId.read(ByteBuffer.wrap(entries.at(rank).key()));
    }

    public StreamId maxDeletedId() {
        return maxDeletedId;
    }

    /** Commands can set a stream's counters to the maximum, and no command would take a negative one back in a restore. */
    public static long increment(long counter) {
        return Math.max(counter, counter + 1);
    }

    public long entriesAdded() {
        return entriesAdded;
    }

    /** @param id must be after {@link #lastId} */
    public void add(StreamId id, List<byte[]> fields) {
        int length = 0;
        for (byte[] field : fields) {
            length += Varints.length(field.length) + field.length;
        }
        byte[] value = new byte[length];
        int at = 0;
        for (byte[] field : fields) {
            at = Varints.put(value, at, field.length);
            System.arraycopy(field, 0, value, at, field.length);
            at += field.length;
        }
        entries.put(key(id), value);
        setCounters(id, maxDeletedId, increment(entriesAdded));
    }

    /** Returns whether the entry existed. */
    public boolean delete(StreamId id) {
        boolean existed = entries.remove(key(id)) != null;
        if (existed && id.isAfter(maxDeletedId)) {
            setCounters(lastId, id, entriesAdded);
        }
        return existed;
    }

    public void removeFirst(long count) {
        entries.removeRange(0, count);
    }

    /** Removes an entry that every group has read, so that no group sees a gap. */
    public void removeAt(long rank) {
        entries.removeRange(rank, rank + 1);
    }

    public @Nullable StreamEntry get(StreamId id) {
        byte[] value = entries.get(key(id));
        return value == null ? null : new StreamEntry(id, fields(value));
    }

    public long countBefore(StreamId id) {
        return entries.rank(key(id));
    }

    public long countThrough(StreamId id) {
        return id.compareTo(lastId) >= 0 ? size() : countBefore(id.next());
    }

    public Iterable<StreamEntry> range(long from, long to, boolean backwards) {
        return Iterables.map(
                entries.range(from, to, backwards),
                entry -> new StreamEntry(
                        StreamId.read(ByteBuffer.wrap(entry.key())), fields(entry.value())));
    }

    public @Nullable ConsumerGroup group(byte[] name) {
        return ConsumerGroup.find(this, groups, name);
    }

    /** Creates a group that does not exist, and the stream if necessary. */
    public void createGroup(byte[] name, StreamId lastDelivered, long entriesRead) {
        ConsumerGroup.create(this, groups, name, lastDelivered, entriesRead);
    }

    public long groupCount() {
        return ConsumerGroup.count(groups);
    }

    /** Returns the groups in the order of their names. */
    public Iterable<ConsumerGroup> groups() {
        return ConsumerGroup.all(this, groups);
    }

    /** Returns the lowest id from this one on that is pending in any group, or null. */
    @Nullable
    StreamId firstPendingFrom(StreamId from) {
        StreamId first = null;
        for (ConsumerGroup group : groups()) {
            StreamId id = group.firstPendingFrom(from);
            first = first == null || id != null && first.isAfter(id) ? id : first;
        }
        return first;
    }

    /** Passes on the id of each entry that differs from an older version, and whether it exists now. */
    Steps entryChangesSince(
            StreamValue older,
            Predicate<PageId> isUnchanged,
            BiConsumer<StreamId, Boolean> listener) {
        return new KeyDiff(
                older.entries,
                entries,
                isUnchanged,
                (key, old, value) ->
                        listener.accept(StreamId.read(ByteBuffer.wrap(key)), value != null));
    }

    Steps groupChangesSince(
            StreamValue older, Predicate<PageId> isUnchanged, ConsumerGroup.Changes listener) {
        return new KeyDiff(
                older.groups, groups, isUnchanged, new ConsumerGroup.ChangeDecoder(this, listener));
    }

    /** Whether {@code XDEL} may have left a gap at or after this id. */
    boolean hasGapFrom(StreamId id) {
        return size() > 0 && !maxDeletedId.equals(StreamId.MIN) && !id.isAfter(maxDeletedId);
    }

    /** Returns how many entries were ever added up to this id, or {@link #UNKNOWN}. */
    long entriesAddedThrough(StreamId id) {
        if (entriesAdded == 0 || id.equals(lastId) || size() == 0 && !id.isAfter(lastId)) {
            return entriesAdded;
        }
        if (!id.equals(StreamId.MIN) && maxDeletedId.isAfter(id)) {
            return UNKNOWN;
        }
        StreamId first = firstId();
        if (id.isAfter(first)
                || !first.isAfter(maxDeletedId) && !maxDeletedId.equals(StreamId.MIN)) {
            return UNKNOWN;
        }
        return entriesAdded - size() + (id.equals(first) ? 1 : 0);
    }

    private static byte[] key(StreamId id) {
        return id.writeTo(ByteBuffer.allocate(StreamId.BYTES)).array();
    }

    private static List<byte[]> fields(byte[] value) {
        List<byte[]> fields = new ArrayList<>();
        int at = 0;
        while (at < value.length) {
            int start = Varints.skip(value, at);
            at = start + (int) Varints.get(value, at);
            fields.add(Arrays.copyOfRange(value, start, at));
        }
        return fields;
    }
}
