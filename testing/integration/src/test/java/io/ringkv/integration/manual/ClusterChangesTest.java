package io.ringkv.integration.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Follows the procedures of {@code docs/operating/cluster-changes.md} with the commands that the page names. */
@Tag("process")
@Tag("full")
class ClusterChangesTest {
    @Test
    void a_node_is_added_and_then_drained_and_removed() throws IOException {
        try (RealCluster cluster = RealCluster.embedded(3)) {
            kv(cluster, "put", "greeting", "hello");
            RealServer added = cluster.join();
            Await.until(
                    "the new node has its share",
                    Tool.TIMEOUT,
                    () -> kv(cluster, "nodes").contains("n4")
                            && slots(cluster, added) > 0
                            && cluster.isBalanced());
            assertThat(kv(cluster, "rebalance", "plan")).contains("n4");
            assertThat(kv(cluster, "top", "--count=2")).contains("n4");

            kv(cluster, "drain", "n4");
            assertThat(slots(cluster, added)).isZero();
            kv(cluster, "remove", "n4");
            cluster.stopAndForget(added);

            cluster.awaitHealthy();
            kv(cluster, "verify");
            assertThat(kv(cluster, "get", "greeting")).startsWith("hello");
        }
    }

    @Test
    void with_fewer_replicas_a_node_is_drained_taken_back_and_removed() throws IOException {
        try (RealCluster cluster = RealCluster.embedded(3)) {
            RealServer third = cluster.nodes().get(2);
            kv(cluster, "put", "greeting", "hello");
            kv(cluster, "set-replicas", "2");

            kv(cluster, "drain", "n3", "--plan");
            assertThat(slots(cluster, third)).isPositive();
            kv(cluster, "drain", "n3");
            assertThat(slots(cluster, third)).isZero();
            kv(cluster, "safe-to-stop", "n3");
            kv(cluster, "rebalance", "plan", "--throttle=50MB/s");
            kv(cluster, "rebalance", "plan", "--node=n1", "--weight=2");

            kv(cluster, "drain", "n3", "--cancel");
            Await.until("slots return to n3", Tool.TIMEOUT, () -> slots(cluster, third) > 0);
            kv(cluster, "rebalance", "status");
            kv(cluster, "remove", "n3");
            cluster.stopAndForget(third);

            cluster.awaitHealthy();
            assertThat(kv(cluster, "get", "greeting")).startsWith("hello");
        }
    }

    @Test
    void a_killed_coordinator_is_removed_and_added_again_with_an_empty_directory()
            throws IOException {
        try (RealCluster cluster = RealCluster.start(
                3, 1, RealCluster.Options.NONE, RealCluster.embeddedExcept("c1"))) {
            RealServer lost = cluster.coordinator();
            kv(cluster, "put", "greeting", "hello");
            lost.kill9();
            assertThat(kv(cluster, "get", "greeting")).startsWith("hello");

            Await.until("the others have a leader", Tool.TIMEOUT, () -> othersAgree(cluster));
            kv(cluster, "coordinators", "remove", "c1");
            assertThat(kv(cluster, "coordinators", "list"))
                    .contains("c2", "c3")
                    .doesNotContain("c1");

            Tool.delete(cluster.dir().resolve("c1"));
            lost.start();
            Await.until(
                    "c1 waits to be added",
                    Tool.TIMEOUT,
                    () -> lost.logText().contains("waits to be added to the coordinators"));
            kv(
                    cluster,
                    "coordinators",
                    "add",
                    "c1=" + lost.address() + "/" + cluster.logPortOf(lost));
            assertThat(kv(cluster, "coordinators", "list")).contains("c1", "c2", "c3");
            cluster.awaitHealthy();
        }
    }

    /** Whether c2 and c3 both name the same one of them as the leader. */
    private static boolean othersAgree(RealCluster cluster) throws IOException {
        List<String> leaders = new ArrayList<>();
        for (RealServer coordinator : cluster.coordinators().subList(1, 3)) {
            try (Wire wire = coordinator.wire()) {
                leaders.add(String.valueOf(wire.call("INFO").field("leader")));
            }
        }
        return leaders.equals(List.of("c2", "c2")) || leaders.equals(List.of("c3", "c3"));
    }

    private static long slots(RealCluster cluster, RealServer node) throws IOException {
        return cluster.rebalanceStatusOf(node).longField("slots", 0);
    }

    /** Runs a command that must succeed, through the last coordinator, and returns its output. */
    private static String kv(RealCluster cluster, String... words) {
        List<RealServer> coordinators = cluster.coordinators();
        List<String> line = new ArrayList<>(List.of(words));
        line.add("--server=" + coordinators.get(coordinators.size() - 1).address());
        Tool.Result result = Tool.kv(cluster.dir(), "", line);
        assertThat(result.exitCode()).as("%s: %s", line, result).isZero();
        return result.out();
    }
}
