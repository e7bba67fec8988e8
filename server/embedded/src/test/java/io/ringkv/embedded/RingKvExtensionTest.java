package io.ringkv.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import redis.clients.jedis.Jedis;

import java.util.ArrayList;
import java.util.List;

class RingKvExtensionTest {
    private static final List<EmbeddedRingKv> USED = new ArrayList<>();

    private static long count(EmbeddedRingKv kv) {
        USED.add(kv);
        try (Jedis jedis = new Jedis(kv.uri(), 60_000)) {
            return jedis.incr("tests");
        }
    }

    @AfterAll
    static void allAreClosed() {
        assertThat(USED).isNotEmpty().noneMatch(kv -> kv.node(0).isRunning());
    }

    @Nested
    @ExtendWith(RingKvExtension.class)
    class OnAClass {
        @RepeatedTest(2)
        void theTestsShareACluster(EmbeddedRingKv kv, RepetitionInfo repetition) {
            assertThat(count(kv)).isEqualTo(repetition.getCurrentRepetition());
        }
    }

    @Nested
    class InAnInstanceField {
        @RegisterExtension
        final RingKvExtension kv = new RingKvExtension();

        @RepeatedTest(2)
        void eachTestHasItsOwn() {
            assertThat(count(kv.get())).isOne();
        }
    }
}
