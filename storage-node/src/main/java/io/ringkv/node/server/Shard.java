package io.ringkv.node.server;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.cluster.coordinator.Pulse;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.NodeTiming.Housekeeping;
import io.ringkv.node.core.config.RefusedByCluster;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.SavedView;
import io.ringkv.node.port.Journal;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.server.search.SearchThreads;
import io.ringkv.node.shared.SharedState;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.runtime.ProcessShards;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.DataDirectoryGuard;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.runtime.tls.ServerTls;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Wires up one shard of a node: its store, core, event loop and disk threads. */
final class Shard {
    /**
     * What the shards of a process have in common, once it listens.
     *
     * @param incarnation identifies this run of the process
     */
    record Host(
            NodeSettings settings,
            ShardCount count,
            ServerTls tls,
            Address advertised,
            int clusterPort,
            int sentinelPort,
            int replicaPort,
            long incarnation,
            SharedState shared,
            Journal journal) {}

    /**
     * A shard whose store is open, and whose event loop has no actor yet.
     *
     * @param onFailure stops the process
     */
    record Opened(
            OpenStore store,
            ServerLoop loop,
            DataDirectoryGuard guard,
            Consumer<Throwable> onFailure) {
        static Opened of(
                NodeSettings settings,
                ProcessShards group,
                int index,
                OpenStore store,
                Path directory,
                Consumer<Throwable> onFailure) {
            DataDirectoryGuard guard = DataDirectoryGuard.of(directory);
            Consumer<Throwable> failed =
                    failure -> onFailure.accept(explained(failure, store, guard));
            ServerLoop loop = ServerLoop.create(
                    "node", group, index, settings.limits(), settings.listen().slowAfter(), failed);
            return new Opened(store, loop, guard, failed);
        }
    }

    /** The default node timeout, after which the coordinator names another node. */
    private static final long STALL_NANOS = 3_000_000_000L;

    private final OpenStore store;
    private final ServerLoop loop;
    private final ServerLoop pulseLoop;
    private final NodeCore core;
    private final NodeConfig config;
    private final FileNodeDisk disk;
    private final BackgroundThreads background;
    private final SearchThreads search;
    private final DiskWatch diskWatch;
    private volatile boolean isIsolated;
    private volatile boolean hasCoordinator;

    /**
     * Reads the whole store once.
     *
     * @param onView receives each view once it is saved, on a thread of this shard
     */
    Shard(Host host, Opened opened, Consumer<View> onView) {
        NodeSettings settings = host.settings;
        store = opened.store;
        loop = opened.loop;
        View saved = store.directory()
                .savedView()
                .map(view -> ViewCodec.decode(view.bytes()))
                .orElse(View.none());
        disk = new FileNodeDisk(store, loop, saved, onView, opened.onFailure);
        background = new BackgroundThreads(loop);
        search = new SearchThreads(
                loop,
                store.directory().indexesPath(),
                () -> opened.store
                        .directory()
                        .disk()
                        .usage()
                        .spareBytesForIndexes(!opened.store.isInMemory()),
                host.count.configured());
        // Each attempt needs a new configuration. An unreadable store is replaced by an empty one,
        // which has another data id.
        core = store.createCore(opening -> NodeCore.create(
                config(host, opened.store.directory()),
                new NodePorts(
                        loop.network(),
                        opening,
                        disk,
                        System::currentTimeMillis,
                        new SplittableRandom(new SecureRandom().nextLong()),
                        background,
                        search,
                        loop.memory(),
                        host.shared,
                        host.journal)));
        config = config(host, store.directory());
        if (saved.epoch() > 0) {
            core.restore(saved);
        }

        Catalog catalog = store.directory()
                .savedCatalog()
                .map(Catalog::decode)
                .orElse(OldFormats.mayLackCatalogFile(saved) ? Catalog.NONE : Catalog.UNKNOWN);
        search.deleteAllExcept(catalog.indexes());
        core.restore(catalog);
        diskWatch = new DiskWatch(store, loop, disk, opened.guard, settings.storeReserveBytes());
        pulseLoop = ServerLoop.create("pulse", settings.limits(), opened.onFailure);
        loop.useTls(host.tls);
        pulseLoop.useTls(host.tls);
    }

    private static NodeConfig config(Host host, DataDirectory directory) {
        NodeSettings settings = host.settings;
        String cluster = directory.clusterId();
        return new NodeConfig(
                directory.nodeId(),
                host.count.configured(),
                directory.dataId(),
                host.incarnation,
                directory.lastRegistered(),
                directory.markStarted(host.incarnation),
                directory.health(),
                host.advertised.host(),
                host.advertised.port(),
                host.clusterPort,
                host.sentinelPort,
                host.replicaPort,
                settings.coordinators(),
                settings.zone(),
                settings.weight(),
                cluster == null ? "" : cluster,
                directory.savedView().map(SavedView::epoch).orElse(0L),
                settings.listen().secret(),
                settings.durability(),
                settings.leases(),
                NodeTiming.of(
                        Housekeeping.DEFAULT.withScrubInterval(settings.scrubIntervalNanos()),
                        settings.gossip()),
                settings.bounds(),
                settings.storeLimit(),
                Rules.ALL);
    }

    /**
     * Returns the error to report. If the data directory was removed or replaced, that is the real cause of a store
     * failure.
     */
    private static Throwable explained(
            Throwable failure, OpenStore openStore, DataDirectoryGuard directoryGuard) {
        if (failure instanceof StoreException storeFailure) {
            Throwable explained = directoryGuard.rootCause(failure);
            if (explained instanceof ServerMain.OperatorError) {
                return explained;
            }
            openStore.markSuspectAfter(storeFailure);
        }
        return failure instanceof StoreException || failure instanceof RefusedByCluster
                ? new ServerMain.OperatorError(String.valueOf(failure.getMessage()), failure)
                : failure;
    }

    void start() {
        core.onIsolationChange(isolated -> isIsolated = isolated);
        core.onCoordinatorChange(registered -> hasCoordinator = registered);
        loop.run(core);
        pulseLoop.run(new Pulse(config, pulseLoop.network(), loop::turnAgeNanos, disk::newestView));
        diskWatch.start();
    }

    boolean isIsolated() {
        return isIsolated;
    }

    boolean hasCoordinator() {
        return hasCoordinator;
    }

    /** Returns the newest view, or {@link View#none} if this shard may be missing newer ones. Any thread may call it. */
    View currentView() {
        View view = disk.newestView();
        Member self = view.member(config.id());
        boolean hasJoined = self != null && self.incarnation() == config.incarnation();
        return hasJoined && !isIsolated && loop.turnAgeNanos() < STALL_NANOS ? view : View.none();
    }

    long stalledNanos() {
        return store.stalledNanos();
    }

    /** @param onFinished runs once this shard has handed off its slots, or has given up */
    void beginShutdown(long serveNanosMin, Runnable onFinished) {
        loop.execute(actor -> core.shutDown(loop.now(), serveNanosMin, onFinished));
    }

    /** The loop does the last writes, so the sync after it covers everything. */
    void close() {
        diskWatch.close();
        pulseLoop.close();
        loop.close();
        background.close();
        search.beginClosing();
        core.closeIndexes(loop.now());
        search.close();
        disk.close();
        store.closeCleanly();
    }
}
