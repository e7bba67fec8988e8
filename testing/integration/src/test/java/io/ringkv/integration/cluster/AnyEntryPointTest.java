package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The address of any one member is enough for a node to join and for a client to connect. A member of another cluster
 * is refused.
 */
@Tag("process")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("full")
class AnyEntryPointTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private static RealCluster cluster;

    private final List<RealServer> started = new ArrayList<>();

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(3, "n1");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void restoreCluster() {
        cluster.startAll();
        cluster.awaitHealthy();
    }

    @AfterEach
    void killExtraServers() {
        started.stream().filter(RealServer::isRunning).forEach(RealServer::kill9);
    }

    private static String addressOf(RealServer server) {
        return server.host() + ":" + server.port();
    }

    /** Starts a node in the directory of the cluster {@code owner}, with this server as its only seed address. */
    private RealServer node(String id, int port, RealCluster owner, RealServer seed) {
        RealServer node = new RealServer(
                id,
                port,
                owner.dir(),
                List.of(
                        Tool.KV,
                        "node",
                        "--id=" + id,
                        "--port=" + port,
                        "--data-dir=" + owner.dir().resolve(id),
                        "--coordinator=" + addressOf(seed)));
        started.add(owner.observe(node));
        node.start();
        return node;
    }

    private void awaitUp(String id) {
        Await.until(id + " is UP", TIMEOUT, () -> {
            try (Wire wire = cluster.coordinator().wire()) {
                return wire.call("LIST_NODES").items().stream()
                        .anyMatch(item ->
                                item.word(1).equals(id) && "UP".equals(item.field("state")));
            }
        });
    }

    /** Runs last, because the node stays a member of the cluster. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aNodeJoinsThroughAnotherAndComesBackWithoutIt() {
        RealServer seed = cluster.nodes().get(0);
        RealServer joined = node("n4", Tool.freePort(), cluster, seed);
        awaitUp("n4");
        Tool.Result status = Tool.run(
                cluster.dir(), "", Tool.KV, "rebalance", "status", "--server=" + addressOf(joined));
        assertThat(status.exitCode()).as("%s", status).isZero();
        joined.kill9();
        seed.kill9();
        joined.start();
        Await.until(
                "it registers with a coordinator that its saved view names",
                TIMEOUT,
                () -> joined.logText().split("registered with a coordinator", -1).length == 3);
        awaitUp("n4");
    }

    @Test
    void aClientContinuesWhenAllItsSeedServersAreDown() {
        RealServer seedNode = cluster.nodes().get(0);
        HostAndPort address = new HostAndPort(seedNode.host(), seedNode.port());
        try (RingKvClient client = RingKvClient.connect(List.of(address))) {
            client.put("k".getBytes(UTF_8), "v".getBytes(UTF_8)).join();
            seedNode.kill9();
            Await.until(
                    "a write succeeds through another server",
                    TIMEOUT,
                    () -> client.put("k".getBytes(UTF_8), "w".getBytes(UTF_8))
                            .handle((written, failure) -> failure == null)
                            .join());
            assertThat(client.get("k".getBytes(UTF_8)).join().orElseThrow().text())
                    .isEqualTo("w");
        }
    }

    @Test
    void aMemberOfAnotherClusterIsRefusedByNodesAndCoordinators() throws IOException {
        try (RealCluster other = RealCluster.embedded(1)) {
            RealServer foreign = other.nodes().get(0);
            assertThat(foreign.stop(TIMEOUT)).isZero();
            for (RealServer seed : List.of(cluster.nodes().get(0), cluster.coordinator())) {
                RealServer refused = node("n1", foreign.port(), other, seed);
                refused.awaitExit(TIMEOUT);
                assertThat(refused.process().exitValue()).isEqualTo(1);
                assertThat(refused.logText()).contains("kv node: ", "belongs to cluster ");
            }
            try (Wire wire = cluster.coordinator().wire()) {
                assertThat(wire.call("LIST_NODES").longField("nodes", 0)).isEqualTo(3);
            }
        }
    }

    @Test
    void aCoordinatorOfAnotherClusterIsRefusedAsAPeer() throws IOException {
        try (RealCluster other = RealCluster.embedded(1)) {
            RealServer foreign = other.coordinator();
            assertThat(foreign.stop(TIMEOUT)).isZero();
            // A coordinator that is known to have run standalone refuses any peers.
            Path identity = other.dir().resolve("coordinator/coordinator.properties");
            Files.writeString(identity, Files.readString(identity).replace("standalone=yes\n", ""));
            RealServer refused = new RealServer(
                    "astray",
                    foreign.port(),
                    other.dir(),
                    List.of(
                            Tool.KV,
                            "coordinator",
                            "--id=c1",
                            "--peers=c1=" + addressOf(foreign) + "/" + other.logPort() + ",c2="
                                    + addressOf(cluster.coordinator()),
                            "--data-dir=" + other.dir().resolve("coordinator")));
            started.add(refused);
            refused.start();
            refused.awaitExit(TIMEOUT);
            assertThat(refused.process().exitValue()).isEqualTo(1);
            assertThat(refused.logText())
                    .contains("kv coordinator: ", addressOf(cluster.coordinator()), "another one");
        }
    }
}
