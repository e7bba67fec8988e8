package io.ringkv.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;

class SlotSizesTest {
    @Test
    void theEncodingListsEveryNonEmptySlot() {
        long[] bySlot = new long[SlotSet.SLOTS];
        bySlot[0] = 7;
        bySlot[SlotSet.SLOTS - 1] = 1L << 40;
        byte[] block = SlotSizes.encode(bySlot);
        assertThat(new String(block, StandardCharsets.US_ASCII))
                .isEqualTo("0 7\n16398 1099511627776\n");
        long[] decoded = new long[SlotSet.SLOTS];
        SlotSizes.decode(block).copyTo(decoded, slot -> true);
        assertThat(decoded).isEqualTo(bySlot);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 2", "16399 2\n", "-1 2\n", "7\n", "1 x\n", "\n"})
    void aMalformedBlockIsRejected(String block) {
        assertThatThrownBy(() -> SlotSizes.decode(block.getBytes(StandardCharsets.US_ASCII)))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
