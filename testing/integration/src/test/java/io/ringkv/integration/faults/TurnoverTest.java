package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Writers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Many writes while nodes are replaced one by one, until none of the original nodes is left. */
@Tag("faults")
class TurnoverTest {
    private static final int WRITERS = 4;
    private static final int KEYS = FaultTestBase.scaled(50_000) / WRITERS * WRITERS;
    private static final int WRITES = 2 * KEYS;
    private static final int REPLICAS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The nodes that the writers connect to. */
    private final List<RealServer> entryPoints = new CopyOnWriteArrayList<>();

    private Writers startWriters(RealCluster cluster) {
        entryPoints.addAll(cluster.nodes());
        return new Writers(entryPoints, WRITERS, KEYS);
    }

    /** Slots move under the full load until that many writes are acknowledged, and then faster under a light one. */
    private void replaceOldestNode(RealCluster cluster, Writers writers, int writes) {
        ExtraNode added = ExtraNode.join(cluster);
        added.awaitSlots();
        entryPoints.add(added.server());
        ExtraNode oldest = new ExtraNode(cluster, cluster.nodes().get(0));
        oldest.drain();
        writers.awaitMore(writes - writers.acknowledged(), TIMEOUT);
        oldest.awaitEmpty();
        entryPoints.remove(oldest.server());
        oldest.remove();
        cluster.awaitHealthy();
    }

    @Test
    void acknowledgedWritesSurviveTheReplacementOfEveryNodeAndAKillOfAllProcesses()
            throws Exception {
        try (RealCluster cluster =
                        RealCluster.start(REPLICAS, Network.options(), new Network(Map.of()));
                Writers writers = startWriters(cluster)) {
            for (int i = 1; i <= REPLICAS; i++) {
                replaceOldestNode(cluster, writers, i * WRITES / REPLICAS);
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
