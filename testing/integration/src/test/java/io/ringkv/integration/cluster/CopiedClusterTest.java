package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The directories of a running coordinator and node are copied, and the copies are started on other ports. */
@Tag("process")
@Tag("full")
class CopiedClusterTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static String nodeListing(RealCluster cluster, RealServer node) throws IOException {
        try (Wire wire = cluster.coordinator().wire()) {
            return wire.call("LIST_NODES").items().stream()
                    .filter(item -> item.word(1).equals(node.name()))
                    // Primaries may still be returning to their nodes.
                    .map(item -> item.toString().replaceAll(" primaries=[0-9]+", ""))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aCopiedNodeIsRefusedAndTheOriginalIsUnaffected() throws IOException {
        try (RealCluster cluster = RealCluster.embedded(3, "coordinator", "n1")) {
            RealServer node = cluster.nodes().get(0);
            String before = nodeListing(cluster, node);
            for (RealServer copied : List.of(cluster.coordinator(), node)) {
                // The copy would fail if the server replaced a file meanwhile.
                copied.pause();
                Tool.runOrFail(cluster.dir(), "cp", "-r", copied.name(), copied.name() + "-copy");
                copied.resume();
            }
            int port = Tool.freePort();
            RealServer coordinator =
                    server(cluster, cluster.coordinator(), port, "--log-port=" + Tool.freePort());
            RealServer copiedNode = server(
                    cluster,
                    node,
                    Tool.freePort(),
                    "--id=" + node.name(),
                    "--coordinator=127.0.0.1:" + port);
            try {
                coordinator.start();
                copiedNode.start();
                Await.until(
                        "both other nodes refuse the copied node",
                        TIMEOUT,
                        () -> cluster.others(node).stream()
                                .allMatch(other -> copiedNode
                                        .logText()
                                        .contains(other.name() + " refuses this node: "
                                                + node.name() + " runs at ")));
                try (Wire wire = node.wire()) {
                    assertThat(wire.call("PUT city Bern").isOk()).isTrue();
                }
                cluster.awaitHealthy();
                assertThat(nodeListing(cluster, node)).isEqualTo(before);
            } finally {
                RealServer.abort(List.of(coordinator, copiedNode));
            }
        }
    }

    private static RealServer server(
            RealCluster cluster, RealServer copied, int port, String... more) {
        String role = copied == cluster.coordinator() ? "coordinator" : "node";
        List<String> command = new ArrayList<>(List.of(
                Tool.KV,
                role,
                "--port=" + port,
                "--data-dir=" + cluster.dir().resolve(copied.name() + "-copy")));
        command.addAll(List.of(more));
        return new RealServer(copied.name() + "-copy", port, cluster.dir(), command).embedded(true);
    }
}
