package io.ringkv.redis.rdb;

import io.ringkv.redis.collection.ByteString;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Encodes a stream. Its groups are held in memory, because each count precedes what it counts. */
final class StreamWriter {
    /** Redis' defaults for a node of a stream. */
    private static final int NODE_ENTRIES_MAX = 100;

    private static final int NODE_BYTES_MAX = 4_096;

    private record Consumer(byte[] name, long seenMs, List<ConsumerGroup.Pending> pending) {}

    private record Group(
            byte[] name,
            StreamId lastDelivered,
            long entriesRead,
            Map<ByteString, Consumer> consumers) {}

    private final RdbOutput body;
    private final RdbTarget target;
    private long nodes;
    private ListpackBuilder node;
    private List<byte[]> nodeFields = List.of();
    private StreamId nodeId = StreamId.MIN;
    private int nodeEntries;
    private StreamId firstId = StreamId.MIN;
    private long entries;
    private final List<Group> groups = new ArrayList<>();

    StreamWriter(RdbOutput body, RdbTarget target) {
        this.body = body;
        this.target = target;
        node = new ListpackBuilder(target);
    }

    void entry(StreamEntry entry) {
        List<byte[]> words = entry.fields();
        List<byte[]> names = new ArrayList<>();
        for (int i = 0; i < words.size(); i += 2) {
            names.add(words.get(i));
        }
        firstId = entries++ == 0 ? entry.id() : firstId;
        if (nodeEntries++ == 0) {
            nodeId = entry.id();
            nodeFields = names;
        }
        boolean isSame = Arrays.deepEquals(names.toArray(), nodeFields.toArray());
        node.add(isSame ? StreamReader.SAME_FIELDS : 0);
        node.add(entry.id().ms() - nodeId.ms()).add(entry.id().sequence() - nodeId.sequence());
        if (!isSame) {
            node.add(names.size());
        }
        for (int i = isSame ? 1 : 0; i < words.size(); i += isSame ? 2 : 1) {
            node.add(words.get(i));
        }
        // The number of elements of the entry, for reading backwards.
        node.add(isSame ? 3L + names.size() : 4L + words.size());
        if (nodeEntries == NODE_ENTRIES_MAX || node.bytes() >= NODE_BYTES_MAX) {
            endNode();
        }
    }

    private void endNode() {
        ListpackBuilder header =
                new ListpackBuilder(target).add(nodeEntries).add(0).add(nodeFields.size());
        nodeFields.forEach(header::add);
        body.number(StreamReader.ID_BYTES);
        fixedId(nodeId);
        header.add(0).writeWith(node, body);
        node = new ListpackBuilder(target);
        nodeEntries = 0;
        nodes++;
    }

    void counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) {
        if (nodeEntries > 0) {
            endNode();
        }
        body.number(entries);
        List.of(lastId, firstId, maxDeletedId).forEach(this::id);
        body.number(entriesAdded);
    }

    void group(byte[] name, StreamId lastDelivered, long entriesRead) {
        groups.add(new Group(name, lastDelivered, entriesRead, new LinkedHashMap<>()));
    }

    void consumer(byte[] name, long seenMs) {
        findOrAdd(name, seenMs);
    }

    private Consumer findOrAdd(byte[] name, long seenMs) {
        return groups.get(groups.size() - 1)
                .consumers
                .computeIfAbsent(
                        new ByteString(name),
                        absent -> new Consumer(name, seenMs, new ArrayList<>()));
    }

    void pending(ConsumerGroup.Pending pending) {
        findOrAdd(pending.consumer(), pending.deliveredMs()).pending.add(pending);
    }

    /** Writes the groups, and returns the number of nodes. */
    long finish() {
        body.number(groups.size());
        groups.forEach(this::write);
        return nodes;
    }

    private void write(Group group) {
        body.string(group.name);
        id(group.lastDelivered);
        body.number(group.entriesRead);
        List<ConsumerGroup.Pending> all = group.consumers.values().stream()
                .flatMap(consumer -> consumer.pending.stream())
                .sorted(Comparator.comparing(ConsumerGroup.Pending::id))
                .toList();
        body.number(all.size());
        for (ConsumerGroup.Pending pending : all) {
            fixedId(pending.id());
            body.littleEndian(pending.deliveredMs(), Long.BYTES).number(pending.deliveries());
        }
        body.number(group.consumers.size());
        group.consumers.values().forEach(consumer -> {
            body.string(consumer.name).littleEndian(consumer.seenMs, Long.BYTES);
            body.number(consumer.pending.size());
            consumer.pending.forEach(pending -> fixedId(pending.id()));
        });
    }

    private void id(StreamId id) {
        body.number(id.ms()).number(id.sequence());
    }

    private void fixedId(StreamId id) {
        body.bigEndian(id.ms(), Long.BYTES).bigEndian(id.sequence(), Long.BYTES);
    }
}
