package io.ringkv.node.core.request.retry;

import java.util.BitSet;

/**
 * The requests of one session whose replies are no longer cached: all up to a number, with some exceptions.
 *
 * @param open the exceptions, by their distance from that number; it must not be changed
 */
public record Released(long session, long through, BitSet open) {

    public static Released allThrough(long session, long number) {
        return new Released(session, number, new BitSet(0));
    }

    boolean contains(long number) {
        long distance = through - number;
        return distance >= 0 && (distance > Integer.MAX_VALUE || !open.get((int) distance));
    }

    Released union(Released other) {
        if (other.through > through) {
            return other.union(this);
        }
        BitSet stillOpen = (BitSet) open.clone();
        int firstKnownToOther = (int) Math.min(through - other.through, open.length());
        for (int i = open.nextSetBit(firstKnownToOther); i >= 0; i = open.nextSetBit(i + 1)) {
            stillOpen.set(i, !other.contains(through - i));
        }
        return new Released(session, through, stillOpen);
    }
}
