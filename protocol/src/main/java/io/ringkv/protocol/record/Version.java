package io.ringkv.protocol.record;

import org.jspecify.annotations.Nullable;

/**
 * The version of a record: the term of the primary that issued it, and its position in the slot's log within that term.
 * Printed as {@code 17.812}. {@link #NONE} stands for "no record", and is below every issued version.
 */
public record Version(long term, long sequence) implements Comparable<Version> {
    /** Stands for an absent key, and is lower than every other version. */
    public static final Version NONE = new Version(0, 0);

    /** Whether this equals {@link #NONE}. */
    public boolean isNone() {
        return term == 0 && sequence == 0;
    }

    @Override
    public int compareTo(Version other) {
        int byTerm = Long.compare(term, other.term);
        return byTerm != 0 ? byTerm : Long.compare(sequence, other.sequence);
    }

    /** Parses {@code term.sequence}; returns null for any other text. */
    public static @Nullable Version parse(String text) {
        int dot = text.indexOf('.');
        if (dot <= 0 || dot == text.length() - 1 || text.length() > 40) {
            return null;
        }
        try {
            long term = Long.parseUnsignedLong(text.substring(0, dot));
            long sequence = Long.parseUnsignedLong(text.substring(dot + 1));
            return term < 0 || sequence < 0 ? null : new Version(term, sequence);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** The generated method is slow until it is optimized, and some loops compare the versions of all slots. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Version that && term == that.term && sequence == that.sequence;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(term) + Long.hashCode(sequence);
    }

    @Override
    public String toString() {
        return term + "." + sequence;
    }
}
