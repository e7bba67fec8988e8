package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.index.Indexes;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.CommandSink;
import io.ringkv.redis.rdb.IndexCommands;
import io.ringkv.redis.rdb.RdbReader;
import io.ringkv.redis.rdb.ValueSink;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Search indexes on their way from a snapshot of Redis, and to a live copy. */
class SavedIndexesTest {
    /** The name ft_index0, and ten bits for the version. */
    private static final long TYPE_ID = 0x7edfe29dd7b1d000L;

    private static final String RULE = "HASH 1 doc: 0 0 0 0 1.0 0";
    private static final String CREATE =
            "FT.CREATE docs ON HASH PREFIX 1 doc: SCORE 1.0 LANGUAGE english SCHEMA ";
    private static final String UNKNOWN =
            "the list of search indexes, which is too long or has an unknown encoding";

    private final List<String> found = new ArrayList<>();

    private void add(List<byte[]> command) {
        found.add(command.stream()
                .map(word -> new String(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining(" ")));
    }

    /** Returns a file with these values of the module, and one key after them. */
    private static byte[] snapshot(int version, String values) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(file);
        out.writeBytes("REDIS0004\u00f7\u0081");
        out.writeLong(TYPE_ID | version);
        for (String value : ("1 " + values).split(" ", -1)) {
            if (value.matches("-?[0-9]+")) {
                out.writeBytes("\2\u0081");
                out.writeLong(Long.parseLong(value));
            } else if (value.matches("[0-9]+[.][0-9]+")) {
                out.writeByte(4);
                out.writeLong(
                        Long.reverseBytes(Double.doubleToLongBits(Double.parseDouble(value))));
            } else {
                // Separators and stop words, which begin with a quote here, have no terminating
                // zero. A tilde is a zero.
                String saved = value.startsWith("'")
                        ? value.substring(1).replace('~', '\0')
                        : value + "\0";
                out.writeBytes("\5\u0080");
                out.writeInt(saved.length());
                out.writeBytes(saved);
            }
        }
        out.writeBytes("\0\0\1k\1v\u00ff");
        return file.toByteArray();
    }

