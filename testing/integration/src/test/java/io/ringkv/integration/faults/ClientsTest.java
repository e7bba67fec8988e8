package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Misbehaving clients, which must not affect other clients. */
class ClientsTest extends FaultTestBase {
    private static final int CLIENT_PROCESSES = 2;
    private static final int CONNECTIONS_EACH = 5_000;
    private static final int READERS_EACH = 10;
    private static final int SMALL_READS = 80;
    private static final int PIPELINED = 2_000;
    private static final int STOPPED_SECONDS = 5;
    private static final String LARGE = "large";

    /** A node's heap, the same amount for direct buffers, the memory of its store, and the JVM itself. */
    private static final long MEGABYTES_MAX = 1_024;

    private void assertNoRestarts(List<Long> before) {
        assertThat(pids()).as("no server has restarted").isEqualTo(before);
    }

    private List<Long> pids() {
        return cluster.all().stream().map(server -> server.process().pid()).toList();
    }

    @Test
    void clientsSendRequestsAndNeverRead() throws Exception {
        run("clients that ask for values of 1 MB and never read", () -> {
            List<Long> before = pids();
            putLarge();
            while (hasTimeLeft()) {
                try (SlowReaders nonReaders =
                        new SlowReaders(cluster.nodes(), READERS_EACH, LARGE)) {
                    hold(4);
                }
            }
            assertNoRestarts(before);
            assertMemoryIsBounded();
        });
    }

    @Test
    void clientsReadMoreSlowlyThanTheySend() throws Exception {
        run("clients that ask for values of 1 MB and read slowly", () -> {
            List<Long> before = pids();
            putLarge();
            long read = 0;
            while (hasTimeLeft()) {
                try (SlowReaders slow = new SlowReaders(cluster.nodes(), READERS_EACH, LARGE)) {
                    for (int i = 0; i < SMALL_READS; i++) {
                        slow.readALittleOfEach();
                        hold(0.05);
                    }
                    read += slow.bytesRead();
                }
            }
            assertThat(read).as("bytes that slow clients read").isPositive();
            assertNoRestarts(before);
            assertMemoryIsBounded();
        });
    }

    private void putLarge() throws IOException {
        try (Wire wire = node(0).wire()) {
            String large = "x".repeat(1 << 20);
            assertThat(wire.call("PUT --length=" + large.length() + " " + LARGE + "\n" + large)
                            .isOk())
                    .isTrue();
        }
    }

    /** The clients requested 2 GB from each node at once. */
    private void assertMemoryIsBounded() throws IOException {
        for (RealServer node : cluster.nodes()) {
            long peak = PeakMemory.megabytesOf(node);
            System.out.println(node.name() + " had at most " + peak + " MB");
            assertThat(peak).as("megabytes of %s", node.name()).isLessThan(MEGABYTES_MAX);
        }
    }

    @Test
    void tenThousandConnectionsToOneNode() throws Exception {
        run("10,000 connections to a node, each sending a request in turn", () -> {
            List<Long> before = pids();
            List<ClientProcess> clients = new ArrayList<>();
            try {
                for (int i = 0; i < CLIENT_PROCESSES; i++) {
                    clients.add(new ClientProcess(
                            ManyConnections.class,
                            node(0).host(),
                            Integer.toString(node(0).port()),
                            Integer.toString(CONNECTIONS_EACH)));
                }
                for (ClientProcess client : clients) {
                    client.awaitAtLeast(ManyConnections.CONNECTED, CONNECTIONS_EACH);
                }
                holdUntilDeadline();
                for (ClientProcess client : clients) {
                    long answered = client.last(ManyConnections.ANSWERED);
                    client.awaitAtLeast(ManyConnections.ANSWERED, answered + CONNECTIONS_EACH);
                }
                for (ClientProcess client : clients) {
                    client.awaitEnd();
                }
            } finally {
                for (ClientProcess client : clients) {
                    client.close();
                }
            }
            assertNoRestarts(before);
        });
    }

    @Test
    void aClientStopsInTheMiddleOfItsPipeline() throws Exception {
        run("SIGSTOP of a client in the middle of its pipeline", () -> {
            List<Long> before = pids();
            try (ClientProcess client = new ClientProcess(
                    Pipeline.class, node(0).host(), Integer.toString(node(0).port()))) {
                do {
                    long acknowledged = client.last(Pipeline.ACKNOWLEDGED);
                    client.awaitAtLeast(Pipeline.ACKNOWLEDGED, acknowledged + PIPELINED);
                    client.pause();
                    long stoppedAt = client.last(Pipeline.ACKNOWLEDGED);
                    hold(STOPPED_SECONDS);
                    assertThat(client.last(Pipeline.ACKNOWLEDGED)).isEqualTo(stoppedAt);
                    client.resume();
                } while (hasTimeLeft());
                client.awaitAtLeast(
                        Pipeline.ACKNOWLEDGED, client.last(Pipeline.ACKNOWLEDGED) + PIPELINED);
                client.awaitEnd();
                assertThat(client.last(Pipeline.READ)).isEqualTo(Pipeline.KEYS);
            }
            assertNoRestarts(before);
        });
    }

    @Test
    void malformedBytesReachEveryPort() throws Exception {
        run("malformed bytes on every port", () -> {
            List<Long> before = pids();
            Garbage garbage = new Garbage(7);
            while (hasTimeLeft()) {
                for (RealServer server : cluster.all()) {
                    garbage.send(server.host(), server.port());
                }
                sendToLogPort(garbage);
            }
            assertNoRestarts(before);
            System.out.println("malformed: " + garbage.sent() + " connections");
        });
    }

    /** The port of the metadata log listens only on its machine's loopback interface. */
    private void sendToLogPort(Garbage garbage) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        "ip",
                        "netns",
                        "exec",
                        Network.namespace("coordinator"),
                        "nc",
                        "-q",
                        "0",
                        "-w",
                        "1",
                        "127.0.0.1",
                        Integer.toString(cluster.logPort()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (var in = process.getOutputStream()) {
            in.write(garbage.next());
        } catch (IOException e) {
            // The server closed the connection before it had read all bytes.
        }
        process.waitFor();
    }
}
