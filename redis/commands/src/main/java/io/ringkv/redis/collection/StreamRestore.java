package io.ringkv.redis.collection;

import static io.ringkv.redis.collection.CommandSink.words;

import io.ringkv.redis.tree.Steps;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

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

    /** Returns the ids from this one on that are pending in any group, in order. */
    Iterator<StreamId> pendingIds(StreamId from) {
        return Stream.iterate(
                        stream.firstPendingFrom(from),
                        Objects::nonNull,
                        id -> id.equals(StreamId.MAX) ? null : stream.firstPendingFrom(id.next()))
                .iterator();
    }

    /**
     * Creates the stream on a Redis. Unlike a {@link StreamDump}, it trims the placeholders before it adds any entry, because
     * Redis cannot undo what deleting one does to the highest deleted id.
     */
    Steps createOnRedis(CommandSink out) {
        out.add("XADD", key, "MAXLEN", 0, "0-1", "", "");
        out.add("XSETID", key, StreamId.MIN);
        return Steps.ofEach(stream.groups().iterator(), group -> {
                    out.accept(create(group));
                    return Steps.forEach(
                            group.consumers().iterator(),
                            member -> out.accept(create(group, member)));
                })
                .then(() -> Steps.forEach(pendingIds(StreamId.MIN), id -> {
                    if (stream.get(id) == null) {
                        out.add("XADD", key, id, "", "");
                    }
                }))
                .then(() -> claimAll(out, false))
                .thenRun(() -> {
                    out.add("XTRIM", key, "MAXLEN", 0);
                    out.add("XSETID", key, StreamId.MIN);
                })
                .then(() -> Steps.forEach(
                        stream.range(0, stream.size(), false).iterator(),
                        entry -> out.accept(add(entry))))
                .then(() -> claimAll(out, true))
                .thenRun(() -> out.accept(setCounters()))
                .then(() -> setPositions(out));
    }

    /** @param exists whether to claim the pending ids that have an entry, or the others */
    private Steps claimAll(CommandSink out, boolean exists) {
        return Steps.ofEach(
                stream.groups().iterator(),
                group -> Steps.forEach(group.allPending(null).entries().iterator(), pending -> {
                    if ((stream.get(pending.id()) != null) == exists) {
                        out.accept(claim(group, pending));
                    }
                }));
    }

    private List<byte[]> add(StreamEntry entry) {
        List<byte[]> command = words("XADD", key, entry.id());
        command.addAll(entry.fields());
        return command;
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

    List<byte[]> create(ConsumerGroup group, ConsumerGroup.Member member) {
        return words("XGROUP", "CREATECONSUMER", key, group.name(), member.name());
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
            return add(added);
        }
    }
}
