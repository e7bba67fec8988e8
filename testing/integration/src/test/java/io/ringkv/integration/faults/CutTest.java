package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** Network partitions and packet loss. Clients can always reach every process, on either side of a partition. */
class CutTest extends FaultTestBase {
    private static final int CUT_SECONDS = 8;
    private static final double LESS_THAN_NODE_TIMEOUT_SECONDS = 1.5;

    private void assertDroppedAndHeal() {
        assertThat(network.dropped()).as("packets dropped").isPositive();
        network.heal();
        hold(2);
    }

    private List<RealServer> othersAndCoordinator(RealServer node) {
        return cluster.all().stream().filter(server -> server != node).toList();
    }

    @Test
    @Tag("faults-short")
    void oneNodeIsCutOffFromAllOthers() throws Exception {
        run("a node cut off from all others", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                network.cut(node(i), othersAndCoordinator(node(i)));
                hold(CUT_SECONDS);
                assertDroppedAndHeal();
            }
        });
    }

    @Test
    void oneNodeIsCutOffFromTheOtherNodesOnly() throws Exception {
        run("a node cut off from the other nodes, not from the coordinator", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                String key = cluster.keysOf(node(i), 1).get(0);
                network.cut(node(i), cluster.others(node(i)));
                assertOthersServeKey(node(i), key);
            }
        });
    }

    /** The other nodes can connect to this node, but it can connect only to the coordinator. */
    @Test
    void oneNodeCanOpenNoConnectionToTheOtherNodes() throws Exception {
        run("a node that can open no connection to the other nodes", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                String key = cluster.keysOf(node(i), 1).get(0);
                for (RealServer other : cluster.others(node(i))) {
                    network.refuseConnections(node(i), other);
                    network.breakConnections(node(i), other);
                }
                assertOthersServeKey(node(i), key);
            }
        });
    }

    private void assertOthersServeKey(RealServer partitioned, String key) throws IOException {
        hold(CUT_SECONDS);
        try (Wire other = cluster.others(partitioned).get(0).wire()) {
            assertThat(other.call("PUT " + key + " meanwhile").isOk()).isTrue();
        }
        assertThat(cluster.coordinator().logText())
                .contains(partitioned.name() + " has no connection to ")
                .doesNotContain(" is DOWN");
        assertDroppedAndHeal();
    }

    /**
     * For a while the node cannot reconnect to the coordinator, but the coordinator can reach it, and so can all other
     * nodes but one.
     */
    @Test
    void oneBadLinkMarksNoNodeDown() throws Exception {
        run(
                "two nodes partitioned from each other, the coordinator's connection to one of them broken",
                () -> {
                    for (int i = 0; hasTimeLeft(); i++) {
                        network.cut(node(i), List.of(node(i + 1)));
                        hold(1);
                        network.refuseConnections(node(i), cluster.coordinator());
                        // The tools that change the network take up to a second in all, which would
                        // add to the outage.
                        long brokenAt = System.nanoTime();
                        network.breakConnections(node(i), cluster.coordinator());
                        hold(LESS_THAN_NODE_TIMEOUT_SECONDS - (System.nanoTime() - brokenAt) / 1e9);
                        network.admitAllTo(cluster.coordinator().name());
                        assertDroppedAndHeal();
                        assertThat(cluster.coordinator().logText()).doesNotContain(" is DOWN");
                    }
                });
    }

    @Test
    void theCoordinatorIsCutOffFromAllNodes() throws Exception {
        run("the coordinator cut off from all nodes", () -> {
            while (hasTimeLeft()) {
                network.cut(cluster.coordinator(), cluster.nodes());
                hold(CUT_SECONDS);
                assertDroppedAndHeal();
            }
        });
    }

    @Test
    void aNodeIsPartitionedInOneDirection() throws Exception {
        run("one-way partition: a node's inbound or outbound packets dropped", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                for (RealServer other : othersAndCoordinator(node(i))) {
                    if (i % 2 == 0) {
                        network.cutOneWay(other, node(i));
                    } else {
                        network.cutOneWay(node(i), other);
                    }
                }
                hold(CUT_SECONDS);
                assertDroppedAndHeal();
            }
        });
    }

    @Test
    void theNewPrimariesArePartitionedDuringAFailover() throws Exception {
        run("a node killed, the new primaries partitioned from each other during failover", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                RealServer victim = node(i);
                victim.kill9();
                // Partition at about the time when the killed node is declared DOWN, and a little
                // before and after.
                hold(2.6 + i % 4 * 0.3);
                network.cut(node(i + 1), List.of(node(i + 2)));
                hold(3);
                assertDroppedAndHeal();
                victim.start();
                cluster.awaitHealthy();
            }
        });
    }

    @Test
    void packetsAreLost() throws Exception {
        run(
                "30 % of packets lost between all processes",
                () -> {
                    network.losePackets(30, cluster.all());
                    holdUntilDeadline();
                    assertDroppedAndHeal();
                });
    }
}
