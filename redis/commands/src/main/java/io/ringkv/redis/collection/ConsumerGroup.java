package io.ringkv.redis.collection;

import io.ringkv.protocol.record.Bytes;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.tree.KeyDiff;
import io.ringkv.redis.tree.Tree;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.LongStream;

/**
 * A consumer group of a stream. All groups share one tree, in which a count is the difference of two ranks.
 *
 * <pre>
 *   0 | name                          -> group 8 | last delivered id 16 | entries read 8 | [last id with kind 4, 16]
 *   1 | group 8 | consumer's name     -> consumer 8 | seen ms 8 | active ms 8
 *   2 | group 8 | id 16               -> delivered ms 8 | deliveries 8 | consumer's name
 *   3 | group 8 | consumer 8 | id 16  -> nothing
 *   4 | group 8 | delivered ms 8 | id 16  -> nothing
 * </pre>
 */
public final class ConsumerGroup {
    private static final byte GROUP = 0;
    private static final byte CONSUMER = 1;
    private static final byte PENDING = 2;
    private static final byte OWNED = 3;
    private static final byte BY_DELIVERY = 4;
    private static final int PREFIX_BYTES = 1 + Long.BYTES;

    /** @param activeMs when it last got entries; -1 for never */
    public record Member(byte[] name, long number, long seenMs, long activeMs) {}

    /** An entry that was delivered and not acknowledged. */
    public record Pending(StreamId id, byte[] consumer, long deliveredMs, long deliveries) {
        /** The clock of a new primary may be slightly behind. */
        public long idleMs(long nowMs) {
            return Math.max(0, nowMs - deliveredMs);
        }
    }

    /** Consecutive pending entries. The group must not change while they are read. */
    public record PendingRange(long size, Iterable<Pending> entries) {}

    /** The differences between two versions of a stream's groups. Those within a destroyed group are left out. */
    interface Changes {
        /** The group was created, destroyed or moved. */
        void group(byte[] name);

        void consumer(ConsumerGroup group, byte[] name, boolean exists);

        /** The entry was delivered or acknowledged. */
        void pending(ConsumerGroup group, StreamId id);
    }

    /** Translates the changed entries of the groups' tree. */
    static final class ChangeDecoder implements KeyDiff.Listener {
        private final StreamValue stream;
        private final Changes changes;
        private long number = -1;
        private @Nullable ConsumerGroup group;

        /** @param stream the newer version */
        ChangeDecoder(StreamValue stream, Changes changes) {
            this.stream = stream;
            this.changes = changes;
        }

        @Override
        public void changed(byte[] key, byte @Nullable [] before, byte @Nullable [] after) {
            ConsumerGroup owner =
                    key[0] == CONSUMER || key[0] == PENDING ? find(Bytes.getLong(key, 1)) : null;
            if (key[0] == GROUP) {
                changes.group(rest(key, 1));
            } else if (owner != null && key[0] == PENDING) {
                changes.pending(owner, idOf(new Entry(key, Entry.empty())));
            } else if (owner != null && (before == null || after == null)) {
                changes.consumer(owner, rest(key, PREFIX_BYTES), after != null);
            }
        }

        private @Nullable ConsumerGroup find(long wanted) {
            if (number != wanted) {
                number = wanted;
                Iterator<ConsumerGroup> found = Iterables.filter(
                                stream.groups(), each -> each.number == wanted)
                        .iterator();
                group = found.hasNext() ? found.next() : null;
            }
            return group;
        }
    }

    private final StreamValue stream;
    private final Tree tree;
    private final byte[] name;
    private final long number;
    private StreamId lastDelivered = StreamId.MIN;
    private long entriesRead;

    /** The delivery index covers the pending entries up to this id; null if it covers none. */
    private @Nullable StreamId indexedThrough;

    private ConsumerGroup(StreamValue stream, Tree tree, byte[] name, long number) {
        this.stream = stream;
        this.tree = tree;
        this.name = name;
        this.number = number;
    }

    private static ConsumerGroup decode(StreamValue stream, Tree tree, byte[] name, byte[] value) {
        ByteBuffer stored = ByteBuffer.wrap(value);
        ConsumerGroup group = new ConsumerGroup(stream, tree, name, stored.getLong());
        group.lastDelivered = StreamId.read(stored);
        group.entriesRead = stored.getLong();
        group.indexedThrough = stored.hasRemaining() ? StreamId.read(stored) : null;
        return group;
    }

    static @Nullable ConsumerGroup find(StreamValue stream, Tree tree, byte[] name) {
        byte[] value = tree.get(groupKey(name));
        return value == null ? null : decode(stream, tree, name, value);
    }

    static void create(
            StreamValue stream, Tree tree, byte[] name, StreamId lastDelivered, long entriesRead) {
        new ConsumerGroup(stream, tree, name, stream.nextNumber())
                .setPosition(lastDelivered, entriesRead);
    }

    static long count(Tree tree) {
        return tree.rank(new byte[] {CONSUMER});
    }

    static Iterable<ConsumerGroup> all(StreamValue stream, Tree tree) {
        return Iterables.map(
                tree.range(0, count(tree), false),
                entry -> decode(stream, tree, rest(entry.key(), 1), entry.value()));
    }

