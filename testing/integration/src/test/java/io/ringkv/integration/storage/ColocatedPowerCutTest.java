package io.ringkv.integration.storage;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Bank;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.SimulatedMachines;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** All machines lose power during colocated transfers. One node commits them in one phase, and three in groups. */
@Tag("process")
@Tag("machine")
@Tag("full")
class ColocatedPowerCutTest {
    private static final int CUTS = 3;

    @ParameterizedTest
    @CsvSource({"1, 2", "3, 1"})
    void theTotalSurvives(int nodes, int shards) throws Exception {
        SimulatedMachines power = new SimulatedMachines("coordinator");
        RealCluster.Options options =
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=" + shards));
        try (RealCluster cluster = RealCluster.start(nodes, options, power);
                Bank bank = new Bank(List.copyOf(cluster.nodes()))) {
            cluster.setColocation("on");
            for (int i = 0; i < CUTS; i++) {
                Await.until(
                        "database 0 is colocated",
                        Tool.TIMEOUT,
                        () -> cluster.status().toString().contains("database 0 is colocated"));
                bank.awaitMore();
                power.cut(cluster.nodes());
                power.restore(cluster.nodes());
                cluster.awaitHealthy();
                Bank.checkTotal(cluster.nodes().get(0));
            }
            bank.awaitMore();
        }
    }
}
