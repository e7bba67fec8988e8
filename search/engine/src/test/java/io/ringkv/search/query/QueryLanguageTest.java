package io.ringkv.search.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Shop;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class QueryLanguageTest {
    private final TestIndex shop = Shop.hashes(2);

    private static String sorted(String keys) {
        return Stream.of(keys.split(" ")).sorted().collect(Collectors.joining(" "));
    }

    private String matches(String query, int dialect) throws RespException {
        return sorted(shop.keys(
                "`" + query + "` PARAMS 6 word kettle low 12.5 q <0,0> DIALECT " + dialect));
    }

    @TestFactory
    Stream<DynamicTest> most_queries_mean_the_same_in_both_dialects() {
        return Stream.of(1, 2)
                .flatMap(dialect -> Table.results(query -> matches(query, dialect), """
                * -> a b c d e
                RED -> a b d e
                red water -> a
                tent | lamp -> c d
                kettles -> a b
                "kettles" -> b
                camp -> b c
                the ->
                the tent -> c
                "red kettle" -> a
                "kettle red" ->
                "water minute" -> a
                red -kettle -> d e
                red ~kettle -> a b d e
                ket* -> a b
                k* ->
                *amp -> c d
                *amp* -> b c d
                %lump% -> d
                %%kittel%% ->
                %%%kittel%%% -> a b
                @name:red -> a e
                @name|about:(light | tent) -> c d
                @tags:{STEEL} -> a b
                @tags:{out door} -> b c
                @tags:{home | out\\ d*} -> a b c
                -@tags:{steel} -> c d e
                @price:[12.5 30] -> a b
                @price:[(12.5 +inf] -> a c
                @price:[-inf (0] -> d
                @price:[30 1] ->
                @place:[13 52 100 km] -> a
                @place:[13 52 1000 km] -> a b
                (boils minute)=>{$slop: 0} ->
                (minute boils)=>{$slop: 1} -> a
                (minute boils)=>{$slop: 1; $inorder: true} ->"""));
    }

    @TestFactory
    Stream<DynamicTest> in_dialect_1_signs_and_fields_reach_further_and_unions_bind_tighter() {
        return Table.results(query -> matches(query, 1), """
                -red kettle -> c d e
                @name:red water ->
                @name:tent | red -> a c e
                @kind:{lamp} @price:[0 20] | @price:[-9 0] -> d
                @unknown:{x} ->
                @unknown:red ->""");
    }

    @TestFactory
    Stream<DynamicTest> dialect_2_binds_to_single_elements_and_has_more_conditions() {
        return Table.results(query -> matches(query, 2), """
                -red water -> c
                @name:red water -> a
                @name:tent | red -> a b c d e
                @kind:{lamp} @price:[-9 0] | @price:[0 20] -> b d
                $word -> a b
                w'k?tt*s' -> b
                @price:[($low 30] -> a
                @price:[-$low 0] -> d
                @price:[30] -> a
                @price>=30 -> a c
                @price<$low -> d
                @price==-4 -> d
                @price!=30 -> b c d e
                @tags:{"out door"} -> b c
                @tags:{""} -> e
                ismissing(@tags) -> d
                @v:[VECTOR_RANGE 1 $q] -> a b
                *=>[KNN 3 @v $q] -> a b c
                -kettle=>[KNN 9 @v $q] -> c d""");
    }

    @TestFactory
    Stream<DynamicTest> a_bad_query_is_refused() {
        return Table.errors(query -> matches(query, 2), """
                (red -> Syntax error at offset 4
                red | -> Syntax error
                @tags:{a -> Syntax error
                @price:[a 1] -> Syntax error: bad lower range
                @unknown:red -> Unknown field at offset 0
                @price:{1} -> Expected a TAG field
                $none -> No such parameter `none`
                @kind:{""} -> INDEXEMPTY
                ismissing(@kind) -> INDEXMISSING
                red=>{$color: 1} -> invalid attribute `color`
                *=>[KNN 1 @v $word] -> blob size (6)
                *=>[KNN 1000001 @v $q] -> 0 to 1000000
                @place:[WITHIN $word] -> does not support GEOSHAPE
                (ket* red)=>{$slop: 1} -> does not support SLOP""");
    }

    @TestFactory
    Stream<DynamicTest> a_condition_on_json_holds_if_any_element_meets_it() {
        TestIndex documents = Shop.documents();
        return Table.results(query -> sorted(documents.keys("`" + query + "`")), """
                @tags:{z} -> a b
                @tags:{x\\,y} -> a
                @sizes:[39 43] -> b
                @sizes:[44 50] -> a
                @sold:{true} -> a
                wool sock -> b
                "wool sock" ->""");
    }

    @Test
    void the_size_of_a_query_is_limited() throws RespException {
        int nesting = QueryParser.DEPTH_MAX - 1;
        assertThat(matches("(".repeat(nesting) + "tent" + ")".repeat(nesting), 2))
                .isEqualTo("c");
        assertThat(matches("tent ".repeat(QueryParser.CLAUSES_MAX), 2)).isEqualTo("c");

        for (String level : List.of("(", "-", "~", "@name:")) {
            assertThat(errorOf(level.repeat(50_000) + "tent")).contains("nested at most 64");
        }
        assertThat(errorOf("tent ".repeat(QueryParser.CLAUSES_MAX + 1)))
                .contains("at most 10000 clauses");
        assertThat(errorOf("@price>1 ".repeat(QueryParser.CLAUSES_MAX + 1)))
                .contains("at most 10000 clauses");
        assertThat(errorOf("x".repeat(QueryParser.BYTES_MAX + 1)))
                .contains("at most 1048576 bytes");
        assertThat(errorOf("w'" + "?".repeat(257) + "'")).contains("at most 256 characters");
        assertThat(errorOf("@v:[VECTOR_RANGE 1 $q] ".repeat(17)))
                .contains("at most 16 vector ranges");
    }

    @Test
    void each_use_of_a_parameter_counts_toward_the_length() {
        String arguments =
                "@tags:{" + "$p|".repeat(200) + "x} DIALECT 2 PARAMS 2 p " + "y".repeat(10_000);

        assertThat(Table.errorOf(shop::keys, arguments)).contains("at most 1048576 bytes");
    }

    private String errorOf(String query) {
        return Table.errorOf(text -> matches(text, 2), query);
    }
}
