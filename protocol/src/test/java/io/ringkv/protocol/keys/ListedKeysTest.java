package io.ringkv.protocol.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;

class ListedKeysTest {
    private static final byte[] KEY = {'a', 0, -1};
    private static final byte[] VALUE = {1, 2};

    @Test
    void keys_and_values_survive_a_round_trip() {
        ListedKey keyOnly = ListedKey.of(KEY);
        ListedKey withValue = new ListedKey(KEY, new Version(7, 9), 12, VALUE);
        List<ListedKey> read =
                ListedKeys.decode(ListedKeys.encode(List.of(keyOnly, withValue, keyOnly)));
        assertThat(read).hasSize(3);
        assertThat(read.get(0).key()).isEqualTo(KEY);
        assertThat(read.get(0).value()).isNull();
        assertThat(read.get(1).key()).isEqualTo(KEY);
        assertThat(read.get(1).value()).isEqualTo(VALUE);
        assertThat(read.get(1).version()).isEqualTo(new Version(7, 9));
        assertThat(read.get(1).expiryMs()).isEqualTo(12);
        assertThat(read.get(2).expiryMs()).isEqualTo(ListedKey.NEVER);
    }

    @Test
    void a_block_truncated_at_any_position_is_rejected() {
        byte[] block = ListedKeys.encode(
                List.of(ListedKey.of(KEY), new ListedKey(KEY, new Version(7, 9), 12, VALUE)));
        int firstEntryLength = ListedKeys.encode(List.of(ListedKey.of(KEY))).length;
        for (int length = 1; length < block.length; length++) {
            byte[] truncated = Arrays.copyOf(block, length);
            if (length != firstEntryLength) {
                assertThatThrownBy(() -> ListedKeys.decode(truncated))
                        .as("truncated to " + truncated.length)
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"user:5", "a b%20", "#1", "ä\n\u0000", "%"})
    void a_key_survives_a_round_trip_through_text(String key) {
        byte[] bytes = key.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        String text = KeyText.of(bytes);
        assertThat(text).matches("[!-~]+").doesNotStartWith("#");
        assertThat(KeyText.parse(text)).isEqualTo(bytes);
    }
}
