package io.ringkv.redis.collection;

import static io.ringkv.redis.collection.CommandSink.words;

import io.ringkv.redis.tree.Steps;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;

/** The commands that give parts of another stream the state of this one. */
final class StreamRestore {
    private final byte[] key;
    private final StreamValue stream;

    StreamRestore(byte[] key, StreamValue stream) {
        this.key = key;
        this.stream = stream;
    }

    /** Adds the entries from this id on, and a placeholder for each pending one that was deleted. */
    Iterator<List<byte[]>> additions(StreamId from) {
        return new EntriesAndPlaceholders(from);
    }

    List<byte[]> setCounters() {
        return words(
                "XSETID",
                key,
                stream.lastId(),
                "ENTRIESADDED",
                stream.entriesAdded(),
                "MAXDELETEDID",
                stream.maxDeletedId());
    }

    List<byte[]> create(ConsumerGroup group) {
        return words(
                "XGROUP",
                "CREATE",
                key,
                group.name(),
                group.lastDelivered(),
                "MKSTREAM",
                "ENTRIESREAD",
                group.entriesRead());
    }

    /** Must follow {@link #setCounters}, because Redis 8 limits a group's number of read entries to that of the added ones. */
    Steps setPositions(CommandSink out) {
        return Steps.forEach(
                stream.groups().iterator(),
                group -> out.add(
                        "XGROUP",
                        "SETID",
                        key,
                        group.name(),
                        group.lastDelivered(),
                        "ENTRIESREAD",
                        group.entriesRead()));
    }

    List<byte[]> claim(ConsumerGroup group, ConsumerGroup.Pending pending) {
        return words(
                "XCLAIM",
                key,
                group.name(),
                pending.consumer(),
                0,
                pending.id(),
                "TIME",
                pending.deliveredMs(),
                "RETRYCOUNT",
                pending.deliveries(),
                "FORCE",
                "JUSTID");
    }

    /** Merges the stream's entries with the pending ids of all groups. */
    private final class EntriesAndPlaceholders implements Iterator<List<byte[]>> {
        private final Iterator<StreamEntry> entries;
        private @Nullable StreamEntry entry;
        private @Nullable StreamId pending;

        EntriesAndPlaceholders(StreamId from) {
            entries =
                    stream.range(stream.countBefore(from), stream.size(), false).iterator();
            entry = entries.hasNext() ? entries.next() : null;
            pending = stream.firstPendingFrom(from);
        }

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
                        : stream.firstPendingFrom(added.id().next());
            }
            List<byte[]> command = words("XADD", key, added.id());
            command.addAll(added.fields());
            return command;
        }
    }
}
