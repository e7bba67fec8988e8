package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Item;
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
class EvictionTest {
    private static final long LIMIT = 17_000_000;
    private static final int VALUE_BYTES = 20_000;
    private static final int VALUES = 1_400;

    private static Reply put(Wire wire, String key) throws IOException {
        return wire.call(Request.builder(Verb.PUT)
                .key(key.getBytes(StandardCharsets.US_ASCII))
                .value(new byte[VALUE_BYTES])
                .build());
    }

    private static long stat(RealServer node, String name) throws IOException {
        try (Wire wire = node.wire()) {
            for (Item item : wire.call("STATS").items()) {
                if (item.line().words().get(0).equals(name)) {
                    return Long.parseLong(item.line().words().get(1));
                }
            }
        }
        throw new AssertionError("STATS has no " + name);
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
            for (RealServer node : cluster.nodes()) {
                assertThat(stat(node, "store-bytes")).isBetween(LIMIT / 2, LIMIT + LIMIT / 20);
                assertThat(stat(node, "evicted")).isPositive();
            }
            assertThat(wire.call("GET k0").block()).isNull();
            assertThat(wire.call("GET k" + (VALUES - 1)).block()).hasSize(VALUE_BYTES);
        }
    }
}
