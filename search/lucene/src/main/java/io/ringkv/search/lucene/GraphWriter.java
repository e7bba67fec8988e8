package io.ringkv.search.lucene;

import org.apache.lucene.codecs.KnnFieldVectorsWriter;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.MergeState;
import org.apache.lucene.index.Sorter;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Objects;

/**
 * Builds the graph of a merge. Lucene starts from the largest old graph without deletions, so one
 * overwrite would make it insert every vector again. This offers it a {@link RepairedGraph}.
 */
final class GraphWriter extends KnnVectorsWriter {
    private final KnnVectorsWriter writer;

    GraphWriter(KnnVectorsWriter writer) {
        this.writer = writer;
    }

    @Override
    public void mergeOneField(FieldInfo field, MergeState merge) throws IOException {
        int base = largestRepairable(field, merge);
        if (base < 0 || merge.liveDocs[base] == null) {
            writer.mergeOneField(field, merge);
            return;
        }
        KnnVectorsReader reader = merge.knnVectorsReaders[base];
        Bits live = merge.liveDocs[base];
        Lucene99HnswVectorsReader graph =
                Objects.requireNonNull(VectorFormat.graphReader(reader, field.name));
        // The deleted vectors are still left out, since the merge has no new numbers for them.
        merge.knnVectorsReaders[base] =
                new RepairingReader(graph, field.getVectorSimilarityFunction(), live);
        merge.liveDocs[base] = null;
        try {
            writer.mergeOneField(field, merge);
        } finally {
            merge.knnVectorsReaders[base] = reader;
            merge.liveDocs[base] = live;
        }
    }

    /** Returns -1 if there is no graph of which at least half is left. */
    private static int largestRepairable(FieldInfo field, MergeState merge) throws IOException {
        int largest = -1;
        int liveMax = 0;
        for (int i = 0; i < merge.knnVectorsReaders.length; i++) {
            KnnVectorsReader graph =
                    VectorFormat.graphReader(merge.knnVectorsReaders[i], field.name);
            if (graph != null) {
                FloatVectorValues vectors = graph.getFloatVectorValues(field.name);
                int live = countLive(vectors, merge.liveDocs[i]);
                if (live > liveMax && live >= vectors.size() / 2) {
                    largest = i;
                    liveMax = live;
                }
            }
        }
        return largest;
    }

    private static int countLive(FloatVectorValues vectors, @Nullable Bits live)
            throws IOException {
        int count = 0;
        while (vectors.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
            count += live == null || live.get(vectors.docID()) ? 1 : 0;
        }
        return count;
    }

    @Override
    public KnnFieldVectorsWriter<?> addField(FieldInfo field) throws IOException {
        return writer.addField(field);
    }

    @Override
    public void flush(int size, Sorter.DocMap order) throws IOException {
        writer.flush(size, order);
    }

    @Override
    public void finish() throws IOException {
        writer.finish();
    }

    @Override
    public long ramBytesUsed() {
        return writer.ramBytesUsed();
    }

    @Override
    public void close() throws IOException {
        writer.close();
    }
}
