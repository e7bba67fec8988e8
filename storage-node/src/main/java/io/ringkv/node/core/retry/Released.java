package io.ringkv.node.core.retry;

import java.util.Arrays;

/**
 * The requests of one session whose replies are no longer cached: all up to a number, with some exceptions.
 *
 * @param open the exceptions, in ascending order
 */
public record Released(long session, long through, long[] open) {

    static Released allThrough(long session, long number) {
        return new Released(session, number, new long[0]);
    }

    boolean contains(long number) {
        return number <= through
                && (open.length == 0 || number < open[0] || Arrays.binarySearch(open, number) < 0);
    }

    Released union(Released other) {
        return other.through > through
                ? other.union(this)
                : new Released(
                        session,
                        through,
                        Arrays.stream(open)
                                .filter(number -> !other.contains(number))
                                .toArray());
    }
}
