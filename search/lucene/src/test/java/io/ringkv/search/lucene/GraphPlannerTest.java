package io.ringkv.search.lucene;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

class GraphPlannerTest {
    private final GraphPlanner planner = new GraphPlanner(300_000);

    private static List<GraphPlanner.Part<String>> parts(int... sizes) {
        return IntStream.of(sizes)
                .mapToObj(size -> new GraphPlanner.Part<>("", size, 0))
                .toList();
    }

    @Test
    void new_vectors_join_the_largest_graph_that_is_cheap_to_copy() {
        assertThat(planner.next(parts(1_000, 2_000), parts(9_000), false)).isEmpty();
        assertThat(planner.next(parts(1_000, 3_000), parts(9_000, 50_000, 200_000), false))
                .isEqualTo(parts(3_000, 1_000, 50_000));
    }

    @Test
    void three_graphs_of_similar_size_are_merged_if_they_fit() {
        assertThat(planner.next(parts(), parts(5_000, 70_000, 70_000, 80_000), false))
                .isEqualTo(parts(70_000, 70_000, 80_000));
        assertThat(planner.next(parts(), parts(110_000, 110_000, 110_000), false))
                .isEmpty();
    }

    @Test
    void idle_merges_spend_no_more_than_changes_have_earned() {
        planner.earn(30_000);
        assertThat(planner.next(parts(), parts(20_000, 100_000), false)).isEmpty();
        assertThat(planner.next(parts(), parts(20_000, 100_000), true))
                .isEqualTo(parts(20_000, 100_000));
        assertThat(planner.next(parts(1_500), parts(120_000), true)).isEmpty();
    }
}
