package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Mirrors CockroachDB's roachtest {@code failover/chaos}, with the same numbers: twenty times, one or two of nine nodes
 * fail, each in a random way, and come back. In the roachtest, each fault lasts 60 s.
 */
class ChaosTest extends FaultTestBase {
    private static final int NODES = 9;
    private static final int FAULTS = scaled(20);
    private static final int REPLICAS = 5;
    private static final int OPERATIONS_BETWEEN_FAULTS = 500;

    private final Random random = new Random(1);
    private final List<Consumer<RealServer>> faultTypes = List.of(
            RealServer::kill9,
            RealServer::pause,
            this::isolate,
            this::dropInbound,
            this::dropOutbound);

    private void isolate(RealServer node) {
        dropInbound(node);
        dropOutbound(node);
    }

    private void dropInbound(RealServer node) {
        allExcept(node).forEach(other -> network.cutOneWay(other, node));
    }

    private void dropOutbound(RealServer node) {
        allExcept(node).forEach(other -> network.cutOneWay(node, other));
    }

    private List<RealServer> allExcept(RealServer node) {
        return cluster.all().stream().filter(server -> server != node).toList();
    }

    @Test
    void oneOrTwoOfNineNodesFailAgainAndAgain() throws Exception {
        network = new Network(Map.of());
        cluster = RealCluster.start(NODES, Network.options(), network);
        useFiveReplicas();
        run(FAULTS + " times one or two of nine nodes killed, stopped or cut off", () -> {
            for (int i = 0; i < FAULTS; i++) {
                List<RealServer> victims = new ArrayList<>(cluster.nodes());
                Collections.shuffle(victims, random);
                victims = victims.subList(0, 1 + random.nextInt(2));
                for (RealServer victim : victims) {
                    faultTypes.get(random.nextInt(faultTypes.size())).accept(victim);
                }
                hold(SECONDS);
                network.heal();
                victims.stream().filter(RealServer::isRunning).forEach(RealServer::resume);
                cluster.startAll();
                cluster.awaitHealthy();
                load.awaitMore(OPERATIONS_BETWEEN_FAULTS);
            }
        });
    }

    /** With five replicas, two nodes may fail at once. */
    private void useFiveReplicas() throws IOException {
        try (Wire wire = cluster.coordinator().wire()) {
            assertThat(wire.call("SET_REPLICAS " + REPLICAS).isOk()).isTrue();
        }
        Await.until(
                "each slot has five replicas",
                Duration.ofSeconds(60),
                () -> cluster.assignments().allMatch(slots -> slots.voters().size() == REPLICAS));
        cluster.awaitHealthy();
    }
}
