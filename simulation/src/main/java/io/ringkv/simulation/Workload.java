package io.ringkv.simulation;

import io.ringkv.node.core.config.Rule;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.client.IncrOrAppend;
import io.ringkv.simulation.client.LibrarySender;
import io.ringkv.simulation.client.RandomNodeSender;
import io.ringkv.simulation.client.RequestSender;
import io.ringkv.simulation.client.RespRequestSender;
import io.ringkv.simulation.client.SimBackup;
import io.ringkv.simulation.client.SimClient;
import io.ringkv.simulation.client.SimCollectionClient;
import io.ringkv.simulation.client.SimCounterPair;
import io.ringkv.simulation.client.SimExpirer;
import io.ringkv.simulation.client.SimFlusher;
import io.ringkv.simulation.client.SimLiveCopy;
import io.ringkv.simulation.client.SimLocker;
import io.ringkv.simulation.client.SimPipelineClient;
import io.ringkv.simulation.client.SimScanner;
import io.ringkv.simulation.client.SimSubscriber;
import io.ringkv.simulation.client.SimTransferClient;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.messaging.MessagingClients;
import io.ringkv.simulation.messaging.SimEventOrder;
import io.ringkv.simulation.search.SimSearcher;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.settings.WorkloadSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** The clients of a run, each on its own host, and the load that they put on the cluster. */
final class Workload {
    private static final long SECOND = 1_000_000_000L;
    private static final int TRANSFER_CLIENTS = 3;
    private static final int FIRST_TRANSFER_CLIENT_ID = 100;

    private final World world;
    private final SimSettings settings;
    private final SimNetwork network;
    private final SimCluster cluster;
    private final List<SimClient> clients = new ArrayList<>();
    private final List<String> keys = new ArrayList<>();
    private final SimScanner scanner;
    private final SimExpirer expirer;
    private final List<SimTransferClient> transferClients = new ArrayList<>();
    private final SimLocker locker;
    private final @Nullable SimCounterPair counterPair;
    private final @Nullable SimCollectionClient collections;
    private final @Nullable MessagingClients messaging;
    private final @Nullable TransactionClients transactions;
    private final @Nullable SimPipelineClient pipelines;
    private final @Nullable SimFlusher flusher;
    private final @Nullable SimSearcher searcher;
    private final SimBackup backup;
    private final SimSubscriber subscriber;
    private final @Nullable SimLiveCopy liveCopy;

    /** @param evicts whether nodes evict keys, which rules out the clients that need their keys to stay */
    Workload(
            World world,
            SimSettings settings,
            SimNetwork network,
            SimCluster cluster,
            Invariants invariants,
            boolean evicts,
            Consumer<Operation> operations,
            Consumer<IncrOrAppend> additions) {
        this.world = world;
        this.settings = settings;
        this.network = network;
        this.cluster = cluster;
        WorkloadSettings workload = settings.effectiveWorkload();
        for (int i = 0; i < workload.clients(); i++) {
            SplittableRandom random = world.workload().split();
            RequestSender sender = i % 2 == 0
                    ? librarySender("client" + i, random.split())
                    : randomNodeSender(
                            "client" + i, workload.ids().duplicatePercent(), random.split());
            clients.add(new SimClient(i, world, sender, random, workload, operations, additions));
        }
        cluster.keys("key").limit(workload.keys()).forEach(keys::add);
        List<String> tags = List.copyOf(keys);
        if (keys.size() > 2 && world.stream("names").nextInt(3) == 0) {
            // The empty key is in slot 0, which every cluster has.
            keys.set(1, "");
            keys.set(2, "{" + keys.get(2) + "}" + "k".repeat(8_000));
        }
        RequestSender scanSender = randomNodeSender("scanner", 0, world.stream("asker"));
        scanner = new SimScanner(world, scanSender, keys, operations);
        RequestSender expirySender = librarySender("expirer", world.stream("library"));
        expirer = new SimExpirer(world, expirySender, keys, operations);
        RequestSender lockSender = randomNodeSender("locker", 0, world.stream("locks"));
        locker = new SimLocker(world, lockSender, keys.get(0), operations);
        RequestSender counterSender = randomNodeSender("pair", 0, world.stream("pair"));
        counterPair = evicts
                ? null
                : new SimCounterPair(
                        world, counterSender, cluster.coordinators().slots());
        collections = evicts || !settings.usesCollections() ? null : collectionClient();
        messaging = evicts || !settings.usesMessages()
                ? null
                : new MessagingClients(world, network, cluster, settings.checksEventOrder());
        transactions = evicts || !settings.usesTransactions()
                ? null
                : new TransactionClients(world, settings, network, cluster);
        pipelines = evicts || !settings.usesPipelines()
                ? null
                : new SimPipelineClient(world, settings.cluster(), network, cluster, tags);
        flusher = evicts || settings.hunted() != null || world.stream("flushes").nextBoolean()
                ? null
                : new SimFlusher(world, network, cluster);
        searcher =
                evicts || !settings.usesSearch() ? null : new SimSearcher(world, network, cluster);
        SimHost backupHost = host("backup");
        backup = new SimBackup(
                world, network.of(backupHost), cluster.nodes(), keys, counterPair, operations);
        if (transactions != null) {
            backup.alsoPassTo(transactions::backedUp);
        }
        backupHost.boot(backup);
        int database = world.stream("databases").nextInt(2);
        SimHost subscriberHost = host("follower");
        subscriber = new SimSubscriber(
                world,
                network.of(subscriberHost),
                cluster,
                invariants,
                world.stream("followed").nextInt(4) == 0 ? database : 0);
        subscriberHost.boot(subscriber);
        liveCopy = settings.usesLiveCopy() ? liveCopy(operations) : null;
        for (int i = 0; i < TRANSFER_CLIENTS && !evicts; i++) {
            String name = "mover" + i;
            SplittableRandom random = world.stream("moves" + i);
            RequestSender sender = switch (i % 3) {
                case 0 -> librarySender(name, random);
                case 1 -> randomNodeSender(name, workload.ids().duplicatePercent(), random);
                default -> new RespRequestSender(host(name), network, cluster.nodes(), random);
            };
            transferClients.add(new SimTransferClient(
                    FIRST_TRANSFER_CLIENT_ID + i,
                    world,
                    sender,
                    keys.get(0),
                    database,
                    operations));
        }
    }

