package io.ringkv.search.lucene;

import io.ringkv.search.index.Segment;

import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.search.KnnCollector;
import org.apache.lucene.search.TopKnnCollector;
import org.apache.lucene.util.Bits;
import org.jspecify.annotations.Nullable;

import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Searches the graph of one field in one segment. */
record LuceneGraph(SegmentReader reader, String name) implements Segment.VectorGraph {
    /** Returns null if the segment has no graph for the field. */
    static @Nullable LuceneGraph of(SegmentReader reader, String name) {
        return VectorFormat.graphReader(reader.getVectorReader(), name) == null
                ? null
                : new LuceneGraph(reader, name);
    }

    @Override
    public int @Nullable [] nearest(
            float[] vector, int count, IntPredicate accepts, int visitsMax) {
        KnnCollector collector = new TopKnnCollector(Math.min(count, reader.maxDoc()), visitsMax);
        Io.run(() -> reader.searchNearestVectors(
                name, vector, collector, new Accepted(accepts, reader.maxDoc())));
        return collector.earlyTerminated()
                ? null
                : Stream.of(collector.topDocs().scoreDocs)
                        .mapToInt(found -> found.doc)
                        .toArray();
    }

    private record Accepted(IntPredicate condition, int length) implements Bits {
        @Override
        public boolean get(int document) {
            return condition.test(document);
        }
    }
}
