package io.ringkv.redis.collection;

import io.ringkv.redis.tree.Head;
import io.ringkv.redis.tree.RankDiff;
import io.ringkv.redis.tree.RankDiff.Range;
import io.ringkv.redis.tree.Steps;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The {@link CollectionDiff} of a list. It replaces the changed ranges from left to right, so their positions are those of the newer version. */
final class ListDiff implements Steps {
    /** Redis scans a list to insert or remove in its middle. After this many scans, the rest of the list is replaced instead. */
    private static final int SCANS_MAX = 64;

    /** Redis finds a position that much faster than an element. */
    private static final int POSITIONS_PER_SCAN = 128;

    private static final int PUSHED_BYTES_MAX = 16 << 10;

    /** Redis inserts and removes by value, so a position is first given a value that nothing else has. */
    private final String marker;

    private final byte[] key;
    private final CommandSink out;
    private final ListValue before;
    private final ListValue after;
    private final RankDiff ranges;
    private long scans;
    private boolean hasReplacedTail;
    private Steps replacement = NONE;

    ListDiff(CollectionDiff diff, Head before, Head after) {
        this.key = diff.key();
        this.out = diff.out();
        this.marker = diff.marker();
        this.before = new ListValue(before);
        this.after = new ListValue(after);
        this.ranges = new RankDiff(before.tree(0), after.tree(0), diff.isUnchanged());
    }

    @Override
    public boolean step() {
        if (replacement.step()) {
            return true;
        }
        if (hasReplacedTail || ranges.isDone()) {
            return false;
        }
        Range range = ranges.step();
        replacement = range == null ? NONE : replace(range);
        return true;
    }

    private Steps replace(Range range) {
        boolean isTail = range.to() == after.size();
        boolean isHead = range.from() == 0 && !isTail;
        Trimmed changed = new Trimmed(range);
        return (isHead ? NONE : (Steps) changed::trimStart)
                .then(() -> isTail ? NONE : changed::trimEnd)
                .then(() -> isTail
                        ? replaceTail(changed.range.from())
                        : isHead ? replaceHead(changed.range) : replaceMiddle(changed.range));
    }

    /** A range consists of whole leaves, so most elements at its ends are still the same. */
    private final class Trimmed {
        private Range range;

        Trimmed(Range range) {
            this.range = range;
        }

        boolean trimStart() {
            return trimIfEqual(range.oldFrom(), range.from(), 1, 0);
        }

        boolean trimEnd() {
            return trimIfEqual(range.oldTo() - 1, range.to() - 1, 0, 1);
        }

        private boolean trimIfEqual(long oldIndex, long index, int start, int end) {
            if (range.oldSize() == 0
                    || range.size() == 0
                    || !Arrays.equals(before.get(oldIndex), after.get(index))) {
                return false;
            }
            range = new Range(
                    range.oldFrom() + start,
                    range.oldTo() - end,
                    range.from() + start,
                    range.to() - end);
            return true;
        }
    }

    private Steps replaceHead(Range range) {
        if (range.oldSize() > 0) {
            out.add("LTRIM", key, range.oldSize(), -1);
        }
        return push("LPUSH", after.range(0, range.to(), true));
    }

    private Steps replaceTail(long from) {
        hasReplacedTail = true;
        if (from == 0) {
            out.add("DEL", key);
        } else {
            out.add("LTRIM", key, 0, from - 1);
        }
        return push("RPUSH", after.range(from, after.size(), false));
    }

    private Steps push(String name, Iterable<byte[]> all) {
        Iterator<byte[]> elements = all.iterator();
        return () -> {
            if (!elements.hasNext()) {
                return false;
            }
            List<byte[]> command = CommandSink.words(name, key);
            for (long bytes = 0; bytes < PUSHED_BYTES_MAX && elements.hasNext(); ) {
                byte[] element = elements.next();
                command.add(element);
                bytes += Long.BYTES + element.length;
            }
            out.accept(command);
            return true;
        };
    }

    private Steps replaceMiddle(Range range) {
        long growth = range.size() - range.oldSize();
        if (growth != 0) {
            scans += Math.max(1, growth) + range.oldSize() / POSITIONS_PER_SCAN;
        }
        if (scans > SCANS_MAX) {
            return replaceTail(range.from());
        }
        long end = range.from() + Math.min(range.size(), range.oldSize());
        return forEachIndex(range.from(), end, index -> {
                    byte[] element = after.get(index);
                    if (!Arrays.equals(
                            element, before.get(range.oldFrom() + index - range.from()))) {
                        out.add("LSET", key, index, element);
                    }
                })
                .then(() -> growth > 0
                        ? insert(end, range.to())
                        : growth < 0 ? remove(end, -growth) : NONE);
    }

    private Steps insert(long from, long to) {
        out.add("LSET", key, from, marker);
        return forEachIndex(
                        from,
                        to,
                        index -> out.add("LINSERT", key, "BEFORE", marker, after.get(index)))
                .thenRun(() -> out.add("LSET", key, to, after.get(to)));
    }

    private Steps remove(long from, long count) {
        return forEachIndex(from, from + count, index -> out.add("LSET", key, index, marker))
                .thenRun(() -> out.add("LREM", key, count, marker));
    }

    private static Steps forEachIndex(long from, long to, Consumer<Long> action) {
        return Steps.forEach(LongStream.range(from, to).iterator(), action);
    }
}
