package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The base class of tests that talk to one node of a cluster over real sockets. All subclasses in a JVM share the
 * cluster: each finds it healthy and empty, and may kill its nodes, but must leave its members and users unchanged.
 */
@Tag("process")
@Tag("shared")
public abstract class SharedClusterTestBase {
    /** The offset from a node's main port to its port for Redis Cluster clients. */
    protected static final int CLUSTER_PORT_OFFSET = 10_000;

    /** Database 0 is colocated, as with {@code kv server}, unless the run asks for the other placement. */
    private static final boolean IS_COLOCATED = !Boolean.getBoolean("ringkv.shared.spread");

    protected static RealCluster cluster;
    protected static RealServer node;

    @BeforeAll
    static void prepareCluster(TestInfo info) throws IOException {
        if (cluster == null) {
            cluster = RealCluster.start(3);
            node = cluster.nodes().get(0);
            Runtime.getRuntime().addShutdownHook(new Thread(SharedClusterTestBase::closeCluster));
        }
        cluster.restore();
        Class<?> tests = info.getTestClass().orElseThrow();
        cluster.place(IS_COLOCATED && !tests.isAnnotationPresent(Spread.class));
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            assertThat(wire.call("FLUSHALL")).isEqualTo("+OK\r\n");
        }
    }

    @BeforeEach
    void repairFaultsOfEarlierTests() {
        cluster.restore();
    }

    @AfterEach
    void assertNoOtherFaults() {
        cluster.assertNoOtherFaults();
    }

    private static void closeCluster() {
        try {
            cluster.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the main ports of all nodes. */
    protected static List<Integer> ports() {
        return cluster.nodes().stream().map(RealServer::port).toList();
    }

    protected static String text(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isEqualTo(Status.VALUE);
        return new String(reply.block(), StandardCharsets.UTF_8);
    }

    /** Asserts that a new connection is served normally. */
    protected static void assertOthersAreServed() throws IOException {
        try (Wire wire = node.wire()) {
            assertThat(wire.call("PUT others served").isOk()).isTrue();
            assertThat(text(wire.call("GET others"))).isEqualTo("served");
        }
    }

    /** Sends the bytes. Returns false if the connection is closed. */
    protected static boolean trySend(Wire wire, byte[] bytes) {
        try {
            wire.send(bytes);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
