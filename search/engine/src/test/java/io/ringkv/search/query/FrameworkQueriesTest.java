package io.ringkv.search.query;

import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The queries that LangGraph, LangChain, LangChain4j, Spring AI, Redis OM and RedisVL send. */
class FrameworkQueriesTest {
    private static final String PARAMETERS =
            " PARAMS 6 vector <0,0> BLOB <0,0> distance_threshold 4.5";

    private final TestIndex index = new TestIndex(
                    """
            ON JSON SCHEMA $.thread AS thread_id TAG $.source AS source TAG $.id AS checkpoint_id TAG $.prefix AS prefix TEXT
            $.key AS key TAG $.text AS metadata TEXT $.text AS u TEXT $.text AS t TEXT $.c AS c TAG $.c AS key2 TAG $.y AS y NUMERIC
            """
                            + Stream.of("embedding", "content_vector", "vector", "prompt_vector")
                                    .map(
                                            name -> " $.v AS " + name
                                                    + " VECTOR FLAT 6 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2")
                                    .collect(Collectors.joining()),
                    3)
            .with("""
            p {"thread":"t-1","source":"input","id":"01","checkpoint":{"n":1},"prefix":"users\\\\.a\\\\-1","key":"k.1","text":"b","c":"A","y":3,"v":[1,0]}
            q {"thread":"t-1","source":"input","id":"02","checkpoint":{"n":2},"prefix":"users.a.1","key":"k.1","text":"c","c":"x","y":9,"v":[2,0]}
            r {"thread":"t-1","source":"loop","id":"03","prefix":"teams","key":"k.2","text":"xy","c":"x","y":4,"v":[3,0]}""");

    @TestFactory
    Stream<DynamicTest> those_with_dialect_2_find_their_documents() {
        return Table.results(arguments -> index.search(arguments + PARAMETERS + " DIALECT 2"), """
                `(@thread_id:{t\\-1} @source:{input})` RETURN 3 checkpoint_id $.checkpoint checkpoint_id SORTBY checkpoint_id DESC LIMIT 0 10000 -> [2 q [checkpoint_id 02 $.checkpoint {"n":2}] p [checkpoint_id 01 $.checkpoint {"n":1}]]
                `@prefix:users\\.a\\-1 @key:{k\\.1}` NOCONTENT -> [1 p]
                `@prefix:users*=>[KNN 10 @embedding $vector AS vector_distance]` RETURN 1 vector_distance -> [2 p [vector_distance 1] q [vector_distance 4]]
                `(@prefix:users*)=>[KNN 10 @embedding $BLOB]` RETURN 2 key __embedding_score -> [2 p [__embedding_score 1 key k.1] q [__embedding_score 4 key k.1]]
                `@metadata:(a|b) => [KNN 4 @content_vector $vector AS vector_score]` RETURN 1 vector_score SORTBY vector_score -> [1 p [vector_score 1]]
                `(-@u:("a b" | "c"))=>[ KNN 3 @vector $BLOB AS vector_score ]` RETURN 1 vector_score -> [1 r [vector_score 9]]
                `(@c:{A | B} @y:[(3 inf] | -@c:{x})=>[KNN 4 @embedding $BLOB AS vector_score]` NOCONTENT -> [1 p]
                `(@prompt_vector:[VECTOR_RANGE $distance_threshold $vector]=>{$YIELD_DISTANCE_AS: vector_distance} @key2:{x})` RETURN 1 vector_distance SORTBY vector_distance ASC -> [1 q [vector_distance 4]]""");
    }

    @TestFactory
    Stream<DynamicTest> those_without_a_dialect_find_their_documents() {
        return Table.results(index::search, """
                `(@prefix:(users a 1)) (@key:{k\\.1})` NOCONTENT -> [1 q]
                `(@t:%x%)` RETURN 1 $ LIMIT 0 0 -> [3]""");
    }
}
