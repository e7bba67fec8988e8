package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tests which port a node opens for Redis Cluster clients, and its replies there. */
@Tag("process")
@Tag("full")
class ClusterPortTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final int CLUSTER_PORT_OFFSET = 10_000;

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(1);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static String ping(int port) throws IOException {
        try (RespWire wire = new RespWire(port)) {
            // An inline command, as on a Redis port.
            return wire.send("PING\r\n").readReply();
        }
    }

    private static ServerSocket occupy(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void theDefaultIsTheMainPortPlusTenThousand() throws IOException {
        // The other tests add nodes to the shared cluster, and those take slots.
        try (RealCluster own = RealCluster.embedded(1);
                RespWire wire = new RespWire(own.nodes().get(0).port() + CLUSTER_PORT_OFFSET)) {
            int port = own.nodes().get(0).port() + CLUSTER_PORT_OFFSET;
            assertThat(ping(port)).isEqualTo("+PONG\r\n");
            assertThat(wire.call("SET", "a", "1")).isEqualTo("+OK\r\n");
            assertThat(wire.call("MGET", "a", "b"))
                    .isEqualTo("-CROSSSLOT Keys in request don't hash to the same slot\r\n");
            assertThat(wire.call("CLUSTER", "SLOTS"))
                    .startsWith("*1\r\n*3\r\n:0\r\n:16383\r\n*4\r\n$9\r\n127.0.0.1\r\n:" + port
                            + "\r\n$40\r\n");
            assertThat(wire.call("CLUSTER", "INFO")).contains("cluster_state:ok\r\n");
        }
    }

    @Test
    void aNodeExitsIfItsRedisPortIsTakenUnlessThePortIsOptional() throws IOException {
        try (ServerSocket other = occupy(Tool.freePort())) {
            String option = "--redis-port=" + other.getLocalPort();
            RealServer node = cluster.node("n9", Tool.freePort(), option);
            node.start();
            node.awaitExit(TIMEOUT);
            assertThat(node.process().exitValue()).isEqualTo(1);
            assertThat(node.logText()).contains("stop it, or choose another --redis-port");

            RealServer alone = new RealServer(
                    "n10",
                    Tool.freePort(),
                    cluster.dir(),
                    List.of(
                            Tool.KV,
                            "node",
                            "--port=0",
                            "--data-dir=n10",
                            "--coordinator=127.0.0.1:" + Tool.freePort(),
                            option));
            alone.start("--redis-port-if-free");
            try {
                Await.until("it is ready", TIMEOUT, () -> alone.logText().contains("ready node"));
                assertThat(alone.logText()).contains("is taken").doesNotContain("; Redis port");
            } finally {
                alone.kill9();
            }
        }
    }

    @Test
    void aNodeWhoseDefaultIsTakenTakesAFreePortAndNamesIt() throws IOException {
        int port = Tool.freePort();
        try (ServerSocket other = occupy(port + CLUSTER_PORT_OFFSET)) {
            RealServer node = cluster.node("n7", port);
            node.start();
            Pattern named = Pattern.compile("WARN .* on port ([0-9]+), because port "
                    + other.getLocalPort() + " is taken; --cluster-port");
            Await.until(
                    "the node logs its cluster port",
                    TIMEOUT,
                    () -> named.matcher(node.logText()).find());
            Matcher found = named.matcher(node.logText());
            assertThat(found.find()).isTrue();
            int free = Integer.parseInt(found.group(1));
            Await.until(
                    "the node responds on that port",
                    TIMEOUT,
                    () -> ping(free).equals("+PONG\r\n"));
            node.kill9();
        }
    }

    @Test
    void aNodeWhoseChosenPortIsTakenDoesNotStart() throws IOException {
        int chosen = Tool.freePort();
        try (ServerSocket other = occupy(chosen)) {
            RealServer node = cluster.node("n8", Tool.freePort(), "--cluster-port=" + chosen);
            node.start();
            node.awaitExit(TIMEOUT);
            assertThat(node.process().exitValue()).isEqualTo(1);
            assertThat(node.logText())
                    .contains(
                            "kv node: cannot start: cannot listen on 127.0.0.1:"
                                    + other.getLocalPort()
                                    + ": another process listens there; stop it, or choose another --cluster-port");
        }
    }

    @Test
    void aServerWithBothRolesHasAClusterPort() throws IOException {
        int port = Tool.freePort();
        RealServer server = new RealServer(
                "s1",
                port,
                cluster.dir(),
                List.of(
                        Tool.KV,
                        "server",
                        "--port=" + port,
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort(),
                        "--data-dir=" + cluster.dir().resolve("s1")));
        server.start();
        Await.until("it serves every slot", TIMEOUT, () -> {
            try (RespWire wire = new RespWire(port + CLUSTER_PORT_OFFSET)) {
                return wire.call("CLUSTER", "INFO").contains("cluster_state:ok")
                        && wire.call("SET", "a", "1").equals("+OK\r\n");
            }
        });
        assertThat(server.stop(TIMEOUT)).isZero();
    }
}
