package io.ringkv.search.vector;

/** The distance between two vectors, as Redis defines it. */
public enum Metric {
    /** The square of the Euclidean distance. */
    L2,
    /** One minus the inner product. */
    IP,
    /** One minus the cosine of the angle. */
    COSINE;

    /** Changes a vector into the form that {@link #distance} takes. Returns false if it has no finite length. */
    public boolean prepare(float[] vector) {
        double squares = 0;
        for (float element : vector) {
            squares += (double) element * element;
        }
        if (this == COSINE && squares > 0) {
            double scale = 1 / Math.sqrt(squares);
            for (int i = 0; i < vector.length; i++) {
                vector[i] = (float) (vector[i] * scale);
            }
        }
        return Double.isFinite(squares);
    }

    /** Returns an infinity if the distance overflows, and never NaN. */
    public float distance(float[] a, float[] b) {
        float distance = this == L2 ? Vectors.squareDistance(a, b) : 1 - Vectors.dotProduct(a, b);
        return Float.isNaN(distance) ? Float.POSITIVE_INFINITY : distance;
    }
}
