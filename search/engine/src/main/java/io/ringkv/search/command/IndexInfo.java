package io.ringkv.search.command;

import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.ranking.Census;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;
import io.ringkv.search.schema.Language;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.VectorOptions;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The reply to {@code FT.INFO}. Client libraries read its first entries by position, and expect the later ones of Redis, so it
 * also has those for which RingKV counts nothing.
 *
 * @param progress from 0 to 1
 */
public record IndexInfo(
        String name,
        List<String> aliases,
        Schema schema,
        Census census,
        boolean isBuilding,
        double progress,
        long diskBytes,
        boolean awaitsDiskSpace) {
    private static final double BYTES_PER_MEGABYTE = 1 << 20;
    private static final String NO_ERROR = "N/A";

    public void write(RespWriter out) {
        Map<String, Runnable> entries = new LinkedHashMap<>();
        entries.put("index_name", () -> out.bulk(name));
        entries.put("index_options", () -> writeWords(schema.options(), out));
        entries.put("index_definition", () -> writeDefinition(out));
        entries.put("attributes", () -> {
            out.array(schema.fields().size());
            schema.fields().forEach(field -> writeField(field, out));
        });
        entries.put("num_docs", () -> out.integer(census.documents()));
        entries.put("max_doc_id", () -> out.integer(census.documents()));
        List.of("num_terms", "num_records")
                .forEach(each -> entries.put(each, () -> out.integer(0)));
        entries.put("inverted_sz_mb", () -> out.decimal(diskBytes / BYTES_PER_MEGABYTE));
        List.of(
                        "vector_index_sz_mb",
                        "total_inverted_index_blocks",
                        "offset_vectors_sz_mb",
                        "doc_table_size_mb",
                        "sortable_values_size_mb",
                        "key_table_size_mb",
                        "records_per_doc_avg",
                        "bytes_per_record_avg",
                        "offsets_per_term_avg",
                        "offset_bits_per_record_avg")
                .forEach(each -> entries.put(each, () -> out.decimal(0)));
        entries.put("hash_indexing_failures", () -> out.integer(census.failures()));
        entries.put("indexing", () -> out.integer(isBuilding));
        entries.put("percent_indexed", () -> out.decimal(progress));
        entries.put("gc_stats", () -> out.map(0));
        entries.put("cursor_stats", () -> out.map(0));
        if (!schema.hasDefaultStopWords()) {
            entries.put("stopwords_list", () -> writeWords(schema.stopWords(), out));
        }
        entries.put("Index Errors", () -> writeErrors(out));
        entries.put("aliases", () -> writeWords(aliases, out));
        if (awaitsDiskSpace) {
            entries.put("waits_for_disk_space", () -> out.integer(1));
        }
        write(entries, out);
    }

    private static void write(Map<String, Runnable> entries, RespWriter out) {
        out.map(entries.size());
        entries.forEach((key, value) -> {
            out.simple(key);
            value.run();
        });
    }

    private static void writeWords(Collection<String> words, RespWriter out) {
        out.array(words.size());
        words.forEach(out::bulk);
    }

    private void writeDefinition(RespWriter out) {
        Map<String, Runnable> entries = new LinkedHashMap<>();
        entries.put("key_type", () -> out.simple(schema.isJson() ? "JSON" : "HASH"));
        entries.put("prefixes", () -> {
            out.array(schema.prefixes().size());
            schema.prefixes().forEach(out::bulk);
        });
        if (schema.language() != Language.ENGLISH) {
            entries.put(
                    "default_language",
                    () -> out.simple(schema.language().name().toLowerCase(Locale.ROOT)));
        }
        entries.put("default_score", () -> out.decimal(schema.score()));
        write(entries, out);
    }

    /** RESP2 lists the flags after the pairs. */
    private static void writeField(Field field, RespWriter out) {
        Map<String, Runnable> entries = new LinkedHashMap<>();
        entries.put("identifier", () -> out.bulk(field.location().identifier()));
        entries.put("attribute", () -> out.bulk(field.name()));
        entries.put("type", () -> out.simple(field.type().name()));
        switch (field.type()) {
            case TEXT -> entries.put("WEIGHT", () -> out.decimal(field.weight()));
            case TAG -> entries.put("SEPARATOR", () -> out.bulk(field.separator()));
            case VECTOR -> addVectorOptions(field.vector(), entries, out);
            case NUMERIC, GEO -> {}
        }
        List<String> flags = field.flags().stream().map(FieldFlag::name).toList();
        if (out.isResp3()) {
            entries.put("flags", () -> writeWords(flags, out));
            write(entries, out);
            return;
        }
        out.array(2L * entries.size() + flags.size());
        entries.forEach((key, value) -> {
            out.simple(key);
            value.run();
        });
        flags.forEach(out::simple);
    }

    private static void addVectorOptions(
            VectorOptions options, Map<String, Runnable> entries, RespWriter out) {
        VectorOptions.Graph graph = options.graph();
        entries.put("algorithm", () -> out.simple(graph == null ? "FLAT" : "HNSW"));
        entries.put("data_type", () -> out.simple(options.type().name()));
        entries.put("dim", () -> out.integer(options.dimensions()));
        entries.put("distance_metric", () -> out.simple(options.metric().name()));
        if (graph != null) {
            entries.put("M", () -> out.integer(graph.neighbors()));
            entries.put("ef_construction", () -> out.integer(graph.buildCandidates()));
            entries.put("ef_runtime", () -> out.integer(graph.searchCandidates()));
        }
    }

    private void writeErrors(RespWriter out) {
        boolean hasFailures = census.failures() > 0;
        out.map(3);
        out.simple("indexing failures");
        out.integer(census.failures());
        out.simple("last indexing error");
        out.bulk(hasFailures ? census.lastError() : NO_ERROR);
        out.simple("last indexing error key");
        out.bulk(
                hasFailures ? census.lastErrorKey() : NO_ERROR.getBytes(StandardCharsets.US_ASCII));
    }
}
