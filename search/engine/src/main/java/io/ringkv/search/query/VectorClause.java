package io.ringkv.search.query;

import io.ringkv.search.document.Budget;
import io.ringkv.search.index.Segment;
import io.ringkv.search.schema.Field;
import io.ringkv.search.vector.Metric;

import java.util.function.IntToDoubleFunction;

/**
 * A vector with which those of a field are compared.
 *
 * @param distanceName under which a hit has the distance
 */
public record VectorClause(Field field, float[] vector, String distanceName) {
    private static final int DIMENSIONS_PER_STEP = 256;

    /** Returns the distance of each document; NaN for one without a vector. */
    public IntToDoubleFunction distances(Segment segment, Budget budget) {
        Segment.VectorColumn vectors = segment.vectors(field);
        Metric metric = field.vector().metric();
        return document -> {
            budget.spend(1 + vector.length / DIMENSIONS_PER_STEP);
            float[] other = vectors.get(document);
            return other == null ? Double.NaN : metric.distance(vector, other);
        };
    }
}
