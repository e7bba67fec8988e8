package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.Value;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Random;

/**
 * Mirrors Valkey's {@code tests/unit/cluster/failover-loop.tcl}, with the same numbers: in each round, a random one of
 * ten nodes is killed halfway through writing the keys, and then all keys are read back. Valkey's test allows the
 * cluster to be down meanwhile, and waits; here no put may fail.
 */
@Tag("faults")
class FailoverLoopTest {
    private static final int NODES = 10;
    private static final int ROUNDS = FaultTestBase.scaled(19);
    private static final int KEYS = 200;

    private long slowestNanos;

    @Test
    void noKeyIsLostWhileRandomNodesAreKilledRepeatedly() throws Exception {
        Random random = new Random(1);
        try (RealCluster cluster =
                        RealCluster.start(NODES, Network.options(), new Network(Map.of()));
                RingKvClient client = RingKvClient.connect(cluster.all().stream()
                        .map(server -> new HostAndPort(server.host(), server.port()))
                        .toList())) {
            for (int round = 0; round < ROUNDS; round++) {
                RealServer killed = cluster.nodes().get(random.nextInt(NODES));
                put(client, round, 0, KEYS / 2);
                killed.kill9();
                put(client, round, KEYS / 2, KEYS);
                killed.start();
                cluster.awaitHealthy();
                for (int i = 0; i < KEYS; i++) {
                    assertThat(client.get(key(i)).get().map(Value::text))
                            .as(
                                    "key %d in round %d, after the death of %s",
                                    i, round, killed.name())
                            .contains("round " + round);
                }
            }
        }
        System.out.printf(
                "%d rounds of %d keys, none lost; the slowest put took %.1f s%n",
                ROUNDS, KEYS, slowestNanos / 1e9);
    }

    private void put(RingKvClient client, int round, int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            long began = System.nanoTime();
            client.put(key(i), ("round " + round).getBytes(UTF_8)).get();
            slowestNanos = Math.max(slowestNanos, System.nanoTime() - began);
        }
    }

    private static byte[] key(int number) {
        return ("key_" + number).getBytes(UTF_8);
    }
}
