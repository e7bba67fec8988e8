package io.ringkv.search.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Replies;
import io.ringkv.search.Shop;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;
import io.ringkv.search.document.Budget;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.ranking.Hit;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.stream.Stream;

class AggregateCommandTest {
    private final TestIndex shop = Shop.hashes(3);

    private AggregateCommand parse(String arguments) throws RespException {
        return new AggregateCommand(shop.schema(), TestIndex.words(arguments));
    }

    @TestFactory
    Stream<DynamicTest> the_steps_run_in_their_order() {
        return Table.results(shop::aggregate, """
                kettle -> [2 [] []]
                kettle SCORER TFIDF LOAD 5 @__key price AS cost stock -> [2 [__key a cost 30 stock 7] [__key b cost 12.5]]
                mug LOAD * APPLY upper(@kind) AS big -> [1 [kind pot big POT name red-blue mug tags ]]
                kettle APPLY @price*2 APPLY @price+1 AS price -> [2 [price 31 @price*2 60] [price 13.5 @price*2 25]]
                * FILTER `exists(@price) && @price > $min` PARAMS 2 min 20 -> [2 [price 30] [price 200]]
                * LOAD 1 __key LIMIT 1 2 -> [5 [__key b] [__key c]]
                * LIMIT 0 0 -> [5]
                * FILTER @kind=='pot' LIMIT 0 0 -> [3]
                * SORTBY 2 @price DESC -> [5 [price 200] [price 30] [price 12.5] [price -4] []]
                * SORTBY 1 @price MAX 2 -> [5 [price -4] [price 12.5]]
                * SORTBY 3 @kind DESC @price MAX 3 LIMIT 1 9 -> [5 [kind pot price 12.5] [kind pot price 30]]
                * LIMIT 0 2 SORTBY 1 @price -> [5 [price 12.5] [price 30]]
                * SORTBY 1 @price FILTER @kind=='pot' LIMIT 0 1 -> [3 [price 12.5 kind pot]]
                * GROUPBY 1 @kind REDUCE COUNT 0 AS n SORTBY 2 @n DESC MAX 1 -> [3 [kind pot n 3]]
                * GROUPBY 1 @kind REDUCE COUNT 0 AS n GROUPBY 1 @n REDUCE TOLIST 1 @kind AS kinds -> [2 [n 3 kinds [pot]] [n 1 kinds [tent lamp]]]
                red GROUPBY 2 @kind @place -> [4 [kind pot place 13.4,52.5] [kind pot place 2.35,48.85] [kind lamp place nil] [kind pot place nil]]
                kettle APPLY split(lower(@tags)) AS tag GROUPBY 1 @tag REDUCE SUM 1 @price AS sum -> [3 [tag home sum 30] [tag steel sum 42.5] [tag out door sum 12.5]]
                nothing GROUPBY 0 REDUCE COUNT 0 -> [0]
                tent|red ADDSCORES SORTBY 2 @__score DESC MAX 1 GROUPBY 1 @kind -> [1 [kind tent]]
                `*=>[KNN 2 @v $q AS far]` APPLY sqrt(@far) AS root PARAMS 2 q <3,0> DIALECT 2 -> [2 [far 0 root 0] [far 4 root 2]]
                `@v:[VECTOR_RANGE 4 $q]=>{$yield_distance_as: far}` SORTBY 2 @far DESC PARAMS 2 q <0,0> DIALECT 2 -> [3 [far 4] [far 1] [far 0]]""");
    }

    @TestFactory
    Stream<DynamicTest> each_reducer_has_a_generated_name_and_ignores_missing_values() {
        return Table.results(
                reducer -> shop.aggregate("* GROUPBY 0 REDUCE " + reducer)
                        .replaceAll("^\\[1 \\[__generated_alias|]]$", ""),
                """
                COUNT 0 -> count 5
                COUNT_DISTINCT 1 @kind -> count_distinctkind 3
                COUNT_DISTINCTISH 1 place -> count_distinctishplace 2
                SUM 1 @price -> sumprice 238.5
                SUM 1 @kind -> sumkind 0
                MIN 1 @price -> minprice -4
                MAX 1 @price -> maxprice 200
                AVG 1 @price -> avgprice 59.625
                STDDEV 1 @price -> stddevprice 94.6074125003
                QUANTILE 2 @price 0.5 -> quantileprice,0.5 12.5
                QUANTILE 2 @price 0 -> quantileprice,0 -4
                QUANTILE 2 @price 1 -> quantileprice,1 200
                TOLIST 1 @kind -> tolistkind [pot tent lamp]
                FIRST_VALUE 1 @kind -> first_valuekind pot
                FIRST_VALUE 3 @kind BY @price -> first_valuekind,by,price lamp
                FIRST_VALUE 4 @kind BY @price DESC -> first_valuekind,by,price,desc tent
                RANDOM_SAMPLE 2 @price 9 -> random_sampleprice,9 [30 12.5 200 -4]""");
    }

    @TestFactory
    Stream<DynamicTest> json_is_loaded_by_field_or_by_path() {
        return Table.results(Shop.documents()::aggregate, """
                boot LOAD 5 $.maker.city AS city $.sizes[1] none -> [1 [city Graz $.sizes[1] 44]]
                @price>99 LOAD * -> [1 [$ {"name":null,"price":100}]]
                * LOAD 3 $.price AS p SORTBY 1 @p -> [3 [p 9.5] [p 80] [p 100]]
                * SORTBY 1 @price MAX 1 APPLY @price*2 AS twice DIALECT 3 -> [3 [price [9.5] twice 19]]""");
    }

