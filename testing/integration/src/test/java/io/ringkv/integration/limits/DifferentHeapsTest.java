package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** While an operator raises the heaps one by one, the node with the smallest must survive what the others accept. */
@Tag("process")
@Tag("full")
class DifferentHeapsTest {
    private static final String VALUE = "x".repeat(1 << 20);
    private static final String LONG_REPLY =
            "redis.call('INCR', KEYS[2]) local v = redis.call('GET', KEYS[1])"
                    + " local t = {} for i = 1, 120 do t[i] = v end return t";

    private static final class SmallThirdNode implements RealCluster.Machines {
        @Override
        public List<String> launcher(String process) {
            return List.of(
                    "env",
                    "KV_MAX_VALUE_BYTES=" + VALUE.length(),
                    "KV_JAVA_OPTS=-XX:TieredStopAtLevel=1 -Xmx"
                            + (process.equals("n3") ? "256m" : "2g"));
        }
    }

    @Test
    void the_smallest_heap_limits_requests_and_replies() throws IOException {
        try (RealCluster cluster =
                        RealCluster.start(3, RealCluster.Options.NONE, new SmallThirdNode());
                RespWire large =
                        new RespWire(cluster.nodes().get(0).port(), Duration.ofMinutes(1));
                RespWire small =
                        new RespWire(cluster.nodes().get(2).port(), Duration.ofMinutes(1))) {
            List<String> push = new ArrayList<>(List.of("RPUSH", "list"));
            push.addAll(Collections.nCopies(70, VALUE));
            assertThat(large.call(push)).startsWith("-ERR").contains("heap of n3", "-Xmx");

            // These databases have different primaries, and the keys in database 0 are in two
            // slots.
            for (int database = 0; database < 4; database++) {
                small.call("SELECT", "" + database);
                small.call("SET", "value", VALUE);

                assertThat(small.call("EVAL", LONG_REPLY, "2", "value", "counter"))
                        .startsWith("-ERR")
                        .hasSizeLessThan(1_000);
                assertCompleteOrNotApplied(small);
            }
        }
    }

    private static void assertCompleteOrNotApplied(RespWire wire) throws IOException {
        wire.call("MULTI");
        wire.call("INCR", "applied");
        for (int i = 0; i < 20; i++) {
            wire.call("GET", "value");
        }
        String reply = wire.call("EXEC");

        boolean isRefused = reply.startsWith("-ERR");
        assertThat(isRefused || reply.length() > 20 * VALUE.length()).isTrue();
        assertThat(wire.call("EXISTS", "applied")).isEqualTo(isRefused ? ":0\r\n" : ":1\r\n");
    }
}
