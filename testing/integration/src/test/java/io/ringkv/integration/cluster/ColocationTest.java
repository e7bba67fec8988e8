package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/** Database 0 colocates by default under transfers, which fail the test on any error. */
@Tag("process")
@Tag("full")
class ColocationTest {
    private static final String TRANSFER =
            "redis.call('DECR', KEYS[1]) return redis.call('INCR', KEYS[2])";
    private static final int PIPELINE = 20;

    private int transfers;

    private static String kv(RealCluster cluster, String... words) {
        return Tool.kv(cluster.dir(), cluster.coordinator().address(), "", words)
                .out();
    }

    @Test
    void transfersColocateANewClusterAndTheDoctorAdvisesOnceThatIsOff() throws Exception {
        try (RealCluster cluster = RealCluster.embedded(3);
                RespWire wire = new RespWire(cluster.nodes().get(0).port(), Tool.TIMEOUT)) {
            transferUntil(cluster, wire, "database 0 is colocated");
            assertThat(kv(cluster, "status"))
                    .contains("cross-slot transactions or pipelines dominated");
            assertThat(kv(cluster, "rebalance", "status"))
                    .contains("colocate=auto", "colocated=yes");

            assertThat(kv(cluster, "rebalance", "start", "--colocate=off"))
                    .contains("spreading over the ring");
            transferUntil(cluster, wire, "stays spread");
            assertThat(kv(cluster, "doctor"))
                    .contains("because colocation is off", "account:*", "--colocate=on");
            assertThat(kv(cluster, "rebalance", "status")).contains("colocated=no");
        }
    }

    private void transferUntil(RealCluster cluster, RespWire wire, String note) {
        Await.until(note, Tool.TIMEOUT, () -> {
            transferSome(wire);
            return cluster.status().toString().contains(note);
        });
    }

    private void transferSome(RespWire wire) throws IOException {
        for (int i = 0; i < PIPELINE; i++) {
            wire.send(RespWire.command(
                    List.of("EVAL", TRANSFER, "2", "account:" + (transfers + i), "receipts")));
        }
        for (int i = 0; i < PIPELINE; i++) {
            transfers++;
            assertThat(wire.readReply()).isEqualTo(":" + transfers + "\r\n");
        }
    }
}
