package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.Writers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;

/** Many writes while nodes are replaced one by one, until none of the original nodes is left. */
@Tag("faults")
class TurnoverTest {
    private static final int WRITERS = 4;
    private static final int KEYS = 50_000;
    private static final int WRITES = 200_000;
    private static final int REPLICAS = 3;

    @Test
    void acknowledgedWritesSurviveTheReplacementOfEveryNodeAndAKillOfAllProcesses()
            throws Exception {
        try (RealCluster cluster =
                        RealCluster.start(REPLICAS, Network.options(), new Network(Map.of()));
                Writers writers = new Writers(cluster.nodes(), WRITERS, KEYS)) {
            writers.keepFullPace();
            for (int i = 0; i < REPLICAS || writers.acknowledged() < WRITES; i++) {
                ExtraNode.join(cluster).awaitSlots();
                new ExtraNode(cluster, cluster.nodes().get(0)).drainAndRemove();
            }
            writers.close();
            System.out.printf("%,d writes acknowledged%n", writers.acknowledged());
            assertThat(writers.check()).isEqualTo(KEYS);

            cluster.killAll();
            cluster.startAll();
            cluster.awaitHealthy();
            assertThat(writers.check()).isEqualTo(KEYS);
            ReplicaComparison.verify(cluster);
        }
    }
}
