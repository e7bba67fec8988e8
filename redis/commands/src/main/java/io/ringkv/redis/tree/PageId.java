package io.ringkv.redis.tree;

import io.ringkv.model.record.PageKeys;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a page within its slot. An id is never used again: it consists of the log position after which its
 * operation was written, and a number within that operation.
 */
public record PageId(long term, long sequence, long number) {
    public static PageId decode(byte[] from, int at) {
        int sequenceAt = Varints.skip(from, at);
        return new PageId(
                Varints.get(from, at),
                Varints.get(from, sequenceAt),
                Varints.get(from, Varints.skip(from, sequenceAt)));
    }

    /** Like {@link #decode} and {@link #equals}, without creating an object. */
    boolean isAt(byte[] from, int at) {
        int sequenceAt = Varints.skip(from, at);
        return term == Varints.get(from, at)
                && sequence == Varints.get(from, sequenceAt)
                && number == Varints.get(from, Varints.skip(from, sequenceAt));
    }

    public int length() {
        return Varints.length(term) + Varints.length(sequence) + Varints.length(number);
    }

    /** Returns the position after the id. */
    public int encode(byte[] to, int at) {
        return Varints.put(to, Varints.put(to, Varints.put(to, at, term), sequence), number);
    }

    public byte[] encode() {
        byte[] bytes = new byte[length()];
        encode(bytes, 0);
        return bytes;
    }

    /** Returns the key of the page's row. */
    public byte[] rowKey(int slot) {
        return PageKeys.page(slot, encode());
    }

    public PageId withNumber(long other) {
        return new PageId(term, sequence, other);
    }

    /** Ids are looked up several times per page, and the generated methods of a record are much slower. */
    @Override
    public int hashCode() {
        return (int) (sequence * 8_191 + number);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PageId that
                && sequence == that.sequence
                && number == that.number
                && term == that.term;
    }
}
