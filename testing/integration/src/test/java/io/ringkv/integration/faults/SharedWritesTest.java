package io.ringkv.integration.faults;

import io.ringkv.integration.harness.HotCounterLoad;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.SimulatedMachines;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The primary fails while the replies to writes of many clients wait for one commit. */
class SharedWritesTest extends FaultTestBase {
    private static final double LONGER_THAN_NODE_TIMEOUT_SECONDS = 6;

    private final SimulatedMachines power = new SimulatedMachines();

    @Test
    void each_increment_is_applied_once_through_a_partition_a_kill_and_a_power_cut()
            throws Exception {
        Network isolated = new Network(Map.of());

        start(
                isolated,
                new IsolatedMachines(isolated, power),
                Network.options("--durability=fsync"));
        cluster.place(true);
        try (HotCounterLoad clients = new HotCounterLoad(List.copyOf(cluster.nodes()))) {
            run("pipelines on one counter", () -> {
                load.slowDown();
                clients.awaitMore();
                RealServer isolatedPrimary = cluster.primaryOf("any");
                network.cut(
                        isolatedPrimary,
                        cluster.all().stream()
                                .filter(one -> !one.equals(isolatedPrimary))
                                .toList());
                hold(LONGER_THAN_NODE_TIMEOUT_SECONDS);
                network.heal();
                cluster.awaitHealthy();

                clients.awaitMore();
                RealServer killed = cluster.primaryOf("any");
                killed.kill9();
                clients.awaitMore();
                killed.start();
                cluster.awaitHealthy();

                clients.awaitMore();
                power.cut(cluster.nodes());
                power.restore(cluster.nodes());
                cluster.awaitHealthy();
                clients.awaitMore();
                clients.audit(node(0));
            });
        }
    }
}
