package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Three coordinators are killed, singly or all together, and partitioned, while clients read and write. */
class CoordinatorsTest extends FaultTestBase {
    private static final double EVERY_SECONDS = 5;
    private static final double CUT_SECONDS = 8;
    private static final Duration LEADER_WITHIN = Duration.ofSeconds(60);
    private static final Duration STATE_CHANGE_WITHIN = Duration.ofSeconds(30);

    @BeforeEach
    void startCluster() throws IOException {
        startWithThreeCoordinators();
    }

    private RealServer leader() {
        Await.until("a leader", LEADER_WITHIN, () -> findLeader() != null);
        return findLeader();
    }

    private RealServer findLeader() {
        for (RealServer server : cluster.coordinators()) {
            if (server.isRunning() && server.name().equals(replyField(server, "INFO", "leader"))) {
                return server;
            }
        }
        return null;
    }

    private static String replyField(RealServer server, String line, String field) {
        try (Wire wire = server.wire(Duration.ofSeconds(1))) {
            return String.valueOf(wire.call(line).field(field));
        } catch (IOException unreachable) {
            return "";
        }
    }

    @Test
    void theLeaderIsKilledRepeatedly() throws Exception {
        run("three coordinators: kill -9 of the leader every 5 s", () -> {
            long longest = 0;
            while (hasTimeLeft()) {
                RealServer killed = leader();
                killed.kill9();
                long began = System.nanoTime();
                leader();
                longest = Math.max(longest, System.nanoTime() - began);
                hold(EVERY_SECONDS / 2);
                killed.start();
                hold(EVERY_SECONDS / 2);
            }
            System.out.printf("a new leader after %d ms at most%n", longest / 1_000_000);
        });
    }

    @Test
    void allAreKilledForAWhile() throws Exception {
        run("three coordinators: all killed for the whole time, then started", () -> {
            cluster.coordinators().forEach(RealServer::kill9);
            int before = load.succeeded();
            holdUntilDeadline();
            System.out.printf("%d operations without them%n", load.succeeded() - before);
            load.awaitMore(100);
            assertThat(replyField(node(0), "STATUS", "health")).isNotEqualTo("");
            assertThat(node(0).logText())
                    .contains("reads and writes continue, but joins and failovers must wait");
            cluster.coordinators().forEach(RealServer::start);
            leader();
        });
    }

    /** Until the coordinators are back, the new node is not admitted, and the dead node's slots have no primary. */
    @Test
    void aNodeJoinsAndAnotherDiesWhileAllCoordinatorsAreDown() throws Exception {
        run(
                "three coordinators: all killed for the whole time, while one node joins and one dies",
                () -> {
                    cluster.coordinators().forEach(RealServer::kill9);
                    hold(2);
                    RealServer victim = node(2);
                    victim.kill9();
                    ExtraNode newNode = ExtraNode.join(cluster);
                    load.awaitMore(100);
                    holdUntilDeadline();
                    assertThat(newNode.server().logText()).contains("no coordinator answers at");
                    try (Wire wire = newNode.server().wire()) {
                        assertThat(wire.call("PUT k v").text())
                                .contains("from a coordinator yet; nothing was applied");
                    }
                    cluster.coordinators().forEach(RealServer::start);
                    RealServer leader = leader();
                    awaitState(leader, victim, "DOWN");
                    awaitState(leader, newNode.server(), "UP");
                    load.awaitMore(100);
                    victim.start();
                    newNode.awaitAllSlots();
                    newNode.drainAndRemove();
                });
    }

    private static void awaitState(RealServer coordinator, RealServer node, String state) {
        Await.until(node.name() + " is " + state, STATE_CHANGE_WITHIN, () -> {
            try (Wire wire = coordinator.wire()) {
                return wire.call("LIST_NODES").items().stream()
                        .anyMatch(item -> item.word(1).equals(node.name())
                                && state.equals(item.field("state")));
            }
        });
    }

    @Test
    void eachCoordinatorIsPartitionedInTurn() throws Exception {
        run("three coordinators: one cut off from all others, the leader among them", () -> {
            for (int i = 0; hasTimeLeft(); i++) {
                RealServer cut = i % 2 == 0 ? leader() : cluster.coordinators().get(i % 3);
                List<RealServer> others =
                        cluster.all().stream().filter(server -> server != cut).toList();
                network.cut(cut, others);
                hold(CUT_SECONDS);
                assertThat(network.dropped()).as("packets dropped").isPositive();
                network.heal();
                hold(2);
            }
        });
    }
}
