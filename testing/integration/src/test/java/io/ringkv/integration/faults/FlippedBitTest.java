package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.Value;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.StoreFiles;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * Mirrors Jepsen's test of NATS 2.12.1, with the same numbers: while clients write, one bit flips on the disk of one of
 * five nodes. NATS lost 679,153 of 1,367,069 acknowledged messages.
 */
@Tag("faults")
class FlippedBitTest {
    private static final int NODES = 5;
    private static final int WRITES = FaultTestBase.scaled(1_367_069);
    private static final int IN_FLIGHT_MAX = 1_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void oneFlippedBitOnOneOfFiveNodesLosesNothing() throws Exception {
        try (RealCluster cluster =
                        RealCluster.start(NODES, Network.options(), new Network(Map.of()));
                RingKvClient client = RingKvClient.connect(cluster.all().stream()
                        .map(server -> new HostAndPort(server.host(), server.port()))
                        .toList())) {
            IntFunction<CompletableFuture<Boolean>> write =
                    i -> client.put(key(i), text(i).getBytes(UTF_8)).thenApply(written -> true);
            RealServer damaged = cluster.nodes().get(0);
            StoreFiles files = new StoreFiles(cluster, damaged);
            assertThat(failures(0, WRITES / 2, write)).as("failed puts").isZero();
            damaged.expectFailure();
            StoreFiles.flipABitInAValue(files.largest(StoreFiles.TABLE), "text ");
            assertThat(failures(WRITES / 2, WRITES, write)).as("failed puts").isZero();

            // The scrub makes each node read all its rows. The damaged node exits, and quarantines
            // its store at the next start.
            Tool.run(cluster.dir(), "", Tool.KV, "repair", "start", "--wait", server(cluster));
            damaged.awaitExit(TIMEOUT);
            damaged.start();
            cluster.awaitHealthy();
            assertThat(files.quarantined()).as("the damage was found").hasSize(1);
            int lost = failures(
                    0,
                    WRITES,
                    i -> client.get(key(i))
                            .thenApply(read -> read.map(Value::text).equals(Optional.of(text(i)))));
            System.out.printf("%,d writes acknowledged, %,d lost%n", WRITES, lost);
            assertThat(lost).isZero();
        }
    }

    private static String server(RealCluster cluster) {
        RealServer coordinator = cluster.coordinator();
        return "--server=" + coordinator.host() + ":" + coordinator.port();
    }

    /** Returns how many of these requests failed or returned false. */
    private static int failures(int from, int to, IntFunction<CompletableFuture<Boolean>> request)
            throws InterruptedException {
        Semaphore permits = new Semaphore(IN_FLIGHT_MAX);
        AtomicInteger failed = new AtomicInteger();
        for (int i = from; i < to; i++) {
            permits.acquire();
            request.apply(i).whenComplete((good, failure) -> {
                if (failure != null || !good) {
                    failed.incrementAndGet();
                }
                permits.release();
            });
        }
        permits.acquire(IN_FLIGHT_MAX);
        return failed.get();
    }

    private static byte[] key(int number) {
        return ("message:" + number).getBytes(UTF_8);
    }

    private static String text(int number) {
        return "text " + number;
    }
}
