package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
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

/** The memory that a node spends on unsent replies and messages. */
@Tag("process")
@Tag("full")
class OutputBoundTest {
    private static final int NON_READERS = 50;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The clients that do not read hold the memory for large replies, until the node disconnects them. */
    private static Reply retryWhileOverloaded(Wire wire, String line) throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Reply reply = wire.call(line);
        while ("OVERLOADED".equals(reply.errorCode()) && deadline - System.nanoTime() > 0) {
            reply = wire.call(line);
        }
        return reply;
    }

    /** Fifty clients request large values and never read them, against a node with little memory. */
    @Test
    void theNodeSurvivesAndServesOtherClients() throws IOException {
        Map<String, String> smallHeap = Map.of("KV_JAVA_OPTS", "-Xmx128m -XX:TieredStopAtLevel=1");
        List<Wire> nonReaders = new ArrayList<>();
        try (RealCluster cluster = RealCluster.embedded(
                        1, new RealCluster.Options(smallHeap, List.of(), List.of()), "n1");
                Wire client = cluster.nodes().get(0).wire(TIMEOUT)) {
            RealServer node = cluster.nodes().get(0);
            Request put = Request.builder(Verb.PUT)
                    .key("large".getBytes(StandardCharsets.US_ASCII))
                    .value("v".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII))
                    .build();
            assertThat(client.call(put).isOk()).isTrue();
            for (int i = 0; i < NON_READERS; i++) {
                nonReaders.add(node.wire().send("GET large\n".repeat(200)));
            }
            for (int i = 0; i < 100; i++) {
                assertThat(client.call("PUT lively:" + i + " x").isOk()).isTrue();
                assertThat(retryWhileOverloaded(client, "GET large").block()).hasSize(1 << 20);
            }
            Await.until(
                    "a connection that does not read is closed",
                    TIMEOUT,
                    () -> node.logText().contains("it does not read its replies"));
            assertThat(client.call("GET lively:7").block()).asString().isEqualTo("x");
            assertThat(node.isRunning()).as(node.logText()).isTrue();
        } finally {
            for (Wire one : nonReaders) {
                one.close();
            }
        }
    }

    @Test
    void aBurstForManySubscribersDisconnectsNone() throws IOException {
        List<RespWire> subscribers = new ArrayList<>();
        try (RealCluster cluster = RealCluster.embedded(1, "n1");
                RespWire publisher = new RespWire(cluster.nodes().get(0).port(), Tool.TIMEOUT)) {
            for (int i = 0; i < 150; i++) {
                subscribers.add(new RespWire(cluster.nodes().get(0).port(), Tool.TIMEOUT));
                subscribers.get(i).call("SUBSCRIBE", "burst");
            }
            publisher.call(
                    "EVAL",
                    "for i = 1, 6000 do redis.call('PUBLISH', 'burst', i) end redis.call('PUBLISH', 'burst', 'last')",
                    "0");
            for (RespWire subscriber : subscribers) {
                subscriber.skipThrough("last");
            }
            assertThat(publisher.call("PUBLISH", "burst", "more")).isEqualTo(":150\r\n");
        } finally {
            for (RespWire subscriber : subscribers) {
                subscriber.close();
            }
        }
    }
}
