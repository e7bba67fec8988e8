package io.ringkv.server.redis;

import io.ringkv.node.server.NodeProcess;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.protocol.access.BadRuleException;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.UsersGate;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;

/** Applies a {@link RedisConfig} to the cluster while a server starts. Its ports admit no client before that. */
public final class RedisStart implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RedisStart.class);

    private final RedisConfig config;
    private final AppliedDirectives applied;
    private final UsersGate gate;
    private final MetadataClient cluster;
    private final InitialLoad load;
    private volatile boolean isClosed;

    private RedisStart(
            RedisConfig config,
            AppliedDirectives applied,
            UsersGate gate,
            MetadataClient cluster,
            InitialLoad load) {
        this.config = config;
        this.applied = applied;
        this.gate = gate;
        this.cluster = cluster;
        this.load = load;
    }

    /** Does what must be done after the coordinator has started, and before the node starts. */
    public static RedisStart prepare(
            RedisConfig config,
            Path dataDir,
            NodeSettings node,
            ServerLoop coordinator,
            UsersGate gate)
            throws InterruptedException, IOException {
        config.notes().stream().distinct().forEach(LOG::info);
        MetadataClient cluster = new MetadataClient(coordinator);
        InitialLoad load =
                new InitialLoad(Objects.requireNonNull(node.id()), config, node, cluster);
        AppliedDirectives applied = new AppliedDirectives(dataDir, cluster);
        if (applied.isFirstStart()) {
            load.announce();
        }
        return new RedisStart(config, applied, gate, cluster, load);
    }

    /** Does the rest in the background, because it waits for the other servers. */
    public void finish(NodeProcess node, Consumer<Throwable> onFailure) {
        Thread thread = new Thread(
                () -> {
                    try {
                        apply(node);
                    } catch (BadRuleException
                            | InterruptedException
                            | IOException
                            | RuntimeException e) {
                        if (!isClosed) {
                            onFailure.accept(e);
                        }
                    }
                },
                "redis-conf");
        thread.setDaemon(true);
        thread.start();
    }

    private void apply(NodeProcess node)
            throws BadRuleException, InterruptedException, IOException {
        applied.applyUsers(config);
        if (config.admitsAnonymous() && cluster.users().admitsAnonymous()) {
            LOG.warn(
                    "there is no password, and bind, TLS and socket permissions do not apply to RingKV's own ports, such as {}; set requirepass",
                    node.port());
        }
        if (cluster.users().settings().isLoading()) {
            // The settings come afterwards, because maxmemory would evict keys or stop the load.
            gate.openAt(cluster.version());
            load.runOrAwait(node);
        } else if (!applied.isFirstStart()) {
            config.dataFiles().stream()
                    .filter(Files::exists)
                    .findFirst()
                    .ifPresent(file ->
                            LOG.info("{} is ignored, because only a new cluster loads it", file));
        }
        applied.applySettings(config.settings());
        load.finish();
        if (gate.isClosed()) {
            gate.openAt(cluster.version());
        }
    }

    @Override
    public void close() {
        isClosed = true;
        load.close();
    }
}
