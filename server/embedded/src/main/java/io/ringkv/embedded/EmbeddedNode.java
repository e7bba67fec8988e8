package io.ringkv.embedded;

import io.ringkv.model.cluster.StartPhase;
import io.ringkv.node.server.NodeProcess;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/** A storage node of an {@link EmbeddedRingKv}. It keeps its ports when it is stopped and started again. */
public final class EmbeddedNode {
    private final NodeTemplate template;
    private final Path directory;
    private final EmbeddedCoordinator coordinator;
    private final ServerThreads threads;

    private volatile @Nullable NodeProcess process;
    private volatile int port;
    private volatile int clusterPort;
    private boolean isClosed;

    EmbeddedNode(
            NodeTemplate template,
            Path directory,
            EmbeddedCoordinator coordinator,
            ServerThreads threads) {
        this.template = template;
        this.directory = directory;
        this.coordinator = coordinator;
        this.threads = threads;
    }

    /** Returns the node's name in the cluster: {@code n1}, {@code n2} and so on. */
    public String id() {
        return String.valueOf(directory.getFileName());
    }

    /** Returns the port on which the node serves all keys. */
    public int port() {
        return port;
    }

    /** Returns the port for Redis Cluster clients. */
    public int clusterPort() {
        return clusterPort;
    }

    /** Returns {@code host:port}. */
    public String address() {
        return Address.LOOPBACK + ":" + port;
    }

    /** Returns {@code redis://host:port}. */
    public URI uri() {
        return URI.create("redis://" + address());
    }

    /** Whether the node has not been stopped, and has not failed. */
    public boolean isRunning() {
        return process != null;
    }

    /**
     * Stops the node without warning its clients or the cluster, so that its slots fail over as after a crash. A single node in memory loses its data. Has no effect on a stopped node.
     */
    public synchronized void stop() {
        NodeProcess running = process;
        process = null;
        if (running != null) {
            running.close();
        }
    }

    /**
     * Starts a stopped node. Once all nodes run, this returns only when the cluster is healthy. Has no effect on a running node.
     *
     * @throws IllegalStateException if it cannot start, or the cluster is closed
     */
    public synchronized void start() {
        if (isClosed) {
            throw new IllegalStateException("the cluster is closed");
        }
        if (process == null) {
            threads.run(() -> {
                launch();
                threads.until(id() + " serves", this::isServing);
                coordinator.awaitHealthy();
            });
        }
    }

    void launch() throws IOException {
        NodeProcess started = NodeProcess.start(
                template.settings(id(), directory, port, clusterPort, coordinator.port()),
                this::fail);
        port = started.port();
        clusterPort = started.clusterPort();
        process = started;
    }

    /** A failed node answers nothing any more, so its clients would wait for ever. Its own threads cannot close it. */
    private void fail(Throwable failure) {
        threads.fail(failure);
        new Thread(threads, this::stop, "stop " + id()).start();
    }

    /** The cluster of an older directory serves a moment before it enables the current format. */
    boolean isServing() {
        if (!StartPhase.SERVING.name().equals(ask(Verb.STATS).field("phase"))) {
            return false;
        }
        byte[] encoded = ask(Verb.GET_VIEW).block();
        View view = encoded == null ? View.none() : ViewCodec.decode(encoded);
        return view.formed() && view.format() >= Formats.CURRENT;
    }

    private Reply ask(Verb verb) {
        NodeProcess running = process;
        if (running == null) {
            throw new IllegalStateException(id() + " has stopped");
        }
        return threads.await(running.submit(Request.of(verb)));
    }

    synchronized void close() {
        isClosed = true;
        stop();
    }

    @Override
    public String toString() {
        return id() + " on " + address();
    }
}
