package io.ringkv.search.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;
import io.ringkv.search.vector.Metric;
import io.ringkv.search.vector.VectorType;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class SchemaTest {
    private static String parse(String definition) throws RespException {
        return Schema.parse(TestIndex.words(definition)).fields().stream()
                .map(field -> field.name() + " " + field.type() + " " + field.flags() + " "
                        + field.weight() + " '" + field.separator() + "'")
                .collect(Collectors.joining("; "));
    }

    @TestFactory
    Stream<DynamicTest> fields_take_their_options_in_any_order_and_case() {
        return Table.results(SchemaTest::parse, """
                SCHEMA t TEXT -> t TEXT [] 1.0 ','
                schema t as u text nostem weight 2.5 sortable unf -> u TEXT [SORTABLE, UNF, NOSTEM] 2.5 ','
                SCHEMA t TAG CASESENSITIVE SEPARATOR | n NUMERIC NOINDEX -> t TAG [CASESENSITIVE] 1.0 '|'; n NUMERIC [NOINDEX] 1.0 ','
                ON JSON SCHEMA $["s"][*] AS s TAG INDEXMISSING -> s TAG [INDEXMISSING] 1.0 ''""");
    }

    @Test
    void an_index_covers_the_keys_with_one_of_its_prefixes() {
        Schema schema =
                TestIndex.schema("PREFIX 2 a: bb STOPWORDS 1 Der LANGUAGE german SCHEMA t TEXT");

        assertThat(Stream.of("a:1", "bb", "b", "c")
                        .filter(key -> schema.covers(TestIndex.bytes(key))))
                .containsExactly("a:1", "bb");
        assertThat(schema.stopWords()).containsExactly("der");
        assertThat(schema.language()).isEqualTo(Language.GERMAN);
        assertThat(TestIndex.schema("SCHEMA t TEXT").covers(new byte[0])).isTrue();
    }

    @Test
    void a_graph_has_the_defaults_of_redis() {
        Schema schema = TestIndex.schema(
                "SCHEMA v VECTOR HNSW 8 DIM 3 INITIAL_CAP 9 TYPE FLOAT16 DISTANCE_METRIC IP");

        assertThat(schema.fields().get(0).vector())
                .isEqualTo(new VectorOptions(
                        VectorType.FLOAT16, 3, Metric.IP, new VectorOptions.Graph(16, 200, 10)));
    }

    @TestFactory
    Stream<DynamicTest> a_bad_or_unsupported_definition_is_refused() {
        return Table.errors(SchemaTest::parse, """
                ON HASH -> No schema found
                SCHEMA -> Fields arguments are missing
                ON SET SCHEMA t TEXT -> Bad arguments for ON
                PREFIX 9 a SCHEMA t TEXT -> Expected 9 arguments
                SCORE 2 SCHEMA t TEXT -> Invalid score
                FAST SCHEMA t TEXT -> Unknown argument `FAST`
                SCHEMA t TEXT t TAG -> Duplicate field in schema - t
                SCHEMA t BLOB -> the type of field `t`
                SCHEMA t TEXT WEIGHT -1 -> WEIGHT
                SCHEMA t TAG SEPARATOR ab -> single character
                SCHEMA v VECTOR FLAT 2 DIM 2 -> Missing mandatory parameter
                SCHEMA v VECTOR FLAT 2 DIM 32769 -> 1 to 32768
                SCHEMA v VECTOR HNSW 2 M 513 -> 2 to 512
                SCHEMA v VECTOR HNSW 2 EF_CONSTRUCTION 3201 -> 1 to 3200
                SCHEMA v VECTOR HNSW 2 EF_RUNTIME 100001 -> 1 to 100000
                SCHEMA v VECTOR SVS-VAMANA 0 -> does not support the vector algorithm
                FILTER @a>1 SCHEMA t TEXT -> does not support FILTER
                TEMPORARY 5 SCHEMA t TEXT -> does not support TEMPORARY
                SCHEMA t TEXT PHONETIC dm:en -> does not support PHONETIC
                SCHEMA s GEOSHAPE -> does not support GEOSHAPE
                ON JSON SCHEMA $.v[*] VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 -> several vectors""");
    }

    @Test
    void the_number_of_fields_is_limited() {
        String most = IntStream.range(0, Schema.FIELDS_MAX)
                .mapToObj(i -> " f" + i + " TAG")
                .collect(Collectors.joining("", "SCHEMA", ""));

        assertThat(TestIndex.schema(most).fields()).hasSize(Schema.FIELDS_MAX);
        assertThat(Table.errorOf(SchemaTest::parse, most + " more TAG"))
                .contains("limited to 1024 fields");
    }
}