    @TestFactory
    Stream<DynamicTest> the_primaries_return_only_the_hits_that_the_steps_need() {
        return Table.results(
                arguments -> {
                    Plan plan = parse(arguments).plan();
                    return plan.ranking().order().kind() + " " + plan.limit();
                },
                """
                * -> KEY 1000000
                * LOAD 1 name APPLY 1 LIMIT 5 10 -> KEY 15
                * LIMIT 0 2147483647 -> KEY 1000000
                * FILTER 1 LIMIT 5 10 -> KEY 1000000
                * SORTBY 2 @price DESC MAX 7 -> FIELD 7
                * SORTBY 1 @price APPLY 1 LIMIT 2 3 -> FIELD 5
                * SORTBY 1 @price -> FIELD 10
                * SORTBY 1 @price WITHCURSOR -> KEY 1000000
                * SORTBY 1 @price GROUPBY 0 LIMIT 0 1 -> KEY 1000000
                * SORTBY 1 @price FILTER 1 LIMIT 0 1 -> KEY 1000000
                * SORTBY 1 @name MAX 7 -> KEY 1000000
                * LOAD 3 stock AS price SORTBY 1 @price MAX 7 -> KEY 1000000
                * APPLY 1 AS price SORTBY 1 @price MAX 7 -> KEY 1000000
                `*=>[KNN 4 @v $q]` SORTBY 1 @price MAX 1 PARAMS 2 q <0,0> DIALECT 2 -> DISTANCE 4""");
    }

    @Test
    void a_sort_by_the_primaries_breaks_ties_like_one_by_the_steps() throws RespException {
        TestIndex index = new TestIndex("SCHEMA n NUMERIC", 4);
        for (int i = 0; i < 40; i++) {
            index.put("k" + i + (i % 3 == 0 ? " other 1" : " n " + (i % 5 - 2)));
        }
        for (String sort :
                List.of(" SORTBY 1 @n LIMIT 3 30", " SORTBY 2 @n DESC MAX 33", " SORTBY 1 @n")) {
            assertThat(index.aggregate("* LOAD 1 __key" + sort))
                    .isEqualTo(index.aggregate("* LOAD 1 __key FILTER 1" + sort));
        }
    }

    @Test
    void an_aggregation_that_lacks_some_hits_fails() throws RespException {
        AggregateCommand command = parse("* GROUPBY 0 REDUCE COUNT 0");
        List<Hit> hits = shop.execute(command.plan(), null).hits();

        assertThatThrownBy(() -> command.run(6, hits.iterator(), Budget.UNLIMITED))
                .isInstanceOf(SearchException.class)
                .hasMessageContaining("matches 6 documents");
    }

    @Test
    void a_cursor_has_defaults_and_a_longest_idle_time() throws RespException {
        assertThat(parse("*").cursor()).isNull();
        assertThat(parse("* WITHCURSOR").cursor())
                .isEqualTo(new AggregateCommand.CursorOptions(1_000, 300_000_000_000L));
        assertThat(parse("* WITHCURSOR MAXIDLE 7 COUNT 2 LOAD *").cursor())
                .isEqualTo(new AggregateCommand.CursorOptions(2, 7_000_000));
        assertThat(parse("* WITHCURSOR MAXIDLE 300001").cursor())
                .isEqualTo(parse("* WITHCURSOR").cursor());
    }

    @Test
    void rows_are_read_in_pages_in_either_protocol() throws RespException {
        AggregateRows rows =
                shop.aggregate(TestIndex.words("* GROUPBY 1 @kind WITHCURSOR"), Budget.UNLIMITED);

        assertThat(Replies.text(false, out -> rows.writeNext(2, out)))
                .isEqualTo("[3 [kind pot] [kind tent]]");
        assertThat(rows.size()).isEqualTo(1);
        assertThat(rows.bytes()).isPositive();
        assertThat(Replies.text(true, out -> rows.writeNext(2, out)))
                .isEqualTo(
                        "{attributes=[] format=STRING results=[{extra_attributes={kind=lamp} values=[]}] total_results=3 warning=[]}");
        assertThat(rows.isEmpty()).isTrue();
        assertThat(rows.bytes()).isZero();
    }

    @TestFactory
    Stream<DynamicTest> a_bad_or_unsupported_step_is_refused() {
        return Table.errors(shop::aggregate, """
                * APPLY @stock -> Property `stock` not loaded nor in schema
                * APPLY @__score -> Property `__score` not loaded
                * APPLY @price+1 -> consider using EXISTS if applicable for `price`
                * GROUPBY 1 @kind SORTBY 1 @price -> Property `price` not loaded nor in pipeline
                * GROUPBY 1 @kind LOAD 1 name -> cannot follow GROUPBY
                * GROUPBY 1 @kind REDUCE COUNT 0 AS kind -> specified more than once
                * GROUPBY 0 REDUCE SUM 0 -> Bad arguments for SUM
                * GROUPBY 0 REDUCE COUNT 1 @kind -> Bad arguments for COUNT
                * GROUPBY 0 REDUCE QUANTILE 2 @price 1.5 -> between 0.0 and 1.0
                * GROUPBY 0 REDUCE RANDOM_SAMPLE 2 @price 1001 -> 0 to 1000
                * GROUPBY 0 REDUCE HLL 1 @kind -> does not support the reducer `HLL`
                * SORTBY 0 -> Bad arguments for SORTBY
                * LIMIT -1 1 -> Bad arguments for LIMIT
                * WITHCURSOR COUNT 0 -> Bad arguments for COUNT
                * WITHSCHEMA -> does not support WITHSCHEMA
                * ADDSCORES SCORER TFIDF -> does not support the scorer
                * REDUCE COUNT 0 -> Unknown argument `REDUCE`""");
    }
}
