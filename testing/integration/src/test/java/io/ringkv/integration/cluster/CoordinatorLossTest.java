package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;

/**
 * The coordinator's disk is lost. The nodes keep serving, refuse an empty coordinator, and hold enough metadata to
 * rebuild it.
 */
@Tag("process")
@Tag("machine")
@Tag("full")
class CoordinatorLossTest {
    private static final int KEYS = 400;
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private RealCluster cluster;

    private void start(String... processes) throws IOException {
        cluster = RealCluster.embedded(3, processes);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private void loseTheCoordinator() throws IOException {
        cluster.coordinator().kill9();
        Tool.delete(cluster.dir().resolve("coordinator"));
    }

    @Test
    void anEmptyCoordinatorIsRefusedAndARebuiltOneTakesOverUnderWriteLoad() throws IOException {
        start("coordinator", "n1");
        Reply before = cluster.status();
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(500);
            loseTheCoordinator();
            cluster.coordinator().start();
            for (RealServer node : cluster.nodes()) {
                awaitLine(node, "reads and writes continue without this coordinator");
                assertThat(node.logText())
                        .contains("belongs to cluster " + before.field("cluster"), "--rebuild");
            }
            writers.awaitMore(300);
            assertThat(cluster.nodes()).allMatch(RealServer::isRunning);

            loseTheCoordinator();
            cluster.coordinator().start("--rebuild");
            cluster.awaitHealthy();
            Reply after = cluster.status();
            assertThat(after.field("cluster")).isEqualTo(before.field("cluster"));
            assertThat(after.longField("epoch", 0)).isGreaterThan(before.longField("epoch", 0));
            writers.awaitMore(300);

            // The rebuilt coordinator works like any other: it restarts, and it detects dead nodes.
            cluster.coordinator().kill9();
            cluster.coordinator().embedded(true).start();
            cluster.awaitHealthy();
            RealServer victim = cluster.nodes().get(0);
            victim.kill9();
            writers.awaitMore(300);
            victim.embedded(true).start();
            cluster.awaitHealthy();
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    @Test
    void aRebuildAfterAllNodesWereDownUsesTheirSavedViewsAndNamesMissingNodes() throws IOException {
        start("coordinator", "n1", "n2", "n3");
        Writers writers = new Writers(cluster.nodes(), 4, KEYS);
        writers.awaitMore(500);
        cluster.killAll();
        writers.close();
        cluster.all().forEach(server -> server.embedded(true));
        Tool.delete(cluster.dir().resolve("coordinator"));
        cluster.coordinator().start("--rebuild");
        RealServer late = cluster.nodes().get(2);
        cluster.others(late).forEach(RealServer::start);
        awaitLine(cluster.coordinator(), "rebuilding: waits for n3 (127.0.0.1:" + late.port());
        assertThat(cluster.status().items().toString()).contains("waits for n3");
        late.start();
        cluster.awaitHealthy();
        assertThat(writers.check()).isEqualTo(KEYS);
    }

    @Test
    void aRebuildDoesNotWaitForANodeThatIsDeclaredLost() throws IOException {
        start("coordinator", "n1", "n2", "n3");
        Writers writers = new Writers(cluster.nodes(), 4, KEYS);
        writers.awaitMore(500);
        cluster.killAll();
        writers.close();
        cluster.all().forEach(server -> server.embedded(true));
        Tool.delete(cluster.dir().resolve("coordinator"));
        RealServer gone = cluster.nodes().get(1);
        cluster.coordinator().start("--rebuild", "--rebuild-without=" + gone.name());
        cluster.others(gone).forEach(RealServer::start);
        Await.until("writes go on", TIMEOUT, () -> {
            try (Wire wire = cluster.nodes().get(0).wire()) {
                return wire.call("PUT after loss").isOk();
            }
        });
        // The node was not lost after all.
        gone.start();
        cluster.awaitHealthy();
        assertThat(writers.check()).isEqualTo(KEYS);
    }

    private static void awaitLine(RealServer server, String line) {
        Await.until(
                server.name() + " logs: " + line,
                TIMEOUT,
                () -> server.logText().contains(line));
    }
}
