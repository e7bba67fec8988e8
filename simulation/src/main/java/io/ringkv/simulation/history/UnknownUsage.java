package io.ringkv.simulation.history;

import java.util.Arrays;

/**
 * The unknown-outcome accesses that a search has used on its path to a state: the count for each class of {@link
 * Unknowns}, and their total weight. If classes are not limited one by one, it also counts the missing accesses: those
 * that were used but had not been called.
 */
final class UnknownUsage {
    static final UnknownUsage NOTHING = new UnknownUsage(new long[0], new long[0], 0);

    private static final int COUNT_BITS = 32;

    private final long[] used;
    private final long[] missing;
    private final long weight;

    private UnknownUsage(long[] used, long[] missing, long weight) {
        this.used = used;
        this.missing = missing;
        this.weight = weight;
    }

    int used(int classId) {
        return count(used, classId);
    }

    int missing(int classId) {
        return count(missing, classId);
    }

    boolean missesNone() {
        return missing.length == 0;
    }

    long weight() {
        return weight;
    }

    /** Adds one access of a class. */
    UnknownUsage plus(int classId, long classWeight, boolean exists) {
        long[] lacking = exists ? missing : plus(missing, classId, 1);
        return new UnknownUsage(plus(used, classId, 1), lacking, weight + classWeight);
    }

    /** Removes a class that can no longer be used. */
    UnknownUsage withoutClass(int classId, long classWeight) {
        int count = used(classId);
        return count == 0
                ? this
                : new UnknownUsage(without(used, classId), missing, weight - count * classWeight);
    }

    /** Merges a class into another one, from which it no longer differs. */
    UnknownUsage withClassMerged(int classId, long classWeight, int other, long otherWeight) {
        int count = used(classId);
        return count == 0
                ? this
                : new UnknownUsage(
                        plus(without(used, classId), other, count),
                        missing,
                        weight + count * (otherWeight - classWeight));
    }

    /** Whether no class was used more often here than in {@code other}. */
    boolean isSubsetOf(UnknownUsage other) {
        for (long entry : used) {
            if (other.used((int) (entry >>> COUNT_BITS)) < (int) entry) {
                return false;
            }
        }
        return true;
    }

    private static int count(long[] counts, int classId) {
        for (long entry : counts) {
            if (entry >>> COUNT_BITS == classId) {
                return (int) entry;
            }
        }
        return 0;
    }

    private static long[] plus(long[] counts, int classId, int count) {
        int at = 0;
        while (at < counts.length && counts[at] >>> COUNT_BITS < classId) {
            at++;
        }
        boolean exists = at < counts.length && counts[at] >>> COUNT_BITS == classId;
        long[] more = Arrays.copyOf(counts, counts.length + (exists ? 0 : 1));
        if (exists) {
            more[at] += count;
        } else {
            System.arraycopy(counts, at, more, at + 1, counts.length - at);
            more[at] = ((long) classId << COUNT_BITS) + count;
        }
        return more;
    }

    private static long[] without(long[] counts, int classId) {
        return Arrays.stream(counts)
                .filter(entry -> entry >>> COUNT_BITS != classId)
                .toArray();
    }
}
