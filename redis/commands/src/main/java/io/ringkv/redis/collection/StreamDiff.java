package io.ringkv.redis.collection;

import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.Steps;

import java.util.function.Supplier;

/**
 * The {@link CollectionDiff} of a stream. It adds entries first and deletes them last, because an entry can be made pending only
 * while it exists. A stream that was deleted and created again may need changes for which there is no command, and is rebuilt
 * once that shows.
 */
final class StreamDiff implements ConsumerGroup.Changes {
    private final CollectionDiff diff;
    private final byte[] key;
    private final CommandSink out;
    private final StreamValue before;
    private final StreamValue after;
    private final StreamRestore commands;
    private boolean haveGroupsChanged;
    private boolean mustRebuild;

    StreamDiff(CollectionDiff diff, Head before, Head after) {
        this.diff = diff;
        this.key = diff.key();
        this.out = diff.out();
        this.before = new StreamValue(before);
        this.after = new StreamValue(after);
        this.commands = new StreamRestore(key, this.after);
    }

    Steps steps(Supplier<Steps> rebuild) {
        if (before.lastId().isAfter(after.lastId())
                || before.maxDeletedId().isAfter(after.maxDeletedId())
                || before.lastId().equals(StreamId.MAX)
                // Only XSETID can put the last id below a pending one.
                || before.firstPendingFrom(before.lastId().next()) != null
                || !after.lastId().equals(StreamId.MAX)
                        && after.firstPendingFrom(after.lastId().next()) != null) {
            return rebuild.get();
        }
        StreamId firstNew = before.lastId().next();
        Steps changes = Steps.forEach(commands.additions(firstNew), out::accept)
                .then(() -> after.groupChangesSince(before, diff.isUnchanged(), this))
                .then(() -> after.entryChangesSince(before, diff.isUnchanged(), this::entryChanged))
                .then(() -> Steps.forEach(commands.pendingIds(firstNew), this::deleteIfMissing))
                .then(this::finish);
        Steps untilRebuild = () -> !mustRebuild && changes.step();
        return untilRebuild.then(() -> mustRebuild ? rebuild.get() : Steps.NONE);
    }

    private void entryChanged(StreamId id, boolean exists) {
        if (exists) {
            mustRebuild |= !id.isAfter(before.lastId());
        } else {
            deleteIfMissing(id);
        }
    }

    /** Those before the first entry are trimmed together. */
    private void deleteIfMissing(StreamId id) {
        if (after.size() > 0 && id.isAfter(after.firstId()) && after.get(id) == null) {
            out.add("XDEL", key, id);
        }
    }

    private Steps finish() {
        if (after.size() == 0) {
            out.add("XTRIM", key, "MAXLEN", 0);
        } else {
            out.add("XTRIM", key, "MINID", after.firstId());
        }
        out.accept(commands.setCounters());
        return haveGroupsChanged ? commands.setPositions(out) : Steps.NONE;
    }

    @Override
    public void group(byte[] name) {
        haveGroupsChanged = true;
        ConsumerGroup old = before.group(name);
        ConsumerGroup current = after.group(name);
        if (old != null && current != null && old.number() == current.number()) {
            return;
        }
        if (old != null) {
            out.add("XGROUP", "DESTROY", key, name);
        }
        if (current != null) {
            mustRebuild |= current.number() <= before.lastNumber();
            out.accept(commands.create(current));
        }
    }

    @Override
    public void consumer(ConsumerGroup group, byte[] name, boolean exists) {
        out.add("XGROUP", exists ? "CREATECONSUMER" : "DELCONSUMER", key, group.name(), name);
    }

    @Override
    public void pending(ConsumerGroup group, StreamId id) {
        ConsumerGroup.Pending pending = group.pending(id);
        if (pending == null) {
            out.add("XACK", key, group.name(), id);
        } else {
            mustRebuild |= !id.isAfter(before.lastId()) && before.get(id) == null;
            out.accept(commands.claim(group, pending));
        }
    }
}
