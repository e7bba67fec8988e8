package io.ringkv.server.redis;

import io.ringkv.model.access.BadRuleException;
import io.ringkv.node.server.NodeProcess;
import io.ringkv.node.server.NodeSettings;
import io.ringkv.redis.state.SavePoints;
import io.ringkv.runtime.CatalogGate;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DaemonThreads;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Applies a {@link RedisConfig} to the cluster while a server starts. Its ports admit no client before that. */
public final class RedisStart implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RedisStart.class);

    private final String id;
    private final RedisConfig config;
    private final CatalogGate gate;
    private final MetadataClient cluster;
    private final AppliedDirectives applied;
    private final KnownFiles known;
    private final InitialLoad load;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile @Nullable SnapshotSaver saver;
    private volatile boolean isClosed;

    @FunctionalInterface
    private interface Task {
        void run() throws BadRuleException, InterruptedException, IOException;
    }

    private RedisStart(
            RedisConfig config,
            Path dataDir,
            NodeSettings node,
            Supplier<ServerLoop> coordinator,
            CatalogGate gate)
            throws IOException {
        this.id = Objects.requireNonNull(node.id());
        this.config = config;
        this.gate = gate;
        cluster = new MetadataClient(coordinator);
        applied = new AppliedDirectives(dataDir, cluster);
        known = new KnownFiles(dataDir, config.files(), !applied.isFirstStart());
        load = new InitialLoad(id, config.files(), known, node, cluster);
    }

    /** Does what must be done after the coordinator has started, and before the node starts. */
    public static RedisStart prepare(
            RedisConfig config,
            Path dataDir,
            NodeSettings node,
            Supplier<ServerLoop> coordinator,
            CatalogGate gate,
            boolean isRebuilding)
            throws InterruptedException, IOException {
        config.notes().stream().distinct().forEach(LOG::info);
        RedisStart start = new RedisStart(config, dataDir, node, coordinator, gate);
        start.load.findFile(isRebuilding);
        return start;
    }

    /** Does the rest in the background, because it waits for the other servers. */
    public void finish(NodeProcess node, Consumer<Throwable> onFailure) {
        Path snapshot = config.files().snapshot();
        Path dir = Objects.requireNonNull(snapshot.getParent());
        SavePoints savePoints = config.savePoints();
        // A service may have only a password in Redis' words, and run in a directory such as /.
        if (!config.files().dir().toString().isEmpty()
                || savePoints != null && !savePoints.isEmpty()
                || Files.isWritable(dir)
                || Files.exists(snapshot)) {
            node.snapshotSaves()
                    .enable(
                            dir.toString(),
                            String.valueOf(snapshot.getFileName()),
                            Files.exists(snapshot));
        }
        if (savePoints != null) {
            node.snapshotSaves().choose(savePoints);
        }
        Task task = () -> {
            apply(node);
            if (node.snapshotSaves().isEnabled()) {
                SnapshotSaver started = new SnapshotSaver(id, snapshot, known, node);
                start("save", started::run, onFailure);
                saver = started;
            }
            applied.shareLines(config, node);
        };
        start("redis-conf", task, onFailure);
    }

    private void start(String name, Task task, Consumer<Throwable> onFailure) {
        Thread thread = DaemonThreads.create(name, () -> {
            try {
                task.run();
            } catch (BadRuleException | InterruptedException | IOException | RuntimeException e) {
                if (!isClosed) {
                    onFailure.accept(e);
                }
            }
        });
        threads.add(thread);
        thread.start();
    }

    private void apply(NodeProcess node)
            throws BadRuleException, InterruptedException, IOException {
        load.announce();
        applied.adoptLinesOfCluster(config, node);
        applied.applyUsers(config);
        if (cluster.catalog().settings().isLoading()) {
            gate.openAt(cluster.version());
            load.runOrAwait(node);
        }
        applied.applySettings(config.settings());
        load.finish(node);
        if (gate.isClosed()) {
            gate.openAt(cluster.version());
        }
    }

    /** Does nothing during the initial load, whose file must not be replaced by a part of its data. */
    public void saveBeforeStop() throws InterruptedException {
        SnapshotSaver started = saver;
        if (started != null) {
            started.saveBeforeStop();
        }
    }

    @Override
    public void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
        load.close();
    }
}
