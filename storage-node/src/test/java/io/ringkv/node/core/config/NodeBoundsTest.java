package io.ringkv.node.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;

import org.junit.jupiter.api.Test;

class NodeBoundsTest {
    private static final long HEAP = 256L << 20;

    @Test
    void a_peer_is_not_dropped_for_one_value_however_large_values_may_be() {
        Limits large = Limits.DEFAULT.withValueBytesMax(Limits.VALUE_BYTES_CEILING);
        assertThat(NodeBounds.DEFAULT.scaledTo(large, HEAP).peerBacklogBytes())
                .isEqualTo(2L * Limits.VALUE_BYTES_CEILING);
        assertThat(NodeBounds.DEFAULT.scaledTo(Limits.DEFAULT, HEAP)).isEqualTo(NodeBounds.DEFAULT);
    }

    @Test
    void the_row_cache_gets_a_quarter_of_a_larger_heap() {
        assertThat(NodeBounds.DEFAULT
                        .scaledTo(Limits.DEFAULT, HEAP + (4L << 30))
                        .rowCacheBytes())
                .isEqualTo(NodeBounds.DEFAULT.rowCacheBytes() + (1L << 30));
    }

    @Test
    void the_memory_limits_fit_into_a_small_heap_with_space_to_spare() {
        long heap = 70L << 20;
        NodeBounds small = NodeBounds.DEFAULT.scaledTo(Limits.DEFAULT, heap);
        assertThat(small.rowCacheBytes() + small.openValuesBytes() + small.heldValuesBytes())
                .isBetween(heap / 3, heap * 2 / 3);
    }
}
