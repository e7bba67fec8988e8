package io.ringkv.cli.quickstart;

import io.ringkv.client.KvException;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A client of the cluster that was started on this machine. */
final class LocalCluster implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final Duration STATUS_TIMEOUT = Duration.ofSeconds(2);
    private static final long PAUSE_NANOS = 200_000_000L;

    private final RingKvClient client;

    private LocalCluster(RingKvClient client) {
        this.client = client;
    }

    static LocalCluster of(List<ServerProcess> servers) {
        return new LocalCluster(ProtocolAccess.connect(
                "quickstart", servers.stream().map(ServerProcess::address).toList(), null, null));
    }

    RingKvClient client() {
        return client;
    }

    /** Returns any server's reply to STATUS, or null if none responds. A node's reply may be stale. */
    @Nullable
    Reply status() {
        return okOrNull(ProtocolAccess.send(client, Request.of(Verb.STATUS), STATUS_TIMEOUT));
    }

    /** Returns the STATUS reply of the coordinator in the given server process. */
    @Nullable
    Reply status(ServerProcess server) {
        return okOrNull(ProtocolAccess.send(
                client, Request.of(Verb.STATUS), server.coordinator(), STATUS_TIMEOUT));
    }

    /**
     * Returns the removed nodes, as listed by the coordinator with the newest epoch; empty if no coordinator replies in
     * time. Nodes are not queried, because their reply may be stale.
     */
    List<String> removedNodes(List<ServerProcess> coordinators, Duration timeout) {
        return coordinators.stream()
                .map(coordinator -> okOrNull(ProtocolAccess.send(
                        client, Request.of(Verb.LIST_NODES), coordinator.coordinator(), timeout)))
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(nodes -> nodes.longField("epoch", 0)))
                .map(Reply::items)
                .orElse(List.of())
                .stream()
                .filter(node -> MemberState.REMOVED.name().equals(node.field("state")))
                .map(node -> node.word(1))
                .toList();
    }

    private static @Nullable Reply okOrNull(CompletableFuture<Reply> status) {
        try {
            Reply reply = status.join();
            return reply.isOk() ? reply : null;
        } catch (CompletionException e) {
            return null;
        }
    }

    /** Waits for the result, and converts a failure to an IOException. */
    static <T> T get(CompletableFuture<T> future) throws IOException {
        try {
            return future.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof KvException cause) {
                throw new IOException(cause.getMessage(), cause);
            }
            throw e;
        }
    }

    static void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
    }

    static boolean await(BooleanSupplier condition, long millisMax) {
        long deadline = System.currentTimeMillis() + millisMax;
        while (!condition.getAsBoolean()) {
            if (System.currentTimeMillis() > deadline) {
                return false;
            }
            pause();
        }
        return true;
    }

    @Override
    public void close() {
        client.close();
    }
}
