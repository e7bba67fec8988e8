package io.ringkv.redis.collection;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/**
 * The commands that rebuild a stream. A pending entry can only be claimed while its entry exists, so one whose entry was
 * deleted gets a placeholder, which is deleted again at the end. That can raise the highest deleted id, so a restore adds
 * {@code FORCE} to the final {@code XSETID}.
 */
final class StreamDump implements Iterator<List<byte[]>> {
    private final byte[] key;
    private final StreamValue stream;

    /** The parts that remain. An empty command in a part is skipped. */
    private final Deque<Iterator<List<byte[]>>> parts = new ArrayDeque<>();

    StreamDump(byte[] key, StreamValue stream) {
        this.key = key;
        this.stream = stream;
        if (stream.size() == 0 && stream.groupCount() == 0) {
            add(List.of(words("XADD", key, "MAXLEN", 0, "0-1", "", "")));
        }
        parts.add(new EntriesAndPlaceholders());
        for (ConsumerGroup group : stream.groups()) {
            addGroup(group);
        }
        for (ConsumerGroup group : stream.groups()) {
            add(Iterables.map(allPending(group), pending -> deletePlaceholder(pending.id())));
        }
        add(List.of(words(
                "XSETID",
                key,
                stream.lastId(),
                "ENTRIESADDED",
                stream.entriesAdded(),
                "MAXDELETEDID",
                stream.maxDeletedId())));
    }

    private void add(Iterable<List<byte[]>> commands) {
        parts.add(commands.iterator());
    }

    private void addGroup(ConsumerGroup group) {
        byte[] name = group.name();
        add(List.of(words(
                "XGROUP",
                "CREATE",
                key,
                name,
                group.lastDelivered(),
                "MKSTREAM",
                "ENTRIESREAD",
                group.entriesRead())));
        add(Iterables.map(
                group.consumers(),
                member -> words("XGROUP", "CREATECONSUMER", key, name, member.name())));
        add(Iterables.map(
                allPending(group),
                pending -> words(
                        "XCLAIM",
                        key,
                        name,
                        pending.consumer(),
                        0,
                        pending.id(),
                        "TIME",
                        pending.deliveredMs(),
                        "RETRYCOUNT",
                        pending.deliveries(),
                        "FORCE",
                        "JUSTID")));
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

    /** Merges the stream's entries with the pending ids of all groups. */
    private final class EntriesAndPlaceholders implements Iterator<List<byte[]>> {
        private final Iterator<StreamEntry> entries =
                stream.range(0, stream.size(), false).iterator();
        private @Nullable StreamEntry entry = entries.hasNext() ? entries.next() : null;
        private @Nullable StreamId pending = firstPendingFrom(StreamId.MIN);

        @Override
        public boolean hasNext() {
            return entry != null || pending != null;
        }

        @Override
        public List<byte[]> next() {
            StreamEntry added = entry;
            if (added != null && (pending == null || !added.id().isAfter(pending))) {
                entry = entries.hasNext() ? entries.next() : null;
            } else {
                added = new StreamEntry(Objects.requireNonNull(pending), words("", ""));
            }
            if (added.id().equals(pending)) {
                pending = added.id().equals(StreamId.MAX)
                        ? null
                        : firstPendingFrom(added.id().next());
            }
            List<byte[]> command = words("XADD", key, added.id());
            command.addAll(added.fields());
            return command;
        }

        private @Nullable StreamId firstPendingFrom(StreamId from) {
            StreamId first = null;
            for (ConsumerGroup group : stream.groups()) {
                StreamId id = group.firstPendingFrom(from);
                first = first == null || id != null && first.isAfter(id) ? id : first;
            }
            return first;
        }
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

    private static List<byte[]> words(Object... words) {
        List<byte[]> encoded = new ArrayList<>(words.length);
        for (Object word : words) {
            encoded.add(
                    word instanceof byte[] bytes
                            ? bytes
                            : word.toString().getBytes(StandardCharsets.US_ASCII));
        }
        return encoded;
    }
}