    public byte[] name() {
        return name;
    }

    /** Tells the group from an earlier one of the same name. */
    long number() {
        return number;
    }

    public StreamId lastDelivered() {
        return lastDelivered;
    }

    /** May be {@link StreamValue#UNKNOWN}. */
    public long entriesRead() {
        return entriesRead;
    }

    public void setPosition(StreamId delivered, long read) {
        lastDelivered = delivered;
        entriesRead = read;
        ByteBuffer stored = ByteBuffer.allocate(
                2 * Long.BYTES + StreamId.BYTES * (indexedThrough == null ? 1 : 2));
        delivered.writeTo(stored.putLong(number)).putLong(read);
        tree.put(
                groupKey(name),
                (indexedThrough == null ? stored : indexedThrough.writeTo(stored)).array());
    }

    /** Moves the group's position to the stream's next entry. */
    public void advanceTo(StreamId id) {
        boolean isCounted = entriesRead != StreamValue.UNKNOWN
                && !stream.firstId().isAfter(lastDelivered)
                && !stream.hasGapFrom(lastDelivered);
        setPosition(
                id,
                isCounted ? StreamValue.increment(entriesRead) : stream.entriesAddedThrough(id));
    }

    /** Returns the number of entries that the group has yet to read; null if deletions have made that unknown. */
    public @Nullable Long lag() {
        StreamId first = stream.firstId();
        if (stream.size() == 0
                || first.isAfter(lastDelivered) && first.isAfter(stream.maxDeletedId())) {
            return stream.size();
        }
        boolean isCounted = entriesRead != StreamValue.UNKNOWN && !stream.hasGapFrom(lastDelivered);
        long read = isCounted ? entriesRead : stream.entriesAddedThrough(lastDelivered);
        return read == StreamValue.UNKNOWN ? null : stream.entriesAdded() - read;
    }

    public void destroy() {
        for (byte kind = CONSUMER; kind <= BY_DELIVERY; kind++) {
            tree.removeRange(start(kind, number), start(kind, number + 1));
        }
        tree.remove(groupKey(name));
    }

    public long consumerCount() {
        return start(CONSUMER, number + 1) - start(CONSUMER, number);
    }

    /** Returns the consumers in the order of their names. */
    public Iterable<Member> consumers() {
        return Iterables.map(
                tree.range(start(CONSUMER, number), start(CONSUMER, number + 1), false),
                entry -> member(rest(entry.key(), PREFIX_BYTES), entry.value()));
    }

    public @Nullable Member consumer(byte[] consumer) {
        byte[] value = tree.get(consumerKey(consumer));
        return value == null ? null : member(consumer, value);
    }

    /** Records that a consumer was seen, and creates it if necessary. */
    public Member touch(byte[] consumer, long nowMs, boolean isActive) {
        Member old = consumer(consumer);
        Member member = new Member(
                consumer,
                old == null ? stream.nextNumber() : old.number,
                nowMs,
                isActive ? nowMs : old == null ? -1 : old.activeMs);
        ByteBuffer stored = ByteBuffer.allocate(3 * Long.BYTES);
        tree.put(
                consumerKey(consumer),
                stored.putLong(member.number)
                        .putLong(nowMs)
                        .putLong(member.activeMs)
                        .array());
        return member;
    }

    /** Deletes a consumer with its pending entries, and returns their number. */
    public long deleteConsumer(Member member) {
        long count = allPending(member).size();
        for (long i = 0; i < count; i++) {
            StreamId id = idOf(tree.at(tree.rank(ownedKey(member, StreamId.MIN)) + i));
            unindex(pending(id, Objects.requireNonNull(tree.remove(pendingKey(id)))));
        }
        long from = tree.rank(ownedKey(member, StreamId.MIN));
        tree.removeRange(from, from + count);
        tree.remove(consumerKey(member.name));
        return count;
    }

    public @Nullable Pending pending(StreamId id) {
        byte[] value = tree.get(pendingKey(id));
        return value == null ? null : pending(id, value);
    }

    /**
     * Returns the pending entries between two ids, both included.
     *
     * @param owner null for those of all consumers
     */
    public PendingRange pending(@Nullable Member owner, StreamId first, StreamId last) {
        long from = tree.rank(owner == null ? pendingKey(first) : ownedKey(owner, first));
        byte[] lastKey = owner == null ? pendingKey(last) : ownedKey(owner, last);
        long to = Math.max(from, tree.rank(Arrays.copyOf(lastKey, lastKey.length + 1)));
        return new PendingRange(
                to - from,
                Iterables.map(
                        tree.range(from, to, false),
                        entry -> owner == null
                                ? pending(idOf(entry), entry.value())
                                : Objects.requireNonNull(pending(idOf(entry)))));
    }

    public PendingRange allPending(@Nullable Member owner) {
        return pending(owner, StreamId.MIN, StreamId.MAX);
    }

    /** Whether the index is complete. */
    public boolean hasDeliveryIndex() {
        return StreamId.MAX.equals(indexedThrough);
    }

