package io.ringkv.integration.releases;

import static io.ringkv.integration.releases.ReleaseMachines.TIMEOUT;
import static io.ringkv.integration.releases.ReleaseMachines.awaitLog;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.Writers;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.legacy.OldFormats;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** The two ways from a release before the previous one, and what happens to an operator who takes neither. */
@Tag("process")
@Tag("full")
class OlderReleaseUpgradeTest {
    private static final Release OLD = Release.V0_4_0;
    private static final String ENABLED = "data format " + Formats.CURRENT + " enabled";

    private final ReleaseMachines machines = new ReleaseMachines(OLD);

    private RealCluster start() throws IOException {
        RealCluster cluster = RealCluster.start(3, RealCluster.Options.NONE, machines);
        awaitLog(cluster.coordinator(), "data format 4 enabled");
        return cluster;
    }

    private static Writers written(RealCluster cluster) {
        try (Writers writers = new Writers(cluster.nodes(), 4, 400)) {
            writers.awaitMore(500);
            return writers;
        }
    }

    @Test
    void a_rolling_upgrade_that_skips_a_release_is_refused_and_succeeds_by_way_of_that_release()
            throws IOException {
        try (RealCluster cluster = start()) {
            Writers writers = written(cluster);
            RealServer coordinator = cluster.coordinator();
            RealServer node = cluster.nodes().get(0);

            machines.restart(node, null);
            awaitLog(node, OldFormats.ADVICE);
            machines.restart(node, OLD);
            cluster.awaitHealthy();
            assertThat(node.logText()).doesNotContain("may have lost its newest writes");

            machines.restart(coordinator, null);
            awaitLog(cluster.nodes().get(1), OldFormats.ADVICE);
            awaitStatus(cluster, "still runs on node n1, node n2, node n3");
            assertThat(writers.check()).as("the old nodes still serve").isEqualTo(400);
            machines.restart(coordinator, OLD);
            cluster.awaitHealthy();

            machines.roll(cluster, cluster.all(), Release.V0_5_0);
            awaitLog(coordinator, "data format 5 enabled");
            machines.roll(cluster, cluster.all(), null);
            awaitLog(coordinator, ENABLED);
        }
    }

    @Test
    void a_full_stop_waits_for_an_old_node_survives_a_kill_and_does_without_a_node_that_is_gone()
            throws IOException {
        try (RealCluster cluster = start()) {
            Writers writers = written(cluster);
            RealServer forgotten = cluster.nodes().get(2);
            List<RealServer> others = cluster.all().subList(0, 3);
            RealServer.abort(others);
            for (RealServer server : others) {
                machines.install(server.name(), null);
                server.start();
            }
            awaitStatus(cluster, "still runs on node n3");
            awaitLog(cluster.nodes().get(0), "still runs on node n3");
            RealServer.abort(cluster.all());

            others.forEach(RealServer::start);
            awaitLog(cluster.coordinator(), ENABLED);
            RealServer.abort(others);
            others.forEach(RealServer::start);
            cluster.nodes().remove(forgotten);
            Await.until(
                    "two nodes serve",
                    TIMEOUT,
                    () -> "DEGRADED".equals(cluster.status().field("health"))
                            && cluster.status().toString().contains("DOWN"));
            assertThat(writers.check()).isEqualTo(400);

            cluster.nodes().add(forgotten);
            forgotten.start();
            forgotten.awaitExit(TIMEOUT);
            assertThat(forgotten.logText()).contains("which this server does not support");
            machines.install(forgotten.name(), null);
            forgotten.start();
            cluster.awaitHealthy();
            assertThat(writers.check()).isEqualTo(400);
        }
    }

    private static void awaitStatus(RealCluster cluster, String text) {
        Await.until(
                "the status says " + text,
                TIMEOUT,
                () -> cluster.status().toString().contains(text));
    }
}
