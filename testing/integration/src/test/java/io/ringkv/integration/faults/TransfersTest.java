package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Bank;
import io.ringkv.integration.harness.RealServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Cross-slot transactions while nodes are partitioned, killed and drained. One of them is the transaction manager. */
class TransfersTest extends FaultTestBase {
    private static final double LONGER_THAN_NODE_TIMEOUT_SECONDS = 6;

    @Test
    void transfersAndBackupsKeepTheTotal(@TempDir Path dir) throws Exception {
        start(Map.of());
        cluster.setColocation("off");
        List<String> backups = new ArrayList<>();
        Bank bank = new Bank(List.copyOf(cluster.nodes()));
        try (bank) {
            run("bank transfers through partitions, kills and a drain", () -> {
                for (int i = 0; i < 3; i++) {
                    RealServer victim = node(i);
                    network.cut(
                            victim,
                            cluster.all().stream().filter(one -> one != victim).toList());
                    hold(LONGER_THAN_NODE_TIMEOUT_SECONDS);
                    assertThat(network.dropped()).as("packets dropped").isPositive();
                    network.heal();
                    cluster.awaitHealthy();
                    victim.kill9();
                    bank.awaitMore();
                    backups.add(Bank.backUp(dir, node(i + 1)));
                    victim.start();
                    cluster.awaitHealthy();
                }
                load.slowDown();
                ExtraNode extra = ExtraNode.join(cluster);
                extra.awaitAllSlots();
                bank.awaitMore();
                extra.drainAndRemove();
                bank.awaitMore();
                backups.add(Bank.backUp(dir, node(0)));
                // Replicas that are killed during a transfer would differ.
                bank.stop();
            });
        }

        // Comparing the replicas has stopped the nodes.
        cluster.startAll();
        cluster.awaitHealthy();
        bank.audit(dir, node(0), backups);
    }
}
