package io.ringkv.search.lucene;

import io.ringkv.search.vector.Metric;

import org.apache.lucene.codecs.hnsw.FlatVectorsScorer;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.util.hnsw.RandomAccessVectorValues;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/** Compares the vectors of graphs. Lucene prefers high scores, so a score is a negated distance. */
final class MetricScorer implements FlatVectorsScorer {
    private final BooleanSupplier isAborted;

    MetricScorer(BooleanSupplier isAborted) {
        this.isAborted = isAborted;
    }

    /** The cosine of prepared vectors is their inner product. */
    static VectorSimilarityFunction similarityOf(Metric metric) {
        return metric == Metric.L2
                ? VectorSimilarityFunction.EUCLIDEAN
                : VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;
    }

    /** Lucene never follows an edge with the score of negative infinity. */
    private static float scoreOf(float distance) {
        return -Math.min(distance, Float.MAX_VALUE);
    }

    private static Metric metricOf(VectorSimilarityFunction similarity) {
        return similarity == VectorSimilarityFunction.EUCLIDEAN ? Metric.L2 : Metric.IP;
    }

    @Override
    public RandomVectorScorerSupplier getRandomVectorScorerSupplier(
            VectorSimilarityFunction similarity, RandomAccessVectorValues vectors)
            throws IOException {
        return new Pairs(metricOf(similarity), (RandomAccessVectorValues.Floats) vectors);
    }

    @Override
    public RandomVectorScorer getRandomVectorScorer(
            VectorSimilarityFunction similarity, RandomAccessVectorValues vectors, float[] target) {
        Metric metric = metricOf(similarity);
        RandomAccessVectorValues.Floats floats = (RandomAccessVectorValues.Floats) vectors;
        return new RandomVectorScorer.AbstractRandomVectorScorer(vectors) {
            @Override
            public float score(int node) throws IOException {
                return scoreOf(metric.distance(target, floats.vectorValue(node)));
            }
        };
    }

    @Override
    public RandomVectorScorer getRandomVectorScorer(
            VectorSimilarityFunction similarity, RandomAccessVectorValues vectors, byte[] target) {
        throw new UnsupportedOperationException("all vectors are stored as floats");
    }

    /** Each side has its own reader, because a reader has one buffer. */
    private final class Pairs implements RandomVectorScorerSupplier {
        private final Metric metric;
        private final RandomAccessVectorValues.Floats left;
        private final RandomAccessVectorValues.Floats right;

        Pairs(Metric metric, RandomAccessVectorValues.Floats vectors) throws IOException {
            this.metric = metric;
            this.left = vectors.copy();
            this.right = vectors.copy();
        }

        @Override
        public RandomVectorScorer scorer(int node) throws IOException {
            if (isAborted.getAsBoolean()) {
                throw new MergePolicy.MergeAbortedException();
            }
            return new RandomVectorScorer.AbstractRandomVectorScorer(right) {
                @Override
                public float score(int other) throws IOException {
                    return scoreOf(
                            metric.distance(left.vectorValue(node), right.vectorValue(other)));
                }
            };
        }

        @Override
        public RandomVectorScorerSupplier copy() throws IOException {
            return new Pairs(metric, left);
        }
    }
}
