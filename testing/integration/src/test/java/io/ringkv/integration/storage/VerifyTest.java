package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Writers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

/** {@code kv verify} compares all slots of a real cluster on disk, while clients write, and with a node down. */
@Tag("process")
@Tag("machine")
@Tag("full")
class VerifyTest {
    private static final int KEYS = 500;

    private static Tool.Result kv(RealCluster cluster, String... words) {
        return Tool.kv(cluster.dir(), cluster.coordinator().address(), "", words);
    }

    @Test
    void threeNodesAreVerifiedUnderWriteLoadAndNotWhenOneIsDown() throws Exception {
        try (RealCluster cluster = RealCluster.embedded(3, "n3");
                Writers writers = new Writers(List.copyOf(cluster.nodes()), 2, KEYS)) {
            writers.awaitMore(2 * KEYS);
            Tool.Result underLoad = kv(cluster, "verify");
            assertThat(underLoad.exitCode()).as(underLoad.toString()).isZero();
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);

            Tool.Result verified = kv(cluster, "verify");
            assertThat(verified.exitCode()).as(verified.toString()).isZero();
            assertThat(verified.out())
                    .contains("slots=16399  match=32798  repaired=0  not-comparable=0")
                    .contains("all of them match");
            Tool.Result status = kv(cluster, "repair", "status", "--output=raw");
            assertThat(status.out().lines()).hasSize(3).allMatch(line -> line.contains("\tidle\t"));

            cluster.nodes().get(2).kill9();
            Await.until(
                    "the status reports the killed node",
                    Duration.ofSeconds(30),
                    () -> kv(cluster, "status").exitCode() == 1);
            Tool.Result missing = kv(cluster, "verify", "--timeout=30s");
            assertThat(missing.exitCode()).as(missing.toString()).isEqualTo(9);
            assertThat(missing.out()).contains("not reached: n3").contains("fewer replicas");
        }
    }
}
