package io.ringkv.node.server;

import io.ringkv.http.EventsEndpoint;
import io.ringkv.http.HttpPort;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.NodeTiming.Housekeeping;
import io.ringkv.node.core.config.RefusedByCluster;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.coordinator.Pulse;
import io.ringkv.node.directory.SavedView;
import io.ringkv.node.port.StoreException;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.transport.ActorLoop;
import io.ringkv.transport.process.Address;
import io.ringkv.transport.process.DataDirectoryGuard;
import io.ringkv.transport.process.LogSetup;
import io.ringkv.transport.process.ServerCommand;
import io.ringkv.transport.process.ServerMain;
import io.ringkv.transport.tls.ServerTls;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Wires up a storage node: its directory, store, core, event loop and disk threads. It also defines the order in which
 * they start and stop.
 */
public final class NodeProcess implements ServerCommand.Running {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final Logger JOURNAL = LoggerFactory.getLogger("io.ringkv.node");

    /** Stays below the timeout of the whole shutdown. */
    private static final long SHUTDOWN_TIMEOUT_SECONDS = 7;

    private final NodeSettings settings;
    private final OpenStore openStore;
    private final ServerTls tls;
    private final ActorLoop loop;
    private final NodeCore core;
    private final ActorLoop pulseLoop;
    private final FileNodeDisk disk;
    private final BackgroundThreads background;
    private final DiskWatch diskWatch;
    private final HttpPort http;
    private final RedisPorts redisPorts;

    private NodeProcess(
            NodeSettings settings,
            OpenStore openStore,
            ServerTls tls,
            ActorLoop loop,
            NodeCore core,
            ActorLoop pulseLoop,
            FileNodeDisk disk,
            BackgroundThreads background,
            DiskWatch diskWatch,
            HttpPort http,
            RedisPorts redisPorts) {
        this.settings = settings;
        this.openStore = openStore;
        this.tls = tls;
        this.loop = loop;
        this.core = core;
        this.pulseLoop = pulseLoop;
        this.disk = disk;
        this.background = background;
        this.diskWatch = diskWatch;
        this.http = http;
        this.redisPorts = redisPorts;
    }

    /**
     * Starts the node. It listens before it joins, so that a coordinator never gets an address that does not respond.
     */
    public static NodeProcess start(NodeSettings settings, Consumer<Throwable> onFailure)
            throws IOException {
        LogSetup.startAsync(settings.listen().logFormat());
        OpenStore openStore;
        try {
            openStore = OpenStore.open(settings);
        } catch (StoreException e) {
            throw new ServerMain.OperatorError(String.valueOf(e.getMessage()), e);
        }
        DataDirectoryGuard directoryGuard =
                DataDirectoryGuard.of(settings.listen().dataDir());
        Consumer<Throwable> failed =
                failure -> onFailure.accept(explained(failure, openStore, directoryGuard));
        ActorLoop loop =
                ActorLoop.create("node", settings.limits(), settings.listen().slowAfter(), failed);
        EventsEndpoint events = new EventsEndpoint(loop);
        ServerTls tls;
        RedisPorts redisPorts;
        HttpPort http;
        try {
            tls = ServerTls.open(settings.listen().tls(), settings.listen().secret());
            loop.useTls(tls);
            loop.bind(settings.listen().host(), settings.listen().port());
            redisPorts = RedisPorts.open(loop, settings);
            http = NodeHttp.open(settings, openStore, tls, loop, events);
        } catch (IOException e) {
            // Nothing has been written yet, so a power cut can lose nothing.
            openStore.closeCleanly();
            throw e;
        }
        View saved = openStore
                .directory()
                .savedView()
                .map(view -> ViewCodec.decode(view.bytes()))
                .orElse(View.none());
        FileNodeDisk disk = new FileNodeDisk(openStore, loop, saved, failed);
        BackgroundThreads background = new BackgroundThreads(loop, settings.heapBytes());
        long incarnation = new SecureRandom().nextLong(1, 1L << 62);
        // Each attempt needs a new configuration. An unreadable store is replaced by an empty one,
        // which has another data id.
        Supplier<NodeConfig> config = () ->
                config(settings, openStore, loop.boundPort(), redisPorts.cluster(), incarnation);
        NodeCore core = openStore.createCore(store -> NodeCore.create(
                config.get(),
                new NodePorts(
                        loop.network(),
                        store,
                        disk,
                        System::currentTimeMillis,
                        new SplittableRandom(new SecureRandom().nextLong()),
                        background,
                        event -> {
                            JOURNAL.info(event);
                            events.add(event);
                        })));
        // Collect garbage before clients wait. The first collection under load has to move all
        // long-lived objects; after this one it takes a tenth of the time.
        System.gc();
        if (saved.epoch() > 0) {
            core.restore(saved);
        }
        // Releases up to 0.2.0 saved no users file while the cluster had no users.
        core.restore(openStore
                .directory()
                .savedUsers()
                .map(Users::decode)
                .orElse(saved.epoch() > 0 ? Users.NONE : Users.UNKNOWN));
        if (!openStore.newlyCreated().isEmpty()) {
            LOG.info("{} starts with {}", openStore.directory().nodeId(), openStore.newlyCreated());
        }
        DiskWatch diskWatch =
                new DiskWatch(openStore, loop, disk, directoryGuard, settings.storeReserveBytes());
        ActorLoop pulseLoop = ActorLoop.create("pulse", settings.limits(), failed);
        pulseLoop.useTls(tls);
        loop.run(core);
        pulseLoop.run(
                new Pulse(config.get(), pulseLoop.network(), loop::turnAgeNanos, disk::newestView));
        diskWatch.start();
        return new NodeProcess(
                settings,
                openStore,
                tls,
                loop,
                core,
                pulseLoop,
                disk,
                background,
                diskWatch,
                http,
                redisPorts);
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

    private static NodeConfig config(
            NodeSettings settings,
            OpenStore openStore,
            int boundPort,
            int clusterPort,
            long incarnation) {
        Address advertised = settings.listen().advertisedAddress(boundPort);
        String cluster = openStore.directory().clusterId();
        return new NodeConfig(
                openStore.directory().nodeId(),
                openStore.directory().dataId(),
                incarnation,
                openStore.directory().lastRegistered(),
                openStore.directory().health(),
                advertised.host(),
                advertised.port(),
                clusterPort,
                settings.coordinators(),
                settings.zone(),
                settings.weight(),
                cluster == null ? "" : cluster,
                openStore.directory().savedView().map(SavedView::epoch).orElse(0L),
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

    private void handOffSlots() {
        CountDownLatch finished = new CountDownLatch(1);
        loop.execute(actor -> core.shutDown(loop.now(), finished::countDown));
        try {
            if (!finished.await(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("this node stops before all of its slots were handed over");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String ready() {
        return "ready node " + openStore.directory().nodeId() + " on "
                + new Address(settings.listen().host(), loop.boundPort())
                + " to join its cluster"
                + (openStore.newlyCreated().isEmpty() ? "" : " with " + openStore.newlyCreated())
                + (redisPorts.standalone() == 0 ? "" : "; Redis port " + redisPorts.standalone());
    }

    /**
     * Hands off the slots first and then stops the loop. The loop does the last writes, so the sync after it covers
     * everything.
     */
    @Override
    public void stop() {
        http.stopping();
        handOffSlots();
        diskWatch.close();
        pulseLoop.close();
        http.close();
        loop.close();
        tls.close();
        background.close();
        disk.close();
        openStore.closeCleanly();
        LOG.info("stopped");
    }
}
