package io.ringkv.search.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Replies;
import io.ringkv.search.Shop;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Stream;

class SearchCommandTest {
    private final TestIndex shop = Shop.hashes(3);

    @TestFactory
    Stream<DynamicTest> the_options_shape_the_reply() {
        return Table.results(shop::search, """
                mug -> [1 e [name red-blue mug tags  kind pot]]
                nothing -> [0]
                * LIMIT 0 0 -> [5]
                * RETURN 0 LIMIT 3 9 -> [5 d e]
                kettle RETURN 5 price AS cost stock none SORTBY price -> [2 b [cost 12.5] a [cost 30 stock 7]]
                * NOCONTENT SORTBY price DESC WITHSORTKEYS -> [5 c #200 a #30 b #12.5 d #-4 e nil]
                * NOCONTENT SORTBY name WITHSORTKEYS LIMIT 0 2 -> [5 b $blue kettles c $green tent]
                * NOCONTENT INKEYS 3 d a z -> [2 a d]
                * NOCONTENT FILTER price (12.5 inf -> [2 a c]
                * NOCONTENT GEOFILTER place 2 49 50 km -> [1 b]
                red NOCONTENT INFIELDS 1 about SORTBY price -> [2 d b]
                kettle NOCONTENT VERBATIM -> [1 a]
                `minute boils` NOCONTENT SLOP 1 INORDER -> [0]
                `*=>[KNN 3 @v $q]` RETURN 1 __v_score LIMIT 1 9 PARAMS 2 q <3,0> DIALECT 2 -> [3 b [__v_score 4] a [__v_score 9]]
                `*=>[KNN 2 @v $q]` NOCONTENT SORTBY price DESC PARAMS 2 q <3,0> DIALECT 2 -> [2 b d]""");
    }

    @TestFactory
    Stream<DynamicTest> json_paths_return_their_first_value_and_from_dialect_3_all() {
        return Table.results(Shop.documents()::search, """
                @price>99 -> [1 c [$ {"name":null,"price":100}]]
                @price>99 DIALECT 3 -> [1 c [$ [{"name":null,"price":100}]]]
                boot RETURN 7 price tags sizes $.maker.city AS city none -> [1 a [price 80 tags x,y sizes [38,44] city Graz]]
                boot RETURN 1 tags DIALECT 3 -> [1 a [tags ["x,y","z"]]]""");
    }

    @Test
    void resp3_returns_a_map() throws RespException {
        assertThat(
                        Replies.text(
                                true,
                                shop.search(
                                        TestIndex.words(
                                                "@kind:{tent} RETURN 1 kind WITHSCORES SORTBY price WITHSORTKEYS"))))
                .isEqualTo(
                        "{attributes=[] format=STRING results=[{id=c score=0 sortkey=#200 extra_attributes={kind=tent} values=[]}] total_results=1 warning=[]}");
    }

    @TestFactory
    Stream<DynamicTest> a_bad_or_unsupported_option_is_refused() {
        return Table.errors(
                shop::search, """
                * LIMIT 0 -> Bad arguments for LIMIT
                * LIMIT 0 1000001 -> LIMIT exceeds maximum of 1000000
                * LIMIT 1000001 1 -> OFFSET exceeds maximum of 1000000
                * SORTBY stock -> Property `stock` not loaded nor in schema
                * DIALECT 5 -> Bad arguments for DIALECT
                * PARAMS 1 a -> PARAM VALUE pairs
                * PARAMS 4 a 1 a 2 -> Duplicate parameter `a`
                * FILTER name 0 1 -> not an indexed NUMERIC field
                * QUICKLY -> Unknown argument `QUICKLY`
                * HIGHLIGHT -> does not support HIGHLIGHT
                red SCORER TFIDF -> does not support the scorer `TFIDF`
                """ + "* RETURN 4097" + " a".repeat(4_097) + " -> At most 4096");
    }
}
