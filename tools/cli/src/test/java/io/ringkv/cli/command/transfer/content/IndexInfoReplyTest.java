package io.ringkv.cli.command.transfer.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

class IndexInfoReplyTest {
    private static RespValue reply(Object value) {
        return value instanceof List<?> list
                ? new RespValue(
                        RespValue.Type.ARRAY,
                        new byte[0],
                        list.stream().map(IndexInfoReplyTest::reply).toList())
                : new RespValue(
                        RespValue.Type.BULK,
                        value.toString().getBytes(StandardCharsets.UTF_8),
                        List.of());
    }

    private static String commandFor(Object... info) {
        return new IndexInfoReply(reply(List.of(info)))
                .arguments().stream()
                        .map(word -> new String(word, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" "));
    }

    @Test
    void the_reply_to_info_becomes_the_command_that_creates_the_index() {
        assertThat(commandFor(
                        "index_name", "i",
                        "index_options", List.of("NOHL"),
                        "index_definition",
                                List.of(
                                        "key_type",
                                        "JSON",
                                        "prefixes",
                                        List.of("a:", "b:"),
                                        "default_score",
                                        "1",
                                        "indexes_all",
                                        "false"),
                        "attributes",
                                List.of(
                                        List.of(
                                                "identifier",
                                                "$.t",
                                                "attribute",
                                                "t",
                                                "type",
                                                "TEXT",
                                                "WEIGHT",
                                                "2",
                                                "SORTABLE",
                                                "UNF",
                                                "NOSTEM"),
                                        List.of(
                                                "identifier",
                                                "$.g",
                                                "attribute",
                                                "g",
                                                "type",
                                                "TAG",
                                                "SEPARATOR",
                                                ""),
                                        List.of(
                                                "identifier",
                                                "$.v",
                                                "attribute",
                                                "v",
                                                "type",
                                                "VECTOR",
                                                "algorithm",
                                                "HNSW",
                                                "data_type",
                                                "FLOAT32",
                                                "dim",
                                                3,
                                                "distance_metric",
                                                "L2",
                                                "M",
                                                16,
                                                "INDEXMISSING")),
                        "num_docs", 7,
                        "stopwords_list", List.of()))
                .isEqualTo(
                        "ON JSON PREFIX 2 a: b: SCORE 1 NOHL STOPWORDS 0 SCHEMA $.t AS t TEXT WEIGHT 2 SORTABLE UNF NOSTEM"
                                + " $.g AS g TAG $.v AS v VECTOR HNSW 8 TYPE FLOAT32 DIM 3 DISTANCE_METRIC L2 M 16 INDEXMISSING");
    }

    @Test
    void an_option_that_changes_the_results_is_passed_on_unless_it_has_its_default() {
        assertThat(commandFor(
                        "index_definition",
                        List.of(
                                "filter",
                                "@age>16",
                                "language_field",
                                "__language",
                                "score_field",
                                "rank")))
                .isEqualTo("filter @age>16 score_field rank SCHEMA");
    }
}
