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
        assertThat(NodeBounds.of(large, HEAP).peerBacklogBytes())
                .isEqualTo(2L * Limits.VALUE_BYTES_CEILING);
    }

    @Test
    void commands_and_scripts_have_64_mib_on_the_heap_of_the_quickstart() {
        // The serial collector reports 247 of 256 MB.
        NodeBounds bounds = NodeBounds.of(Limits.DEFAULT, 247L << 20);
        assertThat(bounds.commandBytes()).isGreaterThanOrEqualTo(64L << 20);
        assertThat(bounds.scriptBytes()).isEqualTo(64L << 20);
    }

    @ParameterizedTest
    @CsvSource({"70, 1", "256, 1", "400, 4", "512, 4", "768, 4", "800, 16", "1536, 16", "1900, 64"})
    void the_default_value_limit_grows_with_the_heap(long heapMib, int valueMib) {
        long heap = heapMib << 20;
        assertThat(NodeBounds.defaultValueBytesMax(heap)).isEqualTo(valueMib << 20);
    }

    @ParameterizedTest
    @CsvSource({"160, 16, 16", "448, 40, 40", "2048, 240, 64", "32000, 1024, 64"})
    void transactions_grow_with_the_heap_but_their_messages_must_fit_into_one_row(
            long heapMib, int commandsMib, int messagesMib) {
        Limits limits = Limits.DEFAULT.withTransactionsFor(heapMib << 20);
        assertThat(limits.transactionBytesMax()).isEqualTo(commandsMib << 20);
        assertThat(limits.messagesBytesMax()).isEqualTo(messagesMib << 20);
    }
}
