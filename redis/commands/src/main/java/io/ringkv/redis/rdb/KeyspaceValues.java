package io.ringkv.redis.rdb;

import io.ringkv.model.value.Extent;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.BloomFilters;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.collection.ListValue;
import io.ringkv.redis.collection.SortedSetValue;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.collection.bloom.ClassicFilter;
import io.ringkv.redis.collection.bloom.ClassicHeader;
import io.ringkv.redis.collection.bloom.FilterChunk;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** Connects a {@link ValueSink} to the keyspace, in both directions. */
final class KeyspaceValues {
    private KeyspaceValues() {}

    /** Passes the value of an existing key to the sink. */
    static void read(Keyspace keys, byte[] key, ValueType type, ValueSink sink)
            throws RespException {
        sink.begin(type);
        switch (type) {
            case STRING -> read(keys, keys.openString(key), sink);
            case HASH -> {
                HashValue hash = keys.openHash(key);
                hash.entries()
                        .forEach(entry ->
                                sink.field(entry.key(), entry.value(), hash.deadline(entry.key())));
            }
            case SET -> keys.openSet(key).entries().forEach(entry -> sink.element(entry.key()));
            case LIST -> {
                ListValue list = keys.openList(key);
                list.range(0, list.size(), false).forEach(sink::element);
            }
            case ZSET -> {
                SortedSetValue set = keys.openSortedSet(key);
                set.range(0, set.size(), false)
                        .forEach(each -> sink.scored(each.member(), each.score()));
            }
            case STREAM -> read(keys, keys.openStream(key), sink);
            case JSON -> {
                JsonValue document = Objects.requireNonNull(keys.openJson(key));
                keys.reserve(document.length());
                sink.element(document.text());
            }
            case BLOOM -> read(BloomFilters.open(keys.openBloomFilter(key)), sink);
        }
    }

    private static void read(@Nullable BloomFilter filter, ValueSink sink) throws RespException {
        if (!(filter instanceof ClassicFilter classic)) {
            throw new RespException(
                    "ERR this Bloom filter has the layout of RingKV 0.4, which Redis could not restore; copy it with BF.SCANDUMP or COPY");
        }
        sink.filterHeader(classic.header());
        for (FilterChunk chunk = classic.dump(FilterChunk.HEADER_CURSOR);
                !chunk.isEnd();
                chunk = classic.dump(chunk.cursor())) {
            sink.filterBits(chunk);
        }
    }

    private static void read(Keyspace keys, StringValue string, ValueSink sink)
            throws RespException {
        if (string.length() <= keys.valueBytesMax()) {
            sink.element(keys.read(string, 0, string.length()));
        } else {
            sink.longString(string.length());
            string.extents(0, string.length()).forEach(extent -> sink.extent(extent.copy()));
        }
    }

    private static void read(Keyspace keys, StreamValue stream, ValueSink sink) {
        stream.range(0, stream.size(), false).forEach(sink::entry);
        sink.counters(stream.lastId(), stream.maxDeletedId(), stream.entriesAdded());
        for (ConsumerGroup group : stream.groups()) {
            keys.reserve(DumpCommands.OBJECT_BYTES + group.name().length);
            sink.group(group.name(), group.lastDelivered(), group.entriesRead());
            for (ConsumerGroup.Member member : group.consumers()) {
                keys.reserve(DumpCommands.OBJECT_BYTES + member.name().length);
                sink.consumer(member.name(), member.seenMs(), member.activeMs());
            }
            for (ConsumerGroup.Pending pending : group.allPending(null).entries()) {
                keys.reserve(DumpCommands.OBJECT_BYTES + pending.consumer().length);
                sink.pending(pending);
            }
        }
    }

    /** Replaces a key with the value that it receives. Of two equal fields or members, the later one counts. */
    static final class Replacement implements ValueSink {
        private final Keyspace keys;
        private final byte[] key;
        private final long expiryMs;
        private ValueType type = ValueType.STRING;
        private @Nullable Head head;
        private @Nullable StringValue string;
        private @Nullable StreamValue stream;
        private @Nullable ConsumerGroup group;

        Replacement(Keyspace keys, byte[] key, long expiryMs) {
            this.keys = keys;
            this.key = key;
            this.expiryMs = expiryMs;
        }

        @Override
        public void begin(ValueType valueType) {
            type = valueType;
            head = type == ValueType.STRING ? null : keys.replace(key, type, expiryMs);
            stream = type == ValueType.STREAM ? new StreamValue(head()) : null;
        }

        private Head head() {
            return Objects.requireNonNull(head);
        }

        private StreamValue stream() {
            return Objects.requireNonNull(stream);
        }

        @Override
        public void element(byte[] element) {
            switch (type) {
                case STRING -> keys.set(key, element, expiryMs);
                case LIST -> new ListValue(head()).push(false, element);
                default -> new HashValue(head()).add(element);
            }
        }

        @Override
        public void longString(int length) {
            string = keys.newString(key, length);
        }

        @Override
        public void extent(Extent extent) {
            Objects.requireNonNull(string).write(extent.offset(), extent.bytes());
        }

        /** Call this method after the last piece. */
        void finish() {
            if (string != null) {
                keys.set(key, string.encode(), expiryMs);
            }
        }

        @Override
        public void field(byte[] name, byte[] value, long deadlineMs) {
            HashValue hash = new HashValue(head(), keys.nowMs());
            hash.put(name, value);
            hash.setDeadline(name, deadlineMs);
        }

        @Override
        public void scored(byte[] member, double score) {
            SortedSetValue set = new SortedSetValue(head());
            set.update(member, old -> score);
        }

        @Override
        public void entry(StreamEntry entry) {
            // The payload has the names of the fields only once for many entries.
            for (int i = 0; i < entry.fields().size(); i += 2) {
                keys.reserve(entry.fields().get(i).length);
            }
            stream().add(entry.id(), entry.fields());
        }

        @Override
        public void counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) {
            stream().setCounters(lastId, maxDeletedId, entriesAdded);
        }

        @Override
        public void group(byte[] name, StreamId lastDelivered, long entriesRead) {
            if (stream().group(name) == null) {
                stream().createGroup(name, lastDelivered, entriesRead);
            }
            group = stream().group(name);
        }

        @Override
        public void consumer(byte[] name, long seenMs, long activeMs) {
            ConsumerGroup current = Objects.requireNonNull(group);
            current.touch(name, activeMs, true);
            current.touch(name, seenMs, false);
        }

        @Override
        public void pending(ConsumerGroup.Pending pending) {
            ConsumerGroup current = Objects.requireNonNull(group);
            ConsumerGroup.Member owner = current.consumer(pending.consumer());
            current.assign(
                    pending.id(),
                    owner == null ? current.touch(pending.consumer(), keys.nowMs(), false) : owner,
                    pending.deliveredMs(),
                    pending.deliveries());
        }

        @Override
        public void filterHeader(ClassicHeader header) {
            ClassicFilter.create(head(), header);
        }

        @Override
        public void filterBits(FilterChunk chunk) {
            ClassicFilter.loadBits(head(), chunk);
        }
    }
}
