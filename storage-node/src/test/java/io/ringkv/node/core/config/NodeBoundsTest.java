package io.ringkv.node.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"70, 1", "256, 1", "400, 4", "512, 4", "768, 4", "800, 16", "4000, 16"})
    void the_default_value_limit_grows_with_the_heap_and_lowers_no_other_limit(
            long heapMib, int valueMib) {
        long heap = heapMib << 20;
        assertThat(NodeBounds.defaultValueBytesMax(heap)).isEqualTo(valueMib << 20);
        NodeBounds bounds =
                NodeBounds.DEFAULT.scaledTo(Limits.DEFAULT.withValueBytesMax(valueMib << 20), heap);
        assertThat(bounds.rowCacheBytes())
                .isEqualTo(NodeBounds.DEFAULT.scaledTo(Limits.DEFAULT, heap).rowCacheBytes());
        assertThat(bounds.openValuesBytes())
                .isGreaterThanOrEqualTo(NodeBounds.DEFAULT
                        .scaledTo(Limits.DEFAULT, Math.min(heap, HEAP))
                        .openValuesBytes());
    }

    @ParameterizedTest
    @CsvSource({"4000, 1, 16", "800, 16, 32", "160, 16, 16", "448, 64, 28", "4000, 64, 64"})
    void a_transaction_holds_two_values_if_the_heap_allows(
            long heapMib, int valueMib, int transactionMib) {
        Limits limits =
                Limits.DEFAULT.withValueBytesMax(valueMib << 20).withTransactionsFor(heapMib << 20);
        assertThat(limits.transactionBytesMax()).isEqualTo(transactionMib << 20);
    }
}
