package io.ringkv.search.schema;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.vector.Metric;
import io.ringkv.search.vector.VectorType;

import org.jspecify.annotations.Nullable;

/** @param graph null for the algorithm {@code FLAT} */
public record VectorOptions(
        VectorType type,
        int dimensions,
        Metric metric,
        @Nullable Graph graph) {
    public static final int DIMENSIONS_MAX = 32_768;
    public static final int CANDIDATES_MAX = 100_000;

    /** The limits of Lucene's graphs. */
    private static final int NEIGHBORS_MAX = 512;

    private static final int BUILD_CANDIDATES_MAX = 3_200;

    /** The parameters of {@code HNSW}: {@code M}, {@code EF_CONSTRUCTION} and {@code EF_RUNTIME}. */
    public record Graph(int neighbors, int buildCandidates, int searchCandidates) {}

    static VectorOptions parse(Words words) throws RespException {
        String algorithm = words.nextKeyword("the vector algorithm");
        if (!algorithm.equals("FLAT") && !algorithm.equals("HNSW")) {
            throw Words.unsupported(
                    "the vector algorithm " + Words.quoted(algorithm) + ", only FLAT and HNSW");
        }
        Words options = new Words(words.nextList(algorithm));
        VectorType type = null;
        Metric metric = null;
        int dimensions = 0;
        int neighbors = 16;
        int buildCandidates = 200;
        int searchCandidates = 10;
        while (options.hasNext()) {
            String name = options.nextKeyword(algorithm);
            switch (name) {
                case "TYPE" -> type = options.nextOf(name, VectorType.class);
                case "DISTANCE_METRIC" -> metric = options.nextOf(name, Metric.class);
                case "DIM" -> dimensions = (int) options.nextNumber(name, 1, DIMENSIONS_MAX);
                case "M" -> neighbors = (int) options.nextNumber(name, 2, NEIGHBORS_MAX);
                case "EF_CONSTRUCTION" ->
                    buildCandidates = (int) options.nextNumber(name, 1, BUILD_CANDIDATES_MAX);
                case "EF_RUNTIME" ->
                    searchCandidates = (int) options.nextNumber(name, 1, CANDIDATES_MAX);
                // Hints about allocation, and about range queries, which are exact here.
                case "INITIAL_CAP", "BLOCK_SIZE", "EPSILON" -> options.nextDecimal(name);
                default -> throw Words.unsupported("the vector option " + Words.quoted(name));
            }
        }
        if (type == null || metric == null || dimensions == 0) {
            throw new RespException("Missing mandatory parameter: cannot create " + algorithm
                    + " index without specifying TYPE, DIM and DISTANCE_METRIC");
        }
        return new VectorOptions(
                type,
                dimensions,
                metric,
                algorithm.equals("HNSW")
                        ? new Graph(neighbors, buildCandidates, searchCandidates)
                        : null);
    }

    public int blobBytes() {
        return dimensions * type.elementBytes();
    }
}
