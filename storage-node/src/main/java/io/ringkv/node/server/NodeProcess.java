package io.ringkv.node.server;

import io.ringkv.http.HttpPort;
import io.ringkv.http.console.HistorySampler;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.ShardDirectories;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.server.sync.SyncClients;
import io.ringkv.node.shared.SharedState;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.state.SnapshotSaves;
import io.ringkv.runtime.AccessPolicy;
import io.ringkv.runtime.CatalogGate;
import io.ringkv.runtime.ProcessShards;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.legacy.OpenServers;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.runtime.tls.ServerTls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Wires up a storage node: its ports and its shards. It also defines the order in which they start and stop. */
public final class NodeProcess implements ServerCommand.Running {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final Logger JOURNAL = LoggerFactory.getLogger("io.ringkv.node");

    private final NodeSettings settings;
    private final OpenStore openStore;
    private final ShardCount count;
    private final ProcessShards group;
    private final ServerLoop loop;
    private final ServerTls tls;
    private final @Nullable ServerTls redisTls;
    private final RedisPorts redisPorts;
    private final SentinelPort sentinel;
    private final RunningShards shards;
    private final HttpPort http;
    private final HistorySampler history;
    private final BackupRunner backups;
    private final SyncClients syncClients;

    /** Opens the ports. */
    private NodeProcess(
            NodeSettings settings,
            MemoryBudget memory,
            CatalogGate catalogGate,
            OpenStore openStore,
            Consumer<Throwable> onFailure)
            throws IOException {
        this.settings = settings;
        this.openStore = openStore;
        ListenOptions.Listen listen = settings.listen();
        DataDirectory directory = openStore.directory();
        AccessPolicy access = AccessPolicy.of(listen, catalogGate);
        if (directory.isOlderThan(Formats.SAFE_DEFAULTS)) {
            access.olderServers().useFormat(Formats.SAFE_DEFAULTS - 1);
            // Once this node registers, the format may be raised, and there is no way back.
            if (!catalogGate.setsPassword()) {
                OpenServers.refuseIfOpen(
                        listen,
                        settings.redisPorts().anonymous() == null
                                ? settings.redisPorts().hosts()
                                : List.of(),
                        directory.savedCatalog().map(Catalog::decode).orElse(Catalog.NONE));
            }
        }
        ShardDirectories directories = new ShardDirectories(listen.dataDir());
        count = ShardCount.choose(settings, directories, openStore.directory().isNew());
        group = new ProcessShards(memory, access);
        Shard.Opened first =
                Shard.Opened.of(settings, group, 0, openStore, listen.dataDir(), onFailure);
        loop = first.loop();
        tls = ServerTls.open(listen.tls(), listen.secret());
        ListenOptions.Tls ofRedis = settings.redisPorts().tls();
        redisTls = ofRedis == null ? null : ServerTls.open(ofRedis, "");
        try {
            loop.bind(listen.host(), listen.port());
            redisPorts = RedisPorts.open(loop, settings, redisTls);
            loop.activity()
                    .server()
                    .useStartParameters(redisPorts.parameters(
                            settings,
                            loop.boundPort(),
                            openStore.directory().kind() == StoreKind.MEMORY));
            sentinel = SentinelPort.open(settings, group, tls, onFailure);
        } catch (IOException e) {
            loop.close();
            closeTls();
            throw e;
        }
        Shard.Host host = new Shard.Host(
                settings,
                count,
                tls,
                listen.advertisedAddress(loop.boundPort()),
                redisPorts.cluster(),
                sentinel.port(),
                redisPorts.replica(),
                new SecureRandom().nextLong(1, 1L << 62),
                new SharedState(memory, settings.backupDestinations(), snapshotSaves()),
                event -> {
                    JOURNAL.info(event);
                    loop.activity().addEvent(event);
                });
        shards = new RunningShards(host, group, directories, first, onFailure);
        http = NodeHttp.open(
                settings,
                new NodeMetrics(loop, openStore, shards::stalledNanos),
                tls,
                loop,
                new Readiness(shards::isIsolated, loop::catalog));
        history = new HistorySampler(
                loop, () -> openStore.directory().disk().usage().usable());
        backups = new BackupRunner(
                settings, openStore.directory().nodeId(), loop, shards::currentView);
        syncClients = new SyncClients(new SyncClients.Node(
                openStore.directory().nodeId(),
                listen,
                settings.backupMemoryMib(),
                loop,
                shards::currentView));
        group.sendSnapshotsWith(syncClients);
        loop.activity().server().useLiveCopies(syncClients::liveCopies);
    }

