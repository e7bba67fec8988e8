package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A heap that is just large enough for a node to start is also enough to keep it running, whatever clients write. */
@Tag("process")
@Tag("machine")
@Tag("full")
class SmallHeapTest {
    private static final int VALUE_BYTES = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static RealCluster start(String heap, String... nodeOptions) throws IOException {
        Map<String, String> java =
                Map.of("KV_JAVA_OPTS", "-Xmx" + heap + " -XX:TieredStopAtLevel=1");
        return RealCluster.embedded(
                3,
                new RealCluster.Options(java, List.of(), List.of(nodeOptions)),
                "n1",
                "n2",
                "n3");
    }

    private static Reply put(Wire wire, int key) throws IOException {
        return wire.call(Request.builder(Verb.PUT)
                .key(("k" + key).getBytes(StandardCharsets.US_ASCII))
                .value("v".repeat(VALUE_BYTES).getBytes(StandardCharsets.US_ASCII))
                .build());
    }

    private static int putUntilFull(Wire wire) throws IOException {
        int stored = 0;
        Reply reply = put(wire, stored);
        while (reply.isOk()) {
            stored++;
            assertThat(stored).as("puts accepted before the store is full").isLessThan(500);
            reply = put(wire, stored);
        }
        assertThat(reply.errorCode()).isEqualTo("DISK_FULL");
        return stored;
    }

    @Test
    void aFullMemoryStoreRefusesPutsAndKeepsServing() throws IOException {
        try (RealCluster cluster = start("100m", "--store=memory", "--max-store-bytes=30000000");
                Wire wire = cluster.nodes().get(0).wire()) {
            int stored = putUntilFull(wire);
            assertThat(stored).isBetween(15, 30);
            Await.until(
                    "the status reports a full store",
                    TIMEOUT,
                    () -> cluster.status().items().toString().contains("is full"));
            for (int i = 0; i < stored; i++) {
                assertThat(wire.call("GET k" + i).block()).hasSize(VALUE_BYTES);
            }
            for (int i = 0; i < stored; i++) {
                assertThat(wire.call("DELETE k" + i).isOk()).isTrue();
            }
            Await.until("there is room again", TIMEOUT, () -> put(wire, 0).isOk());
            cluster.awaitHealthy();
            assertThat(putUntilFull(wire)).isBetween(15, 30);
            assertThat(cluster.all()).allMatch(RealServer::isRunning);
        }
    }

    @Test
    void theMinimumHeapOfANodeIsEnoughForLargeValues() throws Exception {
        try (RealCluster cluster = start("70m")) {
            ExecutorService clients = Executors.newFixedThreadPool(6);
            List<Future<Integer>> stored = new ArrayList<>();
            for (int client = 0; client < 6; client++) {
                RealServer node = cluster.nodes().get(client % 3);
                int first = client * 10;
                stored.add(clients.submit(() -> putRepeatedly(node, first)));
            }
            clients.shutdown();
            int all = 0;
            for (Future<Integer> one : stored) {
                all += one.get();
            }
            assertThat(all).isGreaterThan(100);
            assertThat(cluster.all()).allMatch(RealServer::isRunning);
        }
    }

    private static int putRepeatedly(RealServer node, int first) throws IOException {
        int stored = 0;
        try (Wire wire = node.wire()) {
            for (int i = 0; i < 60; i++) {
                stored += put(wire, first + i % 10).isOk() ? 1 : 0;
            }
        }
        return stored;
    }
}
