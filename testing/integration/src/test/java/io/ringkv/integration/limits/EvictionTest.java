package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** The cluster as a cache: clients write far more than the nodes may store. */
@Tag("process")
@Tag("full")
class EvictionTest {
    private static final long LIMIT = 17_000_000;
    private static final int VALUE_BYTES = 20_000;
    private static final int VALUES = 1_400;

    private static Reply put(Wire wire, String key) throws IOException {
        return wire.call(Request.builder(Verb.PUT)
                .key(key.getBytes(StandardCharsets.US_ASCII))
                .value("v".repeat(VALUE_BYTES).getBytes(StandardCharsets.US_ASCII))
                .build());
    }

    private static boolean isNearLimit(long bytes) {
        return bytes >= LIMIT / 2 && bytes <= LIMIT + LIMIT / 20;
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "rocksdb", "log"})
    void writesContinueWithinTheLimitAndAHotKeyIsNotEvicted(String store) throws IOException {
        List<String> options =
                List.of("--store=" + store, "--max-store-bytes=" + LIMIT, "--eviction=allkeys-lru");
        try (RealCluster cluster = RealCluster.embedded(
                        3, new RealCluster.Options(Map.of(), List.of(), options));
                Wire wire = cluster.nodes().get(0).wire()) {
            assertThat(put(wire, "often").isOk()).isTrue();
            for (int i = 0; i < VALUES; i++) {
                assertThat(put(wire, "k" + i).toString()).startsWith("OK");
                assertThat(wire.call("GET often").toString()).as("after " + i).startsWith("VALUE");
            }
            long evicted = 0;
            for (RealServer node : cluster.nodes()) {
                Await.until(
                        node.name() + " is near its limit",
                        Tool.TIMEOUT,
                        () -> isNearLimit(node.counter("store-bytes")));
                assertThat(node.counter("evicted"))
                        .as("evictions of " + node.name())
                        .isPositive();
                evicted += node.counter("evicted");
            }

            assertThat(evicted).isGreaterThan(VALUES - LIMIT / VALUE_BYTES - VALUES / 20);
            assertThat(wire.call("GET k0").block()).isNull();
            assertThat(wire.call("GET k" + (VALUES - 1)).block()).hasSize(VALUE_BYTES);
        }
    }
}
