package io.ringkv.coordinator.core.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeStatesTest {
    private final NodeStates nodeStates = new NodeStates();

    @Test
    void an_unknown_node_has_no_connection_and_no_lagging_slots() {
        assertThat(nodeStates.of("n1").connection).isNegative();
        assertThat(nodeStates.of("n1").laggingSlots.isEmpty()).isTrue();
        assertThat(nodeStates.byConnection(4)).isNull();
        assertThat(nodeStates.anyWrites()).isFalse();
    }

    @Test
    void a_connection_belongs_to_the_node_that_registered_over_it_last() {
        nodeStates.of("n1").connection = 4;
        nodeStates.of("n2").connection = 5;
        assertThat(nodeStates.byConnection(4)).isEqualTo("n1");
        nodeStates.of("n1").connection = 6;
        assertThat(nodeStates.byConnection(4)).isNull();
        assertThat(nodeStates.byConnection(6)).isEqualTo("n1");
    }

    @Test
    void a_new_leader_starts_with_empty_state() {
        nodeStates.of("n1").connection = 4;
        nodeStates.of("n1").writes = 1;
        assertThat(nodeStates.anyWrites()).isTrue();
        nodeStates.clear();
        assertThat(nodeStates.byConnection(4)).isNull();
        assertThat(nodeStates.anyWrites()).isFalse();
    }
}
