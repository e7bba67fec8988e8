package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Tests that speak to one node of a cluster over real sockets. All such classes of a JVM share the cluster: each finds it
 * healthy and without keys, and may kill its nodes, but must leave its members and users as they were.
 */
@Tag("shared")
abstract class AtOneNode {
    /** So much higher than its usual port is a node's port for Redis clients in cluster mode. */
    protected static final int SECOND_PORT = 10_000;

    protected static RealCluster cluster;
    protected static RealServer node;

    @BeforeAll
    static void prepareCluster() throws IOException {
        if (cluster == null) {
            cluster = RealCluster.start(3);
            node = cluster.nodes().get(0);
            Runtime.getRuntime().addShutdownHook(new Thread(AtOneNode::closeCluster));
        }
        cluster.startAll();
        cluster.awaitHealthy();
        Await.until("all keys are deleted", Tool.PATIENCE, () -> {
            try (RespWire wire = new RespWire(node.port(), Tool.PATIENCE)) {
                return wire.ask("FLUSHALL").equals("+OK\r\n");
            }
        });
    }

    private static void closeCluster() {
        try {
            cluster.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The usual ports of all nodes. */
    protected static List<Integer> ports() {
        return cluster.nodes().stream().map(RealServer::port).toList();
    }

    protected static String text(Reply reply) {
        assertThat(reply.status()).as("%s", reply).isEqualTo(Status.VALUE);
        return new String(reply.block(), StandardCharsets.UTF_8);
    }

    /** Another connection is served as if nothing were. */
    protected static void assertOthersAreServed() throws IOException {
        try (Wire wire = node.wire()) {
            assertThat(wire.ask("PUT others served").isOk()).isTrue();
            assertThat(text(wire.ask("GET others"))).isEqualTo("served");
        }
    }

    /** False when the connection is gone. */
    protected static boolean sent(Wire wire, byte[] bytes) {
        try {
            wire.send(bytes);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