    private List<String> read(int version, String values) throws IOException {
        List<String> keys = new ArrayList<>();
        RdbReader.Handler handler = new RdbReader.Handler() {
            @Override
            public ValueSink beginKey(long database, byte[] key, long expiryMs) {
                keys.add(new String(key, StandardCharsets.UTF_8));
                return ValueSink.NONE;
            }

            @Override
            public void endKey(String unsupported) {}

            @Override
            public void library(byte[] source) {}

            @Override
            public void index(IndexDefinition index) {
                IndexCommands.create(index).forEach(SavedIndexesTest.this::add);
            }

            @Override
            public void omitted(String what) {
                found.add(what);
            }
        };
        new RdbReader(new ByteArrayInputStream(snapshot(version, values)), Limits.DEFAULT, handler)
                .read();
        assertThat(keys).containsExactly("k");
        return found;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            17 | t 1 3 0 0 2.5                         | t TEXT WEIGHT 2.5 SORTABLE NOSTEM
            18 | t 1 title 1 0 -1 0 1.0                | title AS t TEXT WEIGHT 1.0
            23 | c 0 8 768 -1 3 ';                     | c TAG CASESENSITIVE SEPARATOR ; INDEXEMPTY INDEXMISSING
            23 | c 0 8 0 -1 2 '~                      | c TAG
            23 | n 0 2 37 0                            | n NUMERIC SORTABLE NOINDEX UNF
            23 | g 0 32 0 -1 1                         | g GEOSHAPE
            19 | v 0 16 0 -1 0 0 3 2 99 1024           | v VECTOR FLAT 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC COSINE
            21 | v 0 16 0 -1 24 1 1 3 1 0 99 8 50 20   | v VECTOR HNSW 12 TYPE FLOAT64 DIM 3 DISTANCE_METRIC IP M 8 EF_CONSTRUCTION 50 EF_RUNTIME 20
            24 | v 0 16 0 -1 6 2 1 0 2 3 0 0 99 8 50 20 | v VECTOR HNSW 12 TYPE BFLOAT16 DIM 3 DISTANCE_METRIC L2 M 8 EF_CONSTRUCTION 50 EF_RUNTIME 20
            25 | v 0 16 0 -1 3 0 4 3 0 0               | v VECTOR FLAT 6 TYPE INT8 DIM 3 DISTANCE_METRIC L2
            25 | v 0 16 0 -1 12 2 3 0 0 3 0 0 0 32 200 0 10 0.01 | v VECTOR SVS-VAMANA 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC L2
            26 | v 0 16 0 -1 6 2 1 0 3 3 0 0 8 50 20 0.01 | v VECTOR HNSW 12 TYPE FLOAT16 DIM 3 DISTANCE_METRIC L2 M 8 EF_CONSTRUCTION 50 EF_RUNTIME 20
            27 | v 0 16 0 -1 3 2 1 0 5 3 0 0 8 50 20 0.01 1 | v VECTOR HNSW 12 TYPE UINT8 DIM 3 DISTANCE_METRIC L2 M 8 EF_CONSTRUCTION 50 EF_RUNTIME 20
            """)
    void each_version_of_a_field_is_read(int version, String saved, String field)
            throws IOException {
        assertThat(read(
                        version,
                        "1 docs 115 1 " + saved + " " + RULE + (version >= 24 ? " 0" : "")
                                + " 0 0"))
                .containsExactly(CREATE + field);
    }

    @Test
    void options_and_aliases_are_kept_and_synonyms_are_reported() throws IOException {
        assertThat(read(
                        24,
                        "2 first 392 1 n 0 2 0 -1 JSON 2 a: b: 1 @n>1 1 __language 1 rank 0 0.5 9 1"
                                + " 2 'der 'die 1 word 2 x y 0 2 one two"
                                + " docs 115 1 g 0 4 0 -1 " + RULE + " 0 0 0"))
                .containsExactly(
                        "FT.CREATE first ON JSON PREFIX 2 a: b: FILTER @n>1 SCORE_FIELD rank SCORE 0.5 LANGUAGE german INDEXALL ENABLE"
                                + " MAXTEXTFIELDS NOOFFSETS NOHL NOFIELDS NOFREQS STOPWORDS 2 der die SCHEMA n NUMERIC",
                        "FT.ALIASUPDATE one first",
                        "FT.ALIASUPDATE two first",
                        CREATE + "g GEO",
                        "the synonyms of the search index first");
    }

    @ParameterizedTest
    @CsvSource({
        "28, 1",
        "24, 0 0",
        "24, 1 docs 115 1 n 0 64 0 -1",
        "24, 1 docs 115 9223372036854775807",
        "24, 1 2.5"
    })
    void an_unknown_encoding_is_reported_and_the_keys_are_read(int version, String values)
            throws IOException {
        assertThat(read(version, values)).containsExactly(UNKNOWN);
    }

    @Test
    void definitions_that_are_too_long_are_skipped() throws IOException {
        assertThat(read(23, "1 " + "x".repeat(3 << 20) + " 115 1 g 0 4 0 -1 " + RULE + " 0 0"))
                .containsExactly(UNKNOWN);
    }

    private static IndexDefinition index(String name, long revision, String... aliases) {
        return new IndexDefinition(
                name,
                1,
                revision,
                List.of(aliases),
                List.of(),
                CommandSink.words("SCHEMA", "f" + revision, "TAG"));
    }

    @Test
    void a_copy_builds_only_the_indexes_whose_schema_has_changed() {
        IndexCommands.between(
                new Indexes(List.of(
                        index("kept", 1, "stays", "moves"),
                        index("altered", 2, "old"),
                        index("gone", 3))),
                new Indexes(List.of(
                        index("kept", 1, "stays", "gone"), index("altered", 4, "old", "moves"))),
                this::add);

        assertThat(found)
                .containsExactly(
                        "FT.ALIASDEL moves",
                        "FT.ALIASDEL old",
                        "FT.DROPINDEX altered",
                        "FT.DROPINDEX gone",
                        "FT.ALIASUPDATE gone kept",
                        "FT.CREATE altered SCHEMA f4 TAG",
                        "FT.ALIASUPDATE old altered",
                        "FT.ALIASUPDATE moves altered");
    }
}