    /** Starts the node. It listens before it joins, so that a coordinator never gets an address that does not respond. */
    public static NodeProcess start(NodeSettings settings, Consumer<Throwable> onFailure)
            throws IOException {
        return start(settings, settings.newMemoryBudget(), CatalogGate.open(), onFailure);
    }

    /** Starts a node that shares its memory budget with a coordinator. */
    public static NodeProcess start(
            NodeSettings settings,
            MemoryBudget memory,
            CatalogGate catalogGate,
            Consumer<Throwable> onFailure)
            throws IOException {
        try {
            NodeProcess process =
                    listen(settings, memory, catalogGate, OpenStore.open(settings), onFailure);
            process.startShards();
            OpenStore store = process.openStore;
            if (!store.newlyCreated().isEmpty()) {
                LOG.info("{} starts with {}", store.directory().nodeId(), store.newlyCreated());
            }
            if (store.directory().isNew()
                    && !store.isInMemory()
                    && settings.durability() == Durability.FSYNC) {
                SyncCost.noticeFor(settings.listen().dataDir(), System::nanoTime)
                        .ifPresent(LOG::warn);
            }
            return process;
        } catch (StoreException e) {
            throw new ServerMain.OperatorError(String.valueOf(e.getMessage()), e);
        }
    }

    private void startShards() {
        try {
            shards.startExisting();
            loop.activity().server().useViews(shards::currentView);
            sentinel.start(
                    openStore.directory().nodeId(),
                    shards::currentView,
                    shards::hasCoordinator,
                    loop::catalog);
            history.start();
            backups.start();
        } catch (StoreException e) {
            http.close();
            sentinel.close();
            loop.close();
            closeTls();
            openStore.directory().close();
            throw e;
        }
    }

    private static NodeProcess listen(
            NodeSettings settings,
            MemoryBudget memory,
            CatalogGate catalogGate,
            OpenStore openStore,
            Consumer<Throwable> onFailure)
            throws IOException {
        try {
            return new NodeProcess(settings, memory, catalogGate, openStore, onFailure);
        } catch (IOException | ServerMain.OperatorError e) {
            // Nothing has been written yet, so a power cut can lose nothing.
            openStore.closeCleanly();
            throw e;
        }
    }

    @Override
    public String ready() {
        return "ready node " + openStore.directory().nodeId() + " on "
                + new Address(settings.listen().host(), loop.boundPort())
                + " to join its cluster"
                + (openStore.newlyCreated().isEmpty() ? "" : " with " + openStore.newlyCreated())
                + (count.configured() == 1 ? "" : "; " + count.configured() + " shards")
                + (sentinel.port() == 0 ? "" : "; Sentinel port " + sentinel.port())
                + (redisPorts.secure() == 0 ? "" : "; Redis TLS port " + redisPorts.secure())
                + (redisPorts.standalone() == 0 ? "" : "; Redis port " + redisPorts.standalone());
    }

    @Override
    public void stop() {
        http.stopping();
        shards.handOffSlots(http.noticeNanos());
        close();
    }

    /** Stops without handing off the slots, which then fail over. Everything is on disk when this returns. */
    public void close() {
        backups.close();
        history.close();
        http.close();
        sentinel.close();
        shards.close();
        closeTls();
        LOG.info("stopped");
    }

    private void closeTls() {
        tls.close();
        if (redisTls != null) {
            redisTls.close();
        }
    }

    /** Whether the cluster has formed, and every shard of this node enforces at least this version of the users. */
    public boolean isReadyFor(long catalogVersion) {
        return shards.currentView().formed()
                && group.loops().stream()
                        .allMatch(each -> each.catalog().version() >= catalogVersion);
    }

    public View view() {
        return shards.currentView();
    }

    public SnapshotSaves snapshotSaves() {
        return loop.activity().server().snapshotSaves();
    }

    /** Lets no further write of a client begin until the node stops. */
    public void holdWrites() {
        long nanos = Duration.ofDays(1).toNanos();
        group.loops()
                .forEach(each -> each.execute(actor -> each.network().pauseClients(nanos, true)));
    }

    /** Writes an RDB file with a consistent snapshot of the whole cluster. */
    public void writeSnapshot(OutputStream out) throws IOException, InterruptedException {
        syncClients.writeSnapshot(out);
    }

    public int port() {
        return loop.boundPort();
    }

    /** Returns the port for Redis Cluster clients. */
    public int clusterPort() {
        return redisPorts.cluster();
    }

    /** See {@link ServerLoop#submit(Request)}. */
    public CompletableFuture<Reply> submit(Request request) {
        return loop.submit(request);
    }
}
