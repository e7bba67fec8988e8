package io.ringkv.search.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.Replies;
import io.ringkv.search.Shop;
import io.ringkv.search.TestIndex;
import io.ringkv.search.document.Budget;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.schema.Words;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Mutated and random commands must give a well-formed reply, a RespException or a SearchException. */
class CommandFuzzTest {
    private static final int ROUNDS = 12_000;
    private static final String PARAMETERS = " PARAMS 6 q <1,0> p 2 w red DIALECT ";

    private static final List<String> QUERIES = List.of(
            "*",
            "(red | \"blue kettles\") -tent ~water",
            "@name:(ket* | *amp | %%mug%% | w'r?d*' | $w)=>{$weight: 2}",
            "((red kettle)=>{$slop: 1; $inorder: true} water)=>{$slop: 2}",
            "@tags:{steel | out\\ d* | \"z\" | $w} | @price:[(1 $p] | @price>=-1.5e1",
            "@place:[13 52 100 km] | ismissing(@tags)",
            "(-@tags:{home})=>[KNN $p @v $q EF_RUNTIME 5 AS far]",
            "@v:[VECTOR_RANGE $p $q]=>{$yield_distance_as: far} | red");

    private static final List<String> OPTIONS = List.of(
            "WITHSCORES",
            "WITHSORTKEYS",
            "NOCONTENT",
            "VERBATIM",
            "SLOP 1 INORDER",
            "LIMIT 1 3",
            "SORTBY price DESC",
            "SORTBY far",
            "SORTBY name",
            "SORTBY v",
            "RETURN 5 name $..sizes[0:1] AS s far",
            "INKEYS 2 a b",
            "INFIELDS 1 name",
            "FILTER price (1 inf",
            "GEOFILTER place 2 49 50 km",
            "TIMEOUT 5");

    private static final List<String> STEPS = List.of(
            "LOAD *",
            "LOAD 5 __key $.tags[*] AS t @v",
            "ADDSCORES",
            "WITHCURSOR COUNT 2",
            "LIMIT 1 3",
            "SORTBY 2 @price DESC MAX 2",
            "SORTBY 2 @tags @name",
            "FILTER exists(@tags)&&exists(@price)",
            "APPLY case(exists(@price),-@price^2%7/$p,null) AS price",
            "APPLY case(exists(@tags),split(upper(@tags),',',''),1) AS tags",
            "APPLY format('%s-%s',substr('kettle',-4,2),contains('aa','a')) AS name",
            "APPLY parsetime(timefmt(1e9,'%c%z%j%s'),'%c%z%j')+month(2e9)",
            "APPLY geodistance('1,2',3,log2(4))>=1||!to_number('1')",
            "GROUPBY 2 @tags @name REDUCE STDDEV 1 @price AS price",
            "GROUPBY 1 @name REDUCE TOLIST 1 @tags AS tags REDUCE QUANTILE 2 @price 0.5 AS price",
            "GROUPBY 0 REDUCE FIRST_VALUE 4 @name BY @tags DESC AS name REDUCE RANDOM_SAMPLE 2 @price 2 AS price");

    private static final List<String> TOKENS = List.of(
            ("  ( ) [ ] { } | - ~ * % \" ' \\ @ $ : ; , => . ! ^ 0 -1 1e308 inf nan null 2147483647 9223372036854775807 é \ud83d\ude00 \0"
                            + " AS @name @price @v $q $w w' red KNN %Y %V %y %G")
                    .split(" ", -1));

    private final SplittableRandom random = new SplittableRandom(1);
    private final List<TestIndex> indexes = List.of(Shop.hashes(2), Shop.documents());

    private interface Command {
        Consumer<RespWriter> execute(TestIndex index, List<byte[]> arguments) throws RespException;
    }

    @Test
    @Timeout(120)
    void a_mutated_search_runs_or_is_refused() {
        fuzz(OPTIONS, TestIndex::search);
    }

    @Test
    @Timeout(120)
    void a_mutated_aggregation_runs_or_is_refused() {
        fuzz(STEPS, (index, arguments) -> {
            AggregateRows rows = index.aggregate(arguments, Budget.UNLIMITED);
            return out -> rows.writeNext(rows.size(), out);
        });
    }

    private void fuzz(List<String> options, Command command) {
        int replies = 0;
        for (int round = 0; round < ROUNDS; round++) {
            List<byte[]> arguments = arguments(options);
            try {
                Replies.text(random.nextBoolean(), command.execute(any(indexes), arguments));
                replies++;
            } catch (RespException | SearchException refused) {
                assertThat(refused.getMessage()).isNotEmpty();
            } catch (RuntimeException | StackOverflowError | AssertionError e) {
                throw new AssertionError(
                        arguments.stream().map(Words::text).toList().toString(), e);
            }
        }
        assertThat(replies).isGreaterThan(ROUNDS / 10);
    }

    private List<byte[]> arguments(List<String> options) {
        StringBuilder line = new StringBuilder("`" + any(QUERIES) + "`");
        for (int i = random.nextInt(4); i > 0; i--) {
            line.append(' ').append(any(options));
        }
        List<byte[]> words = new ArrayList<>(TestIndex.words(line.toString()));
        for (int i = random.nextInt(3); i > 0; i--) {
            int at = random.nextInt(4) == 0 ? 0 : random.nextInt(words.size());
            words.set(at, TestIndex.bytes(mutated(Words.text(words.get(at)))));
        }
        words.addAll(TestIndex.words(PARAMETERS + any(List.of(1, 2, 2, 3))));
        return words;
    }

    private String mutated(String word) {
        int from = random.nextInt(word.length() + 1);
        int to = Math.min(word.length(), from + random.nextInt(3));
        return switch (random.nextInt(8)) {
            case 0 -> word.substring(0, from);
            case 1 -> any(TOKENS);
            case 2 ->
                Stream.generate(() -> any(TOKENS))
                        .limit(random.nextInt(8))
                        .collect(Collectors.joining());
            case 3 ->
                word.substring(0, from)
                        + word.substring(from, to).repeat(random.nextInt(300))
                        + word.substring(to);
            default -> word.substring(0, from) + any(TOKENS) + word.substring(to);
        };
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