    private boolean isIndexed(StreamId id) {
        return indexedThrough != null && !id.isAfter(indexedThrough);
    }

    /** Adds the next pending entries to an incomplete index. Their deliveries and acknowledgements then change one more entry. */
    public void extendDeliveryIndex(int countMax) {
        long from = tree.rank(
                pendingKey(indexedThrough == null ? StreamId.MIN : indexedThrough.next()));
        long end = start(PENDING, number + 1);
        long to = Math.min(end, from + countMax);
        for (long rank = from; rank < to; rank++) {
            Entry entry = tree.at(rank);
            Pending pending = pending(idOf(entry), entry.value());
            tree.put(deliveryKey(pending.deliveredMs, pending.id), Entry.empty());
        }
        indexedThrough = to == end ? StreamId.MAX : idOf(tree.at(to - 1));
        setPosition(lastDelivered, entriesRead);
    }

    /** Returns the pending entries: the longest idle first if the group {@link #hasDeliveryIndex}, and otherwise by id. */
    public Iterable<Pending> claimCandidates() {
        if (!hasDeliveryIndex()) {
            return allPending(null).entries();
        }
        // A range would read ahead, but most callers need only the first few.
        long end = start(BY_DELIVERY, number + 1);
        return Iterables.map(
                () -> LongStream.range(start(BY_DELIVERY, number), end).iterator(),
                (Long rank) -> Objects.requireNonNull(pending(idOf(tree.at(rank)))));
    }

    /** Returns null if no id from this one on is pending. */
    public @Nullable StreamId firstPendingFrom(StreamId id) {
        long rank = tree.rank(pendingKey(id));
        return rank < start(PENDING, number + 1) ? idOf(tree.at(rank)) : null;
    }

    /** Returns the highest pending id. There must be one. */
    public StreamId lastPendingId() {
        return idOf(tree.at(start(PENDING, number + 1) - 1));
    }

    /** Makes an entry pending for a consumer, and for no other. */
    public void assign(StreamId id, Member owner, long deliveredMs, long deliveries) {
        ByteBuffer stored = ByteBuffer.allocate(2 * Long.BYTES + owner.name.length);
        byte[] old = tree.put(
                pendingKey(id),
                stored.putLong(deliveredMs).putLong(deliveries).put(owner.name).array());
        disown(id, old);
        tree.put(ownedKey(owner, id), Entry.empty());
        if (isIndexed(id)) {
            tree.put(deliveryKey(deliveredMs, id), Entry.empty());
        }
    }

    /** Returns whether the entry was pending. */
    public boolean acknowledge(StreamId id) {
        byte[] old = tree.remove(pendingKey(id));
        disown(id, old);
        return old != null;
    }

    private void disown(StreamId id, byte @Nullable [] pendingValue) {
        if (pendingValue != null) {
            Pending old = pending(id, pendingValue);
            tree.remove(ownedKey(Objects.requireNonNull(consumer(old.consumer)), id));
            unindex(old);
        }
    }

    private void unindex(Pending pending) {
        if (isIndexed(pending.id)) {
            tree.remove(deliveryKey(pending.deliveredMs, pending.id));
        }
    }

    private long start(byte kind, long group) {
        return tree.rank(
                ByteBuffer.allocate(PREFIX_BYTES).put(kind).putLong(group).array());
    }

    private ByteBuffer key(byte kind, int restBytes) {
        return ByteBuffer.allocate(PREFIX_BYTES + restBytes).put(kind).putLong(number);
    }

    private static byte[] groupKey(byte[] name) {
        return ByteBuffer.allocate(1 + name.length).put(GROUP).put(name).array();
    }

    private byte[] consumerKey(byte[] consumer) {
        return key(CONSUMER, consumer.length).put(consumer).array();
    }

    private byte[] pendingKey(StreamId id) {
        return id.writeTo(key(PENDING, StreamId.BYTES)).array();
    }

    private byte[] ownedKey(Member owner, StreamId id) {
        return id.writeTo(key(OWNED, Long.BYTES + StreamId.BYTES).putLong(owner.number))
                .array();
    }

    /** The sign bit is inverted, because a restored time may be negative. */
    private byte[] deliveryKey(long deliveredMs, StreamId id) {
        return id.writeTo(key(BY_DELIVERY, Long.BYTES + StreamId.BYTES)
                        .putLong(deliveredMs ^ Long.MIN_VALUE))
                .array();
    }

    private static StreamId idOf(Entry entry) {
        return StreamId.read(
                ByteBuffer.wrap(entry.key(), entry.key().length - StreamId.BYTES, StreamId.BYTES));
    }

    private static Member member(byte[] name, byte[] value) {
        ByteBuffer stored = ByteBuffer.wrap(value);
        return new Member(name, stored.getLong(), stored.getLong(), stored.getLong());
    }

    private static Pending pending(StreamId id, byte[] value) {
        ByteBuffer stored = ByteBuffer.wrap(value);
        return new Pending(id, rest(value, 2 * Long.BYTES), stored.getLong(), stored.getLong());
    }

    private static byte[] rest(byte[] bytes, int from) {
        return Arrays.copyOfRange(bytes, from, bytes.length);
    }
}
