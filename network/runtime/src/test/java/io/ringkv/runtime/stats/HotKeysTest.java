package io.ringkv.runtime.stats;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;

class HotKeysTest {
    private static final long SECOND = 1_000_000_000L;

    private final HotKeys keys = new HotKeys(0);

    @Test
    void frequentKeysStandOutAmongRareOnesUntilTheyAreOld() {
        for (int i = 0; i < 10_000; i++) {
            String key = i % 10 == 0 ? "hot" : i % 25 == 1 ? "warm" : "rare" + i;
            keys.count(SECOND, 0, key.getBytes(UTF_8));
        }

        assertThat(keys.reply(15 * SECOND).items())
                .map(item -> item.word(1))
                .containsExactly("hot", "warm");
        assertThat(keys.reply(20 * SECOND).items()).isEmpty();
    }
}
