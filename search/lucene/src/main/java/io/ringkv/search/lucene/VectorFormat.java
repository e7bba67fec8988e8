package io.ringkv.search.lucene;

import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.VectorOptions;

import org.apache.lucene.codecs.Codec;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.FlatVectorsFormat;
import org.apache.lucene.codecs.hnsw.FlatVectorsReader;
import org.apache.lucene.codecs.hnsw.FlatVectorsWriter;
import org.apache.lucene.codecs.lucene912.Lucene912Codec;
import org.apache.lucene.codecs.lucene99.Lucene99FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsWriter;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Lucene's files for the vectors of one field, with RingKV's distances and limits, and a graph only
 * where the {@link GraphMergePolicy} wants one. It is public because Lucene loads it by its name.
 */
public final class VectorFormat extends KnnVectorsFormat {
    private static final String NAME = "RingKV1";

    private final VectorOptions.@Nullable Graph graph;
    private final FlatVectorsFormat flat;

    /** For reading, which needs no options. */
    public VectorFormat() {
        this(null, () -> false);
    }

    private VectorFormat(VectorOptions.@Nullable Graph graph, BooleanSupplier isAborted) {
        super(NAME);
        this.graph = graph;
        this.flat = new Lucene99FlatVectorsFormat(new MetricScorer(isAborted));
    }

    /** @param isAborted makes the building of graphs fail as an aborted merge */
    static Codec codec(Schema schema, BooleanSupplier isAborted) {
        Map<String, VectorFormat> formats = new HashMap<>();
        for (Field field : schema.fields()) {
            if (field.type() == FieldType.VECTOR) {
                formats.put(
                        FieldNames.vector(field),
                        new VectorFormat(field.vector().graph(), isAborted));
            }
        }
        return new Lucene912Codec() {
            @Override
            public KnnVectorsFormat getKnnVectorsFormatForField(String name) {
                return Objects.requireNonNull(formats.get(name));
            }
        };
    }

    /** Returns null if the segment has no graph for the field. */
    static @Nullable Lucene99HnswVectorsReader graphReader(
            @Nullable KnnVectorsReader segment, String name) {
        return segment instanceof PerFieldKnnVectorsFormat.FieldsReader fields
                        && fields.getFieldReader(name) instanceof Lucene99HnswVectorsReader reader
                ? reader
                : null;
    }

    /** @param suffix distinguishes the files of the fields */
    private static String graphAttribute(String suffix) {
        return "ringkv.graph." + suffix;
    }

    @Override
    public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
        FlatVectorsWriter vectors = flat.fieldsWriter(state);
        if (graph == null || !GraphMergePolicy.wantsGraphs(state.segmentInfo)) {
            return vectors;
        }
        state.segmentInfo.putAttribute(graphAttribute(state.segmentSuffix), "true");
        return new GraphWriter(new Lucene99HnswVectorsWriter(
                state, graph.neighbors(), graph.buildCandidates(), vectors, 1, null));
    }

    @Override
    public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
        FlatVectorsReader vectors = flat.fieldsReader(state);
        return state.segmentInfo.getAttribute(graphAttribute(state.segmentSuffix)) == null
                ? vectors
                : new Lucene99HnswVectorsReader(state, vectors);
    }

    @Override
    public int getMaxDimensions(String name) {
        return VectorOptions.DIMENSIONS_MAX;
    }
}
