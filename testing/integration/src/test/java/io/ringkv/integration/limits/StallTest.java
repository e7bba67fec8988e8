package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Clients that idle, do not read, or flood a server with requests do not stall other clients. */
@Tag("process")
@Tag("full")
class StallTest extends SharedClusterTestBase {
    @Test
    void twoHundredIdleConnectionsAffectNoOtherClient() throws IOException {
        List<Wire> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 200; i++) {
                idle.add(node.wire());
            }
            assertOthersAreServed();
            for (Wire wire : idle) {
                assertThat(wire.call("GET others").isError()).isFalse();
            }
        } finally {
            for (Wire wire : idle) {
                wire.close();
            }
        }
    }

    @Test
    void aClientThatNeverReadsStallsNoOtherClient() throws Exception {
        Request put = Request.builder(Verb.PUT)
                .key("large".getBytes(StandardCharsets.US_ASCII))
                .value("v".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII))
                .build();
        try (Wire wire = node.wire()) {
            assertThat(wire.call(put).isOk()).isTrue();
        }
        byte[] gets = "GET large\n".repeat(100).getBytes(StandardCharsets.US_ASCII);
        List<Wire> nonReaders = new ArrayList<>();
        List<Thread> senders = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Wire wire = node.wire();
            nonReaders.add(wire);
            Thread sender = new Thread(() -> {
                for (int k = 0; k < 1_000 && trySend(wire, gets); k++) {}
            });
            sender.setDaemon(true);
            sender.start();
            senders.add(sender);
        }
        try (Wire wire = node.wire(Duration.ofSeconds(40))) {
            for (int i = 0; i < 300; i++) {
                assertThat(wire.call("PUT --timeout=30s lively:" + i + " x").isOk())
                        .isTrue();
            }
        } catch (SocketTimeoutException e) {
            throw new AssertionError("a client that does not read stalls other clients", e);
        } finally {
            for (Wire wire : nonReaders) {
                wire.close();
            }
            for (Thread sender : senders) {
                sender.join(5_000);
            }
        }
        assertThat(node.isRunning()).as(node.logText()).isTrue();
        assertOthersAreServed();
    }

    @Test
    void manyConcurrentStatusRequestsStallNoOtherClient() throws IOException {

        List<Wire> flood = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                Wire wire = cluster.coordinator().wire();
                flood.add(wire);
                wire.send("STATUS\nLIST_NODES\nEXPLAIN k\n".repeat(50));
            }
            for (int i = 0; i < 20; i++) {
                assertOthersAreServed();
            }
            cluster.awaitHealthy();

        } finally {
            for (Wire wire : flood) {
                wire.close();
            }
        }
    }

    @Test
    void unreadStatusRepliesStallNoOtherClient() throws IOException {
        List<Wire> flood = new ArrayList<>();
        try {
            for (RealServer server : List.of(cluster.coordinator(), node)) {
                for (int i = 0; i < 8; i++) {
                    Wire wire = server.wire();
                    flood.add(wire);
                    wire.send("GET_VIEW\nSTATUS\n".repeat(10_000));
                }
            }
            for (int i = 0; i < 20; i++) {
                assertOthersAreServed();
                try (Wire wire = cluster.coordinator().wire()) {
                    assertThat(wire.call("STATUS").isOk()).isTrue();
                }
            }
            cluster.awaitHealthy();
        } finally {
            for (Wire wire : flood) {
                wire.close();
            }
        }
    }
}
