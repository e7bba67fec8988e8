package io.ringkv.search.vector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Random;

class MetricTest {
    private static float distance(Metric metric, float[] a, float[] b) {
        assertThat(metric.prepare(a) && metric.prepare(b)).isTrue();
        return metric.distance(a, b);
    }

    @Test
    void distances_are_those_of_redis() {
        assertThat(distance(Metric.L2, new float[] {3, 4}, new float[] {0, 2})).isEqualTo(13);
        assertThat(distance(Metric.IP, new float[] {3, 4}, new float[] {0, 2})).isEqualTo(-7);
        assertThat(distance(Metric.COSINE, new float[] {3, 4}, new float[] {0, 2}))
                .isCloseTo(0.2f, within(1e-6f));
        assertThat(distance(Metric.COSINE, new float[] {0, 0}, new float[] {0, 2}))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void a_vector_without_a_finite_length_is_refused(Metric metric) {
        assertThat(metric.prepare(new float[] {1, Float.NaN})).isFalse();
        assertThat(metric.prepare(new float[] {Float.NEGATIVE_INFINITY})).isFalse();
    }

    /** The examples of redis-py use the bytes of "aaaa" as an element. */
    @Test
    void a_distance_that_overflows_is_infinite() {
        float[] huge = {1e30f, 1e30f};
        assertThat(Metric.L2.prepare(huge)).isTrue();
        assertThat(Metric.L2.distance(huge, huge)).isZero();
        assertThat(Metric.L2.distance(huge, new float[2])).isInfinite();
        assertThat(Metric.IP.distance(huge, new float[] {1e30f, -1e30f})).isInfinite();
    }

    /** Small whole numbers have exact sums in any order. */
    @Test
    void sums_include_every_element_at_every_length() {
        Random random = new Random(1);
        for (int length = 1; length <= 130; length++) {
            float[] a = new float[length];
            float[] b = new float[length];
            float product = 0;
            float squares = 0;
            for (int i = 0; i < length; i++) {
                a[i] = random.nextInt(99) + 1;
                b[i] = -random.nextInt(99) - 1;
                product += a[i] * b[i];
                squares += (a[i] - b[i]) * (a[i] - b[i]);
            }
            assertThat(Vectors.dotProduct(a, b)).isEqualTo(product);
            assertThat(Vectors.squareDistance(a, b)).isEqualTo(squares);
        }
    }
}
