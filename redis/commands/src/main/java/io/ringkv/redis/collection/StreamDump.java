package io.ringkv.redis.collection;

import static io.ringkv.redis.collection.CommandSink.words;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/**
 * The commands that rebuild a stream. A pending entry can only be claimed while its entry exists, so one whose entry was
 * deleted gets a placeholder, which is deleted again at the end. That can raise the highest deleted id, so a restore adds
 * {@code FORCE} to the final {@code XSETID}.
 */
final class StreamDump implements Iterator<List<byte[]>> {
    private final byte[] key;
    private final StreamValue stream;
    private final StreamRestore commands;

    /** The parts that remain. An empty command in a part is skipped. */
    private final Deque<Iterator<List<byte[]>>> parts = new ArrayDeque<>();

    StreamDump(byte[] key, StreamValue stream) {
        this.key = key;
        this.stream = stream;
        this.commands = new StreamRestore(key, stream);
        if (stream.size() == 0 && stream.groupCount() == 0) {
            add(List.of(words("XADD", key, "MAXLEN", 0, "0-1", "", "")));
        }
        parts.add(commands.additions(StreamId.MIN));
        for (ConsumerGroup group : stream.groups()) {
            addGroup(group);
        }
        for (ConsumerGroup group : stream.groups()) {
            add(Iterables.map(allPending(group), pending -> deletePlaceholder(pending.id())));
        }
        add(List.of(commands.setCounters()));
    }

    private void add(Iterable<List<byte[]>> part) {
        parts.add(part.iterator());
    }

    private void addGroup(ConsumerGroup group) {
        add(List.of(commands.create(group)));
        add(Iterables.map(group.consumers(), member -> commands.create(group, member)));
        add(Iterables.map(allPending(group), pending -> commands.claim(group, pending)));
    }

    private static Iterable<ConsumerGroup.Pending> allPending(ConsumerGroup group) {
        return group.allPending(null).entries();
    }

    /** An entry before the first one was trimmed, which must not count as a deletion. */
    private List<byte[]> deletePlaceholder(StreamId id) {
        if (stream.get(id) != null) {
            return List.of();
        }
        return id.isAfter(stream.maxDeletedId())
                        && stream.countBefore(id) == 0
                        && !id.equals(StreamId.MAX)
                ? words("XTRIM", key, "MINID", id.next())
                : words("XDEL", key, id);
    }

    @Override
    public boolean hasNext() {
        return !parts.isEmpty();
    }

    /** The last part is one command, so there is a next command as long as there is a part. */
    @Override
    public List<byte[]> next() {
        List<byte[]> command = List.of();
        while (command.isEmpty()) {
            Iterator<List<byte[]>> part = parts.element();
            command = part.hasNext() ? part.next() : command;
            if (!part.hasNext()) {
                parts.remove();
            }
        }
        return command;
    }
}
