package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Writers;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A cluster grows from one coordinator to three under write load, and shrinks again. */
@Tag("process")
@Tag("machine")
@Tag("full")
class CoordinatorsTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private RealCluster cluster;
    private final List<RealServer> added = new ArrayList<>();

    @BeforeEach
    void start() throws IOException {
        cluster = RealCluster.embedded(3, "coordinator");
    }

    @AfterEach
    void stop() throws IOException {
        added.stream().filter(RealServer::isRunning).forEach(RealServer::kill9);
        cluster.close();
    }

    private RealServer startAndAdd(String id) {
        int port = Tool.freePort();
        int logPort = Tool.freePort();
        RealServer coordinator = new RealServer(
                id,
                port,
                cluster.dir(),
                List.of(
                        Tool.KV,
                        "coordinator",
                        "--id=" + id,
                        "--peers=c1=127.0.0.1:" + cluster.coordinator().port() + "/"
                                + cluster.logPort() + "," + id + "=127.0.0.1:" + port + "/"
                                + logPort,
                        "--data-dir=" + cluster.dir().resolve(id)));
        coordinator.start();
        added.add(coordinator);
        Await.until(
                id + " waits to be added",
                TIMEOUT,
                () -> coordinator.logText().contains("waits to be added to the coordinators"));
        coordinator.kill9();
        coordinator.start();
        Await.until(
                id + " waits again",
                TIMEOUT,
                () -> coordinator
                                .logText()
                                .split("waits to be added to the coordinators", -1)
                                .length
                        == 3);
        kv("add", id + "=127.0.0.1:" + port + "/" + logPort);
        return coordinator;
    }

    private Tool.Result coordinators(String... words) {
        List<String> command = new ArrayList<>(List.of("--timeout=20s", "coordinators"));
        command.addAll(List.of(words));
        return Tool.kv(
                cluster.dir(), cluster.coordinator().address(), "", command.toArray(String[]::new));
    }

    private String kv(String... words) {
        Tool.Result result = coordinators(words);
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.out();
    }

    private void remove(String id) {
        kv("remove", id);
        assertThat(kv("list")).doesNotContain(id);
    }

    private String throughANode(String... words) {
        return Tool.kv(cluster.dir(), cluster.nodes().get(0).address(), "", words)
                .toString();
    }

    @Test
    void theCoordinatorsGrowFromOneToThreeAndShrinkAgain() throws IOException {
        try (Writers writers = new Writers(cluster.nodes(), 4, 400)) {
            writers.awaitMore(200);
            RealServer second = startAndAdd("c2");
            RealServer third = startAndAdd("c3");
            assertThat(kv("list")).contains("c1", "c2", "c3", "leader");
            cluster.awaitHealthy();

            cluster.coordinator().kill9();
            Await.until(
                    "the other coordinators report that c1 is down",
                    TIMEOUT,
                    () -> RealCluster.status(third).items().toString().contains("coordinator c1"));
            writers.awaitMore(200);
            // A node redirects to the coordinators that were added later.
            assertThat(throughANode("status")).contains("coordinator c1", "is unreachable");
            assertThat(throughANode("drain", "n1", "--plan"))
                    .contains("2 nodes for 3 replicas", "start another node first");
            cluster.coordinator().start();
            cluster.awaitHealthy();

            remove("c3");
            third.awaitExit(TIMEOUT);
            assertThat(third.logText()).contains("have removed this one");
            remove("c2");
            second.awaitExit(TIMEOUT);
            assertThat(kv("list")).contains("c1").doesNotContain("c2");
            cluster.awaitHealthy();
            writers.close();
            assertThat(writers.check()).isEqualTo(400);
        }
    }
}
