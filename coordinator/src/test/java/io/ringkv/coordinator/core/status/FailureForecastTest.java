package io.ringkv.coordinator.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

/** The forecast for slot 0 if each of its nodes fails. Three nodes, three replicas. */
class FailureForecastTest {
    private final Cluster cluster = Cluster.formed(3, 3);
    private final FailureForecast forecast =
            new FailureForecast(cluster.metadata, cluster.nodeStates);
    private final String primary = primary();

    private String primary() {
        return java.util.Objects.requireNonNull(cluster.view().assignment(0)).primary();
    }

    private Item ifDies(String node) {
        return forecast.of(0).stream()
                .filter(item -> item.word(1).equals(node))
                .findFirst()
                .orElseThrow();
    }

    private String nodeOtherThan(String... excluded) {
        return java.util.stream.Stream.of("n1", "n2", "n3")
                .filter(node -> !java.util.List.of(excluded).contains(node))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void when_the_primary_dies_another_serves_and_no_more_may_fail() {
        assertThat(forecast.of(0)).hasSize(3);
        assertThat(ifDies(primary).field("primary")).isIn("n1", "n2", "n3").isNotEqualTo(primary);
        assertThat(ifDies(primary).longField("more", -1)).isZero();
    }

    @Test
    void when_a_replica_dies_the_primary_keeps_serving() {
        assertThat(ifDies(nodeOtherThan(primary)).field("primary")).isEqualTo(primary);
    }

    @Test
    void the_forecast_names_the_primary_that_a_failover_would_choose() {
        String behind = String.valueOf(ifDies(primary).field("primary"));
        cluster.nodeStates.of(behind).laggingSlots = SlotSet.parse("0");
        assertThat(ifDies(primary).field("primary")).isNull();
        assertThat(ifDies(behind).field("primary")).isEqualTo(primary);
    }

    @Test
    void with_one_node_down_already_the_slot_would_wait_for_both() {
        String down = nodeOtherThan(primary);
        cluster.apply(cluster.membership.down(down));
        assertThat(ifDies(primary).field("awaits").split(",", -1))
                .containsExactlyInAnyOrder(primary, down);
        assertThat(ifDies(down).longField("more", -1))
                .as("the failure of a down node changes nothing")
                .isZero();
    }
}
