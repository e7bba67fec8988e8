package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** Ordered pipelines with three replicas, spread and colocated. */
class StrictTest extends FaultTestBase {
    private static final double LONGER_THAN_NODE_TIMEOUT_SECONDS = 6;

    @Test
    void clients_see_one_redis_through_partitions_kills_and_moves() throws Exception {
        start(Map.of());
        cluster.setColocation("off");
        OneRedisLoad clients = new OneRedisLoad(List.copyOf(cluster.nodes()), false);
        try (clients) {
            run("ordered pipelines through partitions, kills and moves", () -> {
                load.slowDown();
                cluster.place(true);
                failOver(cluster.primaryOf("any"), clients);
                cluster.setColocation("off");
                Await.until(
                        "spreading",
                        Tool.TIMEOUT,
                        () -> cluster.status()
                                .toString()
                                .matches("(?s).*(is spread over|stays spread).*"));
                failOver(node(1), clients);
                clients.stop();
            });
        }
        assertThat(clients.anomalies()).isEmpty();
    }

    private void failOver(RealServer victim, OneRedisLoad clients) throws Exception {
        clients.awaitMore();
        network.cut(
                victim,
                cluster.all().stream().filter(one -> !one.equals(victim)).toList());
        hold(LONGER_THAN_NODE_TIMEOUT_SECONDS);
        network.heal();
        cluster.awaitHealthy();
        RealServer primary = cluster.primaryOf("any");
        primary.kill9();
        clients.awaitMore();
        primary.start();
        cluster.awaitHealthy();
    }
}
