package io.ringkv.embedded;

import io.ringkv.coordinator.server.LocalCoordinator;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.process.ServerSecret;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The coordinator of an embedded cluster, and what an operator would do with it. */
final class EmbeddedCoordinator implements AutoCloseable {
    private static final int REPLICAS_MAX = 3;

    private final LocalCoordinator server;
    private final List<EmbeddedNode> nodes;
    private final boolean isInMemory;
    private final ServerThreads threads;

    /**
     * @param nodes the list to which this many nodes will be added
     * @param metadata null to keep the metadata in memory
     */
    EmbeddedCoordinator(
            List<EmbeddedNode> nodes,
            int count,
            @Nullable Path metadata,
            boolean isInMemory,
            ServerSecret secret,
            ServerThreads threads)
            throws IOException {
        this.nodes = nodes;
        this.isInMemory = isInMemory;
        this.threads = threads;
        server = new LocalCoordinator(
                Math.min(REPLICAS_MAX, count), metadata, secret.text(), threads::fail);
    }

    int port() {
        return server.port();
    }

    /** Waits until the cluster has an id, and so its metadata is saved. */
    void awaitCreated() throws InterruptedException {
        threads.until(
                "the cluster is created",
                () -> ask(Request.of(Verb.INFO)).longField("epoch", 0) > 0);
    }

    /** Returns the id of the key's primary. */
    String primaryOf(String key) {
        Reply placement =
                ask(Request.of(Verb.GET_NODES_FOR_KEY, key.getBytes(StandardCharsets.UTF_8), null));
        if (placement.items().isEmpty()) {
            throw new IllegalStateException("the key has no primary: " + placement.line());
        }
        return placement.items().get(0).word(1);
    }

    /** Returns at once while a node is stopped. */
    void awaitHealthy() throws InterruptedException {
        threads.until(
                "the cluster is healthy",
                () -> !nodes.stream().allMatch(EmbeddedNode::isRunning) || recover());
    }

    /** Returns whether the cluster is healthy. In memory, no lost store can come back, so nothing should wait for one. */
    private boolean recover() {
        Reply status = ask(Request.of(Verb.STATUS));
        if ("HEALTHY".equals(status.field("health"))) {
            return status.items().stream().allMatch(note -> note.field("node") == null);
        }
        if (isInMemory) {
            // Both are refused unless there is a loss.
            for (Verb verb : List.of(Verb.ACCEPT_LOSS, Verb.ACKNOWLEDGE_LOSS)) {
                ask(Request.builder(verb)
                        .argument(Long.toString(status.longField("epoch", 0)))
                        .build());
            }
        }
        return false;
    }

    private Reply ask(Request request) {
        return threads.await(server.submit(request));
    }

    @Override
    public void close() {
        server.close();
    }
}
