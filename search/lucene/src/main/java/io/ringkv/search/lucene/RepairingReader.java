package io.ringkv.search.lucene;

import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.hnsw.HnswGraphProvider;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.search.KnnCollector;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.hnsw.HnswGraph;
import org.apache.lucene.util.hnsw.RandomAccessVectorValues;

import java.io.IOException;

/** Shows a merge the vectors of a segment with their {@link RepairedGraph}. */
final class RepairingReader extends KnnVectorsReader implements HnswGraphProvider {
    private final Lucene99HnswVectorsReader reader;
    private final VectorSimilarityFunction similarity;
    private final Bits liveDocuments;

    RepairingReader(
            Lucene99HnswVectorsReader reader,
            VectorSimilarityFunction similarity,
            Bits liveDocuments) {
        this.reader = reader;
        this.similarity = similarity;
        this.liveDocuments = liveDocuments;
    }

    @Override
    public HnswGraph getGraph(String name) throws IOException {
        RandomAccessVectorValues vectors =
                (RandomAccessVectorValues) reader.getFloatVectorValues(name);
        return new RepairedGraph(
                reader.getGraph(name),
                vectors.getAcceptOrds(liveDocuments),
                new MetricScorer(() -> false).getRandomVectorScorerSupplier(similarity, vectors));
    }

    @Override
    public FloatVectorValues getFloatVectorValues(String name) throws IOException {
        return reader.getFloatVectorValues(name);
    }

    @Override
    public ByteVectorValues getByteVectorValues(String name) throws IOException {
        return reader.getByteVectorValues(name);
    }

    @Override
    public void search(String name, float[] target, KnnCollector collector, Bits accepted)
            throws IOException {
        reader.search(name, target, collector, accepted);
    }

    @Override
    public void search(String name, byte[] target, KnnCollector collector, Bits accepted)
            throws IOException {
        reader.search(name, target, collector, accepted);
    }

    @Override
    public void checkIntegrity() throws IOException {
        reader.checkIntegrity();
    }

    @Override
    public long ramBytesUsed() {
        return 0;
    }

    @Override
    public void close() {
        // The segment owns the reader.
    }
}
