package io.ringkv.redis.tree;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;

/**
 * Finds the ranges in which two versions of a tree without keys may differ: those between the leaves that they share. Leaves
 * never change their order, so one pass over each version is enough. It reads no leaf.
 */
public final class RankDiff {
    /** A range of ranks in the older version, and the range of the newer version that replaces it. The ends are exclusive. */
    public record Range(long oldFrom, long oldTo, long from, long to) {
        public long oldSize() {
            return oldTo - oldFrom;
        }

        public long size() {
            return to - from;
        }
    }

    private final LeafCursor before;
    private final LeafCursor after;
    private final Predicate<PageId> isUnchanged;
    private long oldFrom;
    private long from;

    /** The unchanged leaf of the newer version that is being searched for in the older one. */
    private @Nullable PageId wanted;

    private boolean isDone;

    /** @param isUnchanged as for a {@link KeyDiff} */
    public RankDiff(Tree before, Tree after, Predicate<PageId> isUnchanged) {
        this.before = new LeafCursor(before);
        this.after = new LeafCursor(after);
        this.isUnchanged = isUnchanged;
    }

    public boolean isDone() {
        return isDone;
    }

    /** Passes one leaf. Returns the range that ends there, or null if none does. */
    public @Nullable Range step() {
        if (wanted == null && !after.isAtEnd()) {
            PageId leaf = after.startOfLeaf();
            if (leaf == null || before.isAtEnd() || !isUnchanged.test(leaf)) {
                after.skipLeaf();
                return null;
            }
            wanted = leaf;
        }
        if (!before.isAtEnd() && (wanted == null || !wanted.equals(before.startOfLeaf()))) {
            before.skipLeaf();
            return null;
        }
        wanted = null;
        if (before.isAtEnd() && !after.isAtEnd()) {
            // The leaf belonged to another collection, so the range continues.
            return null;
        }
        Range range = new Range(oldFrom, before.rank(), from, after.rank());
        isDone = after.isAtEnd();
        if (!isDone) {
            before.skipLeaf();
            after.skipLeaf();
            oldFrom = before.rank();
            from = after.rank();
        }
        return range.oldSize() == 0 && range.size() == 0 ? null : range;
    }
}