    private SimHost host(String name) {
        return new SimHost(world, name, 1, settings.cluster().driftPpm());
    }

    private RequestSender librarySender(String name, SplittableRandom random) {
        return new LibrarySender(host(name), network, cluster, random);
    }

    private RequestSender randomNodeSender(
            String name, int duplicatePercent, SplittableRandom random) {
        return new RandomNodeSender(host(name), network, cluster, duplicatePercent, random);
    }

    private SimLiveCopy liveCopy(Consumer<Operation> operations) {
        SimHost host = new SimHost(world, "copy", 1, 0);
        SimLiveCopy copy =
                new SimLiveCopy(world, network.of(host), cluster.nodes(), keys, operations);
        copy.alsoPassTo((called, returned, strings) -> {
            // In the previous format, the primaries do not start their rounds together.
            if (settings.isUpgraded()) {
                return;
            }
            if (counterPair != null) {
                counterPair.check(strings);
            }
            if (transactions != null) {
                transactions.backedUp(called, returned, strings);
            }
        });
        host.boot(copy);
        return copy;
    }

    @Nullable
    SimLiveCopy liveCopy() {
        return liveCopy;
    }

    private SimCollectionClient collectionClient() {
        RequestSender sender = randomNodeSender("collector", 0, world.stream("collector"));
        return new SimCollectionClient(
                world, sender, settings.hunted() == Rule.C2 || settings.hunted() == Rule.C3);
    }

    @Nullable
    SimCollectionClient collections() {
        return collections;
    }

    @Nullable
    MessagingClients messaging() {
        return messaging;
    }

    @Nullable
    TransactionClients transactions() {
        return transactions;
    }

    List<SimClient> clients() {
        return clients;
    }

    List<String> keys() {
        return keys;
    }

    SimSubscriber subscriber() {
        return subscriber;
    }

    /** Starts the clients, which send requests until the given time. */
    void start(long end) {
        scheduleRound(end);
        scanner.runUntil(end);
        expirer.runUntil(end);
        transferClients.forEach(transferClient -> transferClient.runUntil(end));
        locker.runUntil(end);
        if (counterPair != null) {
            counterPair.runUntil(end);
        }
        if (collections != null) {
            collections.runUntil(end);
        }
        if (messaging != null) {
            messaging.runUntil(end);
        }
        if (transactions != null) {
            transactions.runUntil(end);
        }
        scanner.expectMoreKeys(
                () -> (pipelines == null ? 0 : pipelines.keysMax() + SimEventOrder.KEYS_MAX)
                        + (searcher == null ? 0 : searcher.keysMax()));
        if (searcher != null) {
            searcher.runUntil(end);
        }
        if (pipelines != null) {
            pipelines.runUntil(end);
        }
        if (flusher != null) {
            flusher.runUntil(end);
        }
        backup.runUntil(end);
    }

    /**
     * Repeatedly makes all clients operate on a few keys at once, because operations that do not overlap prove little.
     */
    private void scheduleRound(long end) {
        if (world.now() >= end) {
            return;
        }
        if (!transferClients.isEmpty()) {
            transferClients.get(0).audit(cluster.replicas());
        }
        WorkloadSettings workload = settings.workload();
        String hot = keys.get(world.workload().nextInt(keys.size()));
        for (SimClient client : clients) {
            String key = world.workload().nextInt(100) < workload.hotPercent()
                    ? hot
                    : keys.get(world.workload().nextInt(keys.size()));
            world.after(world.workload().nextLong(3_000_000), () -> client.operate(key));
        }
        long round = clients.size() * SECOND / workload.perSecond();
        world.after(round / 2 + world.workload().nextLong(round), () -> scheduleRound(end));
    }

    boolean idle() {
        return clients.stream().allMatch(SimClient::idle)
                && scanner.idle()
                && expirer.idle()
                && locker.idle()
                && (searcher == null || searcher.idle())
                && (flusher == null || flusher.idle())
                && (pipelines == null || pipelines.idle())
                && (transactions == null || transactions.idle())
                && (collections == null || collections.idle())
                && (counterPair == null || counterPair.idle())
                && transferClients.stream().allMatch(SimTransferClient::idle);
    }

    /** Gives up the operations in flight, which must be in the history because they may have taken effect. */
    void abandon() {
        clients.forEach(SimClient::abandon);
        transferClients.forEach(SimTransferClient::abandon);
        locker.abandon();
    }

    String describeWaiting() {
        StringBuilder describeWaiting = new StringBuilder();
        if (!subscriber.matchesCluster()) {
            describeWaiting.append("\n    ").append(subscriber);
        }
        if (liveCopy != null && !liveCopy.matchesCluster()) {
            describeWaiting.append("\n    ").append(liveCopy);
        }
        if (searcher != null && !searcher.idle()) {
            describeWaiting.append(
                    "\n    no search succeeds, or a document is still being written");
        }
        clients.stream()
                .filter(client -> !client.idle())
                .forEach(client -> describeWaiting.append("\n    ").append(client));
        return describeWaiting.toString();
    }
}
