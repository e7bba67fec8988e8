package io.ringkv.search.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.Shop;
import io.ringkv.search.Table;
import io.ringkv.search.TestIndex;
import io.ringkv.search.document.Budget;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

class AggregateLimitsTest {
    private static final int DOCUMENTS = 1_000;
    private static final String DOUBLING = " APPLY format('%s%s',@kind,@kind) AS kind";

    private final TestIndex shop = Shop.hashes(1);

    private static final class Meter implements Budget {
        private long steps;
        private long bytes;

        @Override
        public void spend(long more) {
            steps += more;
        }

        @Override
        public void reserve(long more) {
            bytes += more;
        }
    }

    private static Meter measure(TestIndex index, String arguments) throws RespException {
        Meter meter = new Meter();
        index.aggregate(TestIndex.words(arguments), meter);
        return meter;
    }

    private static TestIndex numbers() {
        TestIndex index = new TestIndex("SCHEMA n NUMERIC", 1);
        for (int i = 0; i < DOCUMENTS; i++) {
            index.put("k" + (DOCUMENTS + i) + " n " + i);
        }
        return index;
    }

    @Test
    void only_groups_and_the_first_sorted_rows_are_retained() throws RespException {
        TestIndex index = numbers();
        for (String steps : List.of(
                "GROUPBY 1 @s REDUCE AVG 1 @n",
                "SORTBY 2 @n DESC MAX 3",
                "FILTER @n<3",
                "GROUPBY 0 REDUCE RANDOM_SAMPLE 2 @n 3")) {
            Meter meter = measure(index, "* APPLY format('%s',@n%3) AS s " + steps);
            assertThat(meter.bytes).as(steps).isLessThan(4_000);
            assertThat(meter.steps).as(steps).isGreaterThan(DOCUMENTS);
        }
    }

    @Test
    void whatever_is_retained_is_reserved() throws RespException {
        TestIndex index = numbers();
        for (String steps : List.of(
                "LOAD 1 n",
                "GROUPBY 1 @n LIMIT 0 0",
                "SORTBY 1 @n GROUPBY 0",
                "GROUPBY 0 REDUCE COUNT_DISTINCT 1 @n",
                "GROUPBY 0 REDUCE QUANTILE 2 @n 0.5")) {
            assertThat(measure(index, "* " + steps).bytes)
                    .as(steps)
                    .isGreaterThan((long) Double.BYTES * DOCUMENTS);
        }
        assertThat(measure(shop, "tent" + DOUBLING.repeat(16) + " GROUPBY 0").bytes)
                .isGreaterThan(4 << 16);
    }

    @Test
    void a_sample_is_spread_over_its_group() throws RespException {
        String sample =
                "* GROUPBY 0 REDUCE RANDOM_SAMPLE 2 @n 100 AS s GROUPBY 0 REDUCE AVG 1 @s AS mean REDUCE COUNT_DISTINCT 1 @s AS size";

        assertThat(numbers().aggregate(sample))
                .matches("\\[1 \\[mean [45]\\d\\d(\\.\\d+)? size 100]]");
    }

    @Test
    void a_string_cannot_grow_without_bound() {
        assertThat(Table.errorOf(shop::aggregate, "tent" + DOUBLING.repeat(60)))
                .contains("at most " + Evaluator.STRING_BYTES_MAX + " bytes");
    }

    @Test
    void the_length_of_all_expressions_together_is_limited() {
        String half = " FILTER " + "1".repeat(PipelineBuilder.EXPRESSION_BYTES_MAX / 2);

        assertThat(Table.errorOf(shop::aggregate, "tent" + half + half + " FILTER 1"))
                .contains("at most 65536 bytes");
    }

    @Test
    void lists_cannot_multiply_into_too_many_groups() {
        String arguments =
                "tent APPLY split('" + "x,".repeat(1_001) + "') AS a APPLY @a AS b GROUPBY 2 @a @b";

        assertThat(Table.errorOf(shop::aggregate, arguments)).contains("at most 1000000 groups");
    }

    @Test
    void the_numbers_of_steps_and_properties_are_limited() throws RespException {
        String steps = "tent" + " FILTER 1".repeat(Pipeline.STEPS_MAX);
        String names = IntStream.range(0, Properties.COUNT_MAX)
                .mapToObj(i -> " f" + i)
                .collect(Collectors.joining("", "tent LOAD " + Properties.COUNT_MAX, ""));

        assertThat(shop.aggregate(steps)).isEqualTo(shop.aggregate(names)).isEqualTo("[1 []]");
        assertThat(Table.errorOf(shop::aggregate, steps + " FILTER 1"))
                .contains("at most 256 steps");
        assertThat(Table.errorOf(shop::aggregate, names + " APPLY 1"))
                .contains("at most 4096 properties");
    }
}
