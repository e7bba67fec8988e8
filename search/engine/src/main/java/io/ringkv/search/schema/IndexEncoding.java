package io.ringkv.search.schema;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.redis.rdb.SavedIndexes;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** The definitions of indexes as the values that Redis' search module saves. */
public final class IndexEncoding {
    /** That of RediSearch 2.8, which every later release reads. */
    public static final int VERSION = 23;

    // The other flags of an index.
    private static final int NUMBERS = 0x20;
    private static final int FIELD_ALIASES = 0x4000;
    private static final int VECTORS = 0x8000;

    private static final int TRIMMED_TAGS = 0x2;
    private static final int NARROW_TEXT_FIELDS_MAX = 32;
    private static final int TEXT_FIELDS_MAX = 128;
    private static final int VECTORS_PER_BLOCK = 1_024;

    private final Schema schema;
    private final List<Object> values = new ArrayList<>();
    private int sortables;
    private int texts;

    private IndexEncoding(Schema schema) {
        this.schema = schema;
        add(flags(), schema.fields().size());
        schema.fields().forEach(this::addField);
        add(terminated(schema.isJson() ? "JSON" : "HASH"), schema.prefixes().size());
        schema.prefixes().forEach(prefix -> add(Arrays.copyOf(prefix, prefix.length + 1)));
        // It has no filter, and no fields for the language, the score and the payload.
        add(0, 0, 0, 0, schema.score());
        add(SavedIndexes.LANGUAGES.indexOf(schema.language().name().toLowerCase(Locale.ROOT)));
        if (!schema.hasDefaultStopWords()) {
            add(schema.stopWords().size());
            schema.stopWords().stream().sorted().forEach(word -> add(bytes(word)));
        }
        // The lifetime of a temporary index.
        add(0);
    }

    /** Returns why RingKV refuses these arguments of {@code FT.CREATE}; empty if it takes them. */
    public static String problem(List<byte[]> arguments) {
        try {
            Schema unused = Schema.parse(arguments);
            return "";
        } catch (RespException e) {
            return e.error();
        }
    }

    /** Whether the search module could load the index. */
    public static boolean suitsRedis(IndexDefinition index) {
        IndexEncoding encoding = of(index.arguments());
        return encoding.texts <= TEXT_FIELDS_MAX
                && encoding.schema.fields().stream()
                        .allMatch(field -> bytes(field.separator()).length <= 1);
    }

    /** Whether two valid lists of arguments define the same index. */
    public static boolean areEqual(List<byte[]> some, List<byte[]> others) {
        return Arrays.deepEquals(of(some).values.toArray(), of(others).values.toArray());
    }

    public static List<Object> values(List<IndexDefinition> indexes) {
        List<Object> all = new ArrayList<>(List.of(indexes.size()));
        for (IndexDefinition index : indexes) {
            all.add(terminated(index.name()));
            all.addAll(of(index.arguments()).values);
            all.add(index.aliases().size());
            index.aliases().forEach(alias -> all.add(terminated(alias)));
        }
        return all;
    }

    private static IndexEncoding of(List<byte[]> arguments) {
        try {
            return new IndexEncoding(Schema.parse(arguments));
        } catch (RespException e) {
            throw new IllegalArgumentException(
                    "the definition of a search index cannot be read: " + e.error(), e);
        }
    }

    private int flags() {
        List<String> options = schema.options();
        List<Field> fields = schema.fields();
        boolean isWide = options.contains("MAXTEXTFIELDS")
                || fields.stream()
                                .filter(field -> field.type() == FieldType.TEXT)
                                .count()
                        > NARROW_TEXT_FIELDS_MAX;
        return NUMBERS
                | (options.contains("NOOFFSETS") ? 0 : SavedIndexes.OFFSETS)
                | (options.contains("NOHL") ? 0 : SavedIndexes.HIGHLIGHTING)
                | (options.contains("NOFIELDS") ? 0 : SavedIndexes.FIELD_NUMBERS)
                | (options.contains("NOFREQS") ? 0 : SavedIndexes.FREQUENCIES)
                | (isWide ? SavedIndexes.MANY_TEXT_FIELDS : 0)
                | (schema.hasDefaultStopWords() ? 0 : SavedIndexes.STOP_WORDS)
                | (fields.stream().anyMatch(IndexEncoding::isRenamed) ? FIELD_ALIASES : 0)
                | (fields.stream().anyMatch(field -> field.type() == FieldType.VECTOR)
                        ? VECTORS
                        : 0);
    }

    private static boolean isRenamed(Field field) {
        return !field.name().equals(field.location().identifier());
    }

    private void addField(Field field) {
        add(terminated(field.name()), isRenamed(field) ? 1 : 0);
        if (isRenamed(field)) {
            add(terminated(field.location().identifier()));
        }
        int flags = 0;
        for (FieldFlag flag : field.flags()) {
            flags |= flag == FieldFlag.CASESENSITIVE
                    ? 0
                    : 1 << SavedIndexes.FIELD_FLAGS.indexOf(flag.name());
        }
        add(1 << SavedIndexes.FIELD_TYPES.indexOf(field.type().name()), flags);
        add(field.has(FieldFlag.SORTABLE) ? sortables++ : -1);
        switch (field.type()) {
            case TEXT -> add(texts++, field.weight());
            case TAG ->
                add(
                        TRIMMED_TAGS
                                | (field.has(FieldFlag.CASESENSITIVE)
                                        ? SavedIndexes.CASE_SENSITIVE
                                        : 0),
                        field.separator().isEmpty() ? new byte[1] : bytes(field.separator()));
            case VECTOR -> addVector(field.vector());
            case NUMERIC, GEO -> {}
        }
    }

    private void addVector(VectorOptions vector) {
        VectorOptions.Graph graph = vector.graph();
        add(vector.blobBytes(), SavedIndexes.ALGORITHMS.indexOf(graph == null ? "FLAT" : "TIERED"));
        if (graph != null) {
            // Zero is the default number of deletes between two repairs of the graph.
            add(SavedIndexes.ALGORITHMS.indexOf("HNSW"), 0);
        }
        add(SavedIndexes.ELEMENTS.indexOf(vector.type().name()), vector.dimensions());
        // It has one vector for each document, and begins with room for one block.
        add(SavedIndexes.METRICS.indexOf(vector.metric().name()), 0, VECTORS_PER_BLOCK);
        if (graph == null) {
            add(VECTORS_PER_BLOCK);
        } else {
            add(graph.neighbors(), graph.buildCandidates(), graph.searchCandidates());
        }
    }

    private void add(Object... more) {
        Collections.addAll(values, more);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] terminated(String text) {
        return bytes(text + "\0");
    }
}
