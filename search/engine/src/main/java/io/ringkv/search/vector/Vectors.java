package io.ringkv.search.vector;

/** Sums over two vectors of the same length. */
public final class Vectors {
    private static final boolean USES_SIMD = VectorApi.load();

    private Vectors() {}

    public static float dotProduct(float[] a, float[] b) {
        int i = USES_SIMD ? SimdSums.lengthCovered(a) : 0;
        float first = i == 0 ? 0 : SimdSums.dotProduct(a, b);
        // Independent sums let the processor overlap the additions.
        float second = 0;
        float third = 0;
        float fourth = 0;
        for (; i + 3 < a.length; i += 4) {
            first += a[i] * b[i];
            second += a[i + 1] * b[i + 1];
            third += a[i + 2] * b[i + 2];
            fourth += a[i + 3] * b[i + 3];
        }
        for (; i < a.length; i++) {
            first += a[i] * b[i];
        }
        return first + second + third + fourth;
    }

    public static float squareDistance(float[] a, float[] b) {
        int i = USES_SIMD ? SimdSums.lengthCovered(a) : 0;
        float first = i == 0 ? 0 : SimdSums.squareDistance(a, b);
        float second = 0;
        float third = 0;
        float fourth = 0;
        for (; i + 3 < a.length; i += 4) {
            first += square(a[i] - b[i]);
            second += square(a[i + 1] - b[i + 1]);
            third += square(a[i + 2] - b[i + 2]);
            fourth += square(a[i + 3] - b[i + 3]);
        }
        for (; i < a.length; i++) {
            first += square(a[i] - b[i]);
        }
        return first + second + third + fourth;
    }

    private static float square(float number) {
        return number * number;
    }
}
