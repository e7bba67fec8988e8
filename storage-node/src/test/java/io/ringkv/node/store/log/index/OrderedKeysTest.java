package io.ringkv.node.store.log.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

class OrderedKeysTest {
    private final OrderedKeys keys = new OrderedKeys(new PageMemory());

    private static byte[] key(int number) {
        return ("user:" + (100_000 + number)).getBytes(StandardCharsets.US_ASCII);
    }

    /** Keys that are added in order leave full leaves, and a key that does not fit has its leaf copied. */
    @Test
    void a_key_of_a_full_leaf_is_removed_and_added_again_without_copying_the_leaf_each_time() {
        byte[] key = key(7);
        for (int i = 0; i < 2_000; i++) {
            keys.add(0, key(i), 0, key.length);
        }

        int copies = 0;
        for (int i = 0; i < 1_000; i++) {
            keys.remove(key, 0, key.length);
            copies += Objects.requireNonNull(keys.leafAfter(null)).fits(key.length) ? 0 : 1;
            keys.add(0, key, 0, key.length);
        }

        assertThat(copies).isBetween(1, 20);
    }
}
