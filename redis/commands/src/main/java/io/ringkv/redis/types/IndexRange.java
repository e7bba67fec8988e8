package io.ringkv.redis.types;

/** Positions in a collection, from the first one to before the last one. */
public record IndexRange(long from, long to) {
    public static final IndexRange EMPTY = new IndexRange(0, 0);

    /** Resolves the inclusive indexes of a command, which count from the end if they are negative. */
    public static IndexRange of(long start, long stop, long size) {
        long first = start < 0 ? Math.max(0, size + start) : start;
        long last = stop < 0 ? size + stop : Math.min(stop, size - 1);
        return first > last ? EMPTY : new IndexRange(first, last + 1);
    }

    public long size() {
        return to - from;
    }

    /** Returns the range with the same indexes counted from the other end. */
    public IndexRange mirrored(long size) {
        return new IndexRange(size - to, size - from);
    }

    /**
     * Applies a {@code LIMIT}. A negative offset leaves nothing, and a negative count means all.
     *
     * @param backwards whether the offset counts from the end
     */
    public IndexRange limited(long offset, long count, boolean backwards) {
        if (offset < 0 || offset >= size()) {
            return EMPTY;
        }
        long length = count < 0 ? size() - offset : Math.min(count, size() - offset);
        long first = backwards ? to - offset - length : from + offset;
        return new IndexRange(first, first + length);
    }
}
