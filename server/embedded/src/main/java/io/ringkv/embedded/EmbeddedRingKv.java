package io.ringkv.embedded;

import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.OwnerOnlyFiles;
import io.ringkv.runtime.process.ServerSecret;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * A RingKV cluster in this JVM, on free loopback ports. Each node serves all keys, in the Redis protocol and in RingKV's
 * own.
 *
 * <pre>{@code
 * try (var kv = EmbeddedRingKv.start(); var jedis = new Jedis(kv.uri())) {
 *     jedis.set("city", "Zurich");
 * }
 * }</pre>
 *
 * <p>All methods are thread-safe.
 */
public final class EmbeddedRingKv implements AutoCloseable {
    private static final int NODES_MAX = 9;

    private final ServerThreads threads = new ServerThreads();
    private final List<EmbeddedNode> nodes = new ArrayList<>();
    private @Nullable ClusterDirectory directory;
    private @Nullable EmbeddedCoordinator coordinator;

    private EmbeddedRingKv() {}

    /** Starts one node that keeps its data in memory, and returns once it serves requests. */
    public static EmbeddedRingKv start() {
        return builder().start();
    }

    /** Returns a builder for several nodes, a data directory or other options. */
    public static Builder builder() {
        return new Builder();
    }

    /** The settings of a cluster. One builder can start any number of them. */
    public static final class Builder {
        private int nodes = 1;
        private @Nullable Path directory;
        private List<String> options = List.of();

        private Builder() {}

        /** Sets the number of nodes, 1 to 9. Each key is on up to three; with three, any one node may stop. Without
         * a {@link #directory}, several nodes keep their data in temporary files. */
        public Builder nodes(int count) {
            if (count < 1 || count > NODES_MAX) {
                throw new IllegalArgumentException(
                        "an embedded cluster has 1 to " + NODES_MAX + " nodes, not " + count);
            }
            nodes = count;
            return this;
        }

        /** Keeps the data in a directory, where the next start with as many nodes finds it. It is created if missing. */
        public Builder directory(Path path) {
            directory = Objects.requireNonNull(path);
            return this;
        }

        /** Sets options of {@code kv node} for the store and its limits, such as {@code --eviction=allkeys-lru}. */
        public Builder options(String... words) {
            options = List.of(words);
            return this;
        }

        /**
         * Starts the cluster, and returns once it serves requests.
         *
         * @throws IllegalArgumentException if an option is wrong
         * @throws IllegalStateException if it cannot start; nothing is left running
         */
        public EmbeddedRingKv start() {
            EmbeddedRingKv cluster = new EmbeddedRingKv();
            try {
                cluster.threads.run(() -> cluster.open(this));
                return cluster;
            } catch (RuntimeException failure) {
                try {
                    cluster.close();
                } catch (RuntimeException later) {
                    failure.addSuppressed(later);
                }
                throw failure;
            }
        }
    }

    private void open(Builder settings) throws Exception {
        // A node that returns empty takes many seconds to get its slots back, so several nodes
        // always have files.
        boolean isInMemory = settings.directory == null && settings.nodes == 1;
        ServerSecret secret = ServerSecret.random();
        NodeTemplate template = new NodeTemplate(
                settings.options, settings.nodes, isInMemory, settings.directory == null, secret);
        // Most of a first start is the loading of classes, so this runs beside that of the
        // coordinator.
        CompletableFuture<Boolean> checked = threads.start(template::check);
        directory = ClusterDirectory.open(settings.directory, settings.nodes);
        EmbeddedCoordinator started = new EmbeddedCoordinator(
                nodes, settings.nodes, directory.metadataFile(), isInMemory, secret, threads);
        coordinator = started;
        ServerThreads.join(checked);
        started.awaitCreated();
        // All are created first, so that a failed start leaves a directory that still has the right
        // number.
        for (int number = 1; number <= settings.nodes; number++) {
            Path data = OwnerOnlyFiles.createDirectories(directory.ofNode(number));
            nodes.add(new EmbeddedNode(template, data, started, threads));
        }
        for (EmbeddedNode node : nodes) {
            node.launch();
        }
        threads.until("all nodes serve", () -> nodes.stream().allMatch(EmbeddedNode::isServing));
        started.awaitHealthy();
    }

    /** Returns {@code 127.0.0.1}. */
    public String host() {
        return Address.LOOPBACK;
    }

    /** Returns the port of the first node. */
    public int port() {
        return node(0).port();
    }

    /** Returns {@code host:port} of the first node, as {@code RingKvClient.connect} takes it. */
    public String address() {
        return node(0).address();
    }

    /** Returns {@code redis://host:port} of the first node. */
    public URI uri() {
        return node(0).uri();
    }

    /** Returns all nodes, also the stopped ones. */
    public List<EmbeddedNode> nodes() {
        return List.copyOf(nodes);
    }

    /** Returns a node; the first one has index 0. */
    public EmbeddedNode node(int index) {
        return nodes.get(index);
    }

    /** Returns the node that is now the primary of a key in database 0. */
    public synchronized EmbeddedNode primaryOf(String key) {
        if (coordinator == null) {
            throw new IllegalStateException("the cluster is closed");
        }
        String id = coordinator.primaryOf(key);
        return nodes.stream().filter(node -> node.id().equals(id)).findFirst().orElseThrow();
    }

    /**
     * Stops all nodes, and waits until their threads have ended. Only a {@linkplain Builder#directory directory} remains.
     * Closing again has no effect.
     *
     * @throws IllegalStateException if a server has failed since the start; everything is released nevertheless
     */
    @Override
    public synchronized void close() {
        // The coordinator goes first, so that it starts no failover.
        if (coordinator != null) {
            threads.release(coordinator);
            coordinator = null;
        }
        nodes.forEach(node -> threads.release(node::close));
        threads.awaitEnd();
        if (directory != null) {
            threads.release(directory);
            directory = null;
        }
        threads.reportFailure();
    }
}
