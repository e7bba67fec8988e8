package io.ringkv.search.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;
import io.ringkv.search.command.Plan;
import io.ringkv.search.command.SearchCommand;
import io.ringkv.search.schema.Words;

import org.assertj.core.data.Offset;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class RankingTest {
    private static Plan plan(TestIndex index, String arguments) throws RespException {
        return new SearchCommand(index.schema(), TestIndex.words(arguments)).plan();
    }

    private static TestIndex generated(int parts) {
        TestIndex index = new TestIndex("SCHEMA t TEXT n NUMERIC", parts);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 60; i++) {
            String text = random.ints(1 + random.nextInt(6), 0, 8)
                    .mapToObj(word -> "w" + word)
                    .collect(Collectors.joining("."));
            index.put("k" + i + " t " + text + (i % 7 == 0 ? "" : " n " + random.nextInt(-3, 3)));
        }
        return index;
    }

    @Test
    void the_score_is_bm25_with_the_length_of_the_whole_document() throws RespException {
        TestIndex index = new TestIndex("SCHEMA t TEXT u TEXT", 1)
                .with("a t fox.fox u den\nb t owl\nc t elk.owl");
        double rarity = Math.log(1 + (3 - 1 + 0.5) / (1 + 0.5));

        assertThat(index.execute(plan(index, "fox"), null).hits().get(0).score())
                .isCloseTo(
                        rarity * 2 * 2.2 / (2 + 1.2 * (0.25 + 0.75 * 3 / 2)), Offset.offset(1e-12));
    }

    @TestFactory
    Stream<DynamicTest> rare_words_short_texts_and_weights_rank_higher() {
        TestIndex index = new TestIndex("SCHEMA title TEXT WEIGHT 5 t TEXT", 2)
                .with("a t owl.elk.elk\nb t owl\nc t fox\nd title owl\ne t cats\nf t cat");
        return Table.results(index::keys, """
                owl -> d b a
                `@t:(owl|fox)` -> c b a
                `@t:owl=>{$weight:9} | fox` DIALECT 2 -> b a c
                `@t:owl ~elk` DIALECT 2 -> a b
                cats -> e f""");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 100})
    void summed_statistics_give_the_scores_of_one_part(int parts) throws RespException {
        String search = "`w1 | w2 w3 | w*5 | %w7%` WITHSCORES NOCONTENT LIMIT 0 100 DIALECT 2";

        assertThat(generated(parts).search(search)).isEqualTo(generated(1).search(search));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "w1|w2", "* SORTBY n", "* SORTBY n DESC", "* SORTBY t"})
    void pages_after_the_last_hit_neither_overlap_nor_skip(String search) throws RespException {
        TestIndex index = generated(3);
        Plan pageOfFour = plan(index, search + " LIMIT 0 4");
        List<String> keys = new ArrayList<>();
        TopHits page = index.execute(pageOfFour, null);
        while (!page.hits().isEmpty()) {
            page.hits().forEach(hit -> keys.add(Words.text(hit.id().key())));
            page = index.execute(pageOfFour, page.hits().get(page.hits().size() - 1));
        }

        assertThat(page.isComplete()).isTrue();
        assertThat(keys).hasSizeGreaterThan(20).hasSize((int) page.total());
        assertThat(String.join(" ", keys)).isEqualTo(index.keys(search + " LIMIT 0 100"));
    }
}
