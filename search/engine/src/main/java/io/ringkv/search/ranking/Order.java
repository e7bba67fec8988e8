package io.ringkv.search.ranking;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;

/**
 * An order of hits. Keys break ties, so that pages neither overlap nor skip hits.
 *
 * @param distance with {@link Kind#DISTANCE}, which of {@link Hit#distances}
 */
public record Order(Kind kind, int distance, boolean isDescending) implements Comparator<Hit> {
    public static final Order BY_SCORE = new Order(Kind.SCORE, 0, true);
    public static final Order BY_KEY = new Order(Kind.KEY, 0, false);
    public static final Order NEAREST_FIRST = new Order(Kind.DISTANCE, 0, false);

    public enum Kind {
        SCORE,
        DISTANCE,
        FIELD,
        KEY
    }

    /** Returns the number by which hits are ordered first. */
    double rank(double score, float[] distances) {
        double value = switch (kind) {
            case SCORE -> score;
            case DISTANCE -> distances[distance];
            case FIELD, KEY -> 0;
        };
        return isDescending ? -value : value;
    }

    /** A missing value is last in both directions. */
    int compareSortKeys(@Nullable ByteBuffer one, byte @Nullable [] other) {
        if (kind != Kind.FIELD) {
            return 0;
        }
        if (one == null || other == null) {
            return Boolean.compare(one == null, other == null);
        }
        return isDescending ? -compare(one, other) : compare(one, other);
    }

    static int compare(ByteBuffer one, byte[] other) {
        return Arrays.compareUnsigned(
                one.array(),
                one.arrayOffset() + one.position(),
                one.arrayOffset() + one.limit(),
                other,
                0,
                other.length);
    }

    @Override
    public int compare(Hit one, Hit other) {
        int order = Double.compare(
                rank(one.score(), one.distances()), rank(other.score(), other.distances()));
        if (order == 0) {
            byte[] sortKey = one.sortKey();
            order = compareSortKeys(
                    sortKey == null ? null : ByteBuffer.wrap(sortKey), other.sortKey());
        }
        return order != 0
                ? order
                : Arrays.compareUnsigned(one.id().key(), other.id().key());
    }
}
