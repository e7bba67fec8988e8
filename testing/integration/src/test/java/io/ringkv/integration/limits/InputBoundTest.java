package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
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

/** Three hundred clients send almost all of a large block and then stall, against processes with little memory. */
@Tag("process")
@Tag("full")
class InputBoundTest {
    private static final int STALLED = 300;
    private static final int VALUE_BYTES = 1 << 20;
    private static final byte[] ALMOST_ALL = new byte[1_040_000];
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private static void stall(RealServer server, List<Wire> stalled) throws IOException {
        for (int i = 0; i < STALLED; i++) {
            Wire wire = server.wire();
            stalled.add(wire);
            try {
                wire.send("PUT --length=" + VALUE_BYTES + " h" + i + "\n").send(ALMOST_ALL);
            } catch (IOException refused) {
                // The server may close this connection, while the earlier ones have not yet stalled
                // long enough to be closed.
            }
        }
    }

    /** Retries, because the put is refused until a connection has stalled long enough to be closed. */
    private static void putUntilServed(RealServer node) {
        Request put = Request.builder(Verb.PUT)
                .key("large".getBytes(StandardCharsets.US_ASCII))
                .value("v".repeat(VALUE_BYTES).getBytes(StandardCharsets.US_ASCII))
                .build();
        Await.until("a large value is stored", TIMEOUT, () -> {
            try (Wire client = node.wire(TIMEOUT)) {
                return client.call(put).isOk();
            } catch (IOException refused) {
                return false;
            }
        });
    }

    @Test
    void theProcessesSurviveAndServeOtherClients() throws IOException {
        Map<String, String> smallHeap = Map.of("KV_JAVA_OPTS", "-Xmx128m -XX:TieredStopAtLevel=1");
        List<Wire> stalled = new ArrayList<>();
        try (RealCluster cluster = RealCluster.embedded(
                1, new RealCluster.Options(smallHeap, List.of(), List.of()), "coordinator", "n1")) {
            RealServer node = cluster.nodes().get(0);
            RealServer coordinator = cluster.coordinator();
            stall(node, stalled);
            putUntilServed(node);
            assertThat(node.logText()).contains("its incomplete request has not grown");
            stall(coordinator, stalled);
            try (Wire client = coordinator.wire(TIMEOUT)) {
                assertThat(client.call("STATUS").isOk()).isTrue();
            }
            assertThat(node.isRunning()).as(node.logText()).isTrue();
            assertThat(coordinator.isRunning()).as(coordinator.logText()).isTrue();
        } finally {
            for (Wire one : stalled) {
                one.close();
            }
        }
    }

    /**
     * With as many clients as its file limit allows, the node keeps serving them, and other servers can still connect.
     */
    @Test
    void idleClientConnectionsDoNotLockOutOtherServers() throws IOException {
        List<Wire> idle = new ArrayList<>();
        try (RealCluster cluster = RealCluster.embedded(1)) {
            int port = Tool.freePort();
            int redisPort = Tool.freePort();
            String start = "ulimit -n 1400; exec '" + Tool.KV + "' node --id=n2 --port=" + port
                    + " --redis-port=" + redisPort + " --data-dir=small --coordinator=127.0.0.1:"
                    + cluster.coordinator().port();
            RealServer small = cluster.observe(
                    new RealServer("n2", port, cluster.dir(), List.of("sh", "-c", start)));
            small.start();
            try {
                Await.until("it answers", TIMEOUT, () -> responds(small));
                for (int i = 0; i < 750; i++) {
                    idle.add(small.wire(TIMEOUT));
                }
                assertThat(idle.get(749).call("INFO").errorCode()).isEqualTo("OVERLOADED");
                try (Wire server = small.wire(TIMEOUT)) {
                    assertThat(server.helloAs("node").isOk()).isTrue();
                }
                try (RespWire refused = new RespWire(redisPort);
                        RespWire ended = new RespWire(port)) {
                    assertThat(refused.readToEnd())
                            .isEqualTo("-ERR max number of clients reached\r\n");
                    assertThat(ended.call("PING"))
                            .isEqualTo("-ERR max number of clients reached\r\n");
                    assertThat(ended.readToEnd()).isEmpty();
                }
                assertThat(idle.get(0).call("STATS").isOk()).isTrue();
                assertThat(small.isRunning()).as(small.logText()).isTrue();
            } finally {
                small.kill9();
            }
        } finally {
            for (Wire one : idle) {
                one.close();
            }
        }
    }

    private static boolean responds(RealServer server) {
        try (Wire wire = server.wire()) {
            return !wire.call("INFO").isError();
        } catch (IOException notYet) {
            return false;
        }
    }
}
