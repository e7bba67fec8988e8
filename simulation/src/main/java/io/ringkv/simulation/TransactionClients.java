package io.ringkv.simulation;

import io.ringkv.simulation.check.AppendHistory;
import io.ringkv.simulation.client.LibrarySender;
import io.ringkv.simulation.client.RandomNodeSender;
import io.ringkv.simulation.client.RequestSender;
import io.ringkv.simulation.client.SimMgetClient;
import io.ringkv.simulation.client.SimStrictClient;
import io.ringkv.simulation.client.SimTransactionClient;
import io.ringkv.simulation.client.SimVerbClient;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The clients that run transactions across slots, and the check of their common history. */
final class TransactionClients {
    private static final int CLIENTS = 4;
    private static final int KEYS_PER_TYPE = 3;
    private static final long ROUND_NANOS = 300_000_000L;

    private final World world;
    private final AppendHistory history = new AppendHistory();
    private final List<String> keys = new ArrayList<>();
    private final List<SimTransactionClient> clients = new ArrayList<>();
    private final List<SimStrictClient> strictClients = new ArrayList<>();
    private final SimMgetClient mgetClient;
    private final SimVerbClient verbClient;

    TransactionClients(World world, SimSettings settings, SimNetwork network, SimCluster cluster) {
        this.world = world;
        for (String prefix : List.of("text", SimTransactionClient.LIST_PREFIX)) {
            cluster.keys(prefix).limit(KEYS_PER_TYPE).forEach(keys::add);
        }
        mgetClient = new SimMgetClient(
                world,
                network,
                cluster.nodes(),
                List.copyOf(keys.subList(0, KEYS_PER_TYPE)),
                history);
        verbClient = new SimVerbClient(
                world,
                network,
                cluster.nodes(),
                List.copyOf(keys.subList(0, KEYS_PER_TYPE)),
                history);
        for (int i = 0; i < CLIENTS; i++) {
            SimHost host =
                    new SimHost(world, "transactor" + i, 1, settings.cluster().driftPpm());
            SplittableRandom random = world.stream("transactions" + i);
            RequestSender sender = i == 0
                    ? new LibrarySender(host, network, cluster, random.split())
                    : new RandomNodeSender(
                            host,
                            network,
                            cluster,
                            settings.workload().ids().duplicatePercent(),
                            random.split());
            clients.add(new SimTransactionClient(world, sender, random, keys, history));
            if (settings.isStrict()) {
                strictClients.add(new SimStrictClient(
                        "strict" + i, world, network, cluster.nodes(), keys, history));
            }
        }
    }

    void runUntil(long end) {
        clients.forEach(client -> client.runUntil(end));
        mgetClient.runUntil(end);
        sendPipelines(end);
    }

    /** Pipelines that do not overlap prove little, so all clients send theirs at once. */
    private void sendPipelines(long end) {
        if (world.now() < end && !strictClients.isEmpty()) {
            strictClients.forEach(SimStrictClient::sendPipeline);
            verbClient.sendPipeline();
            world.after(ROUND_NANOS, () -> sendPipelines(end));
        }
    }

    boolean idle() {
        return clients.stream().allMatch(SimTransactionClient::idle)
                && strictClients.stream().allMatch(SimStrictClient::idle)
                && verbClient.idle();
    }

    /** A backup must be a transaction that reads all strings. */
    void backedUp(long called, long returned, Map<String, String> strings) {
        AppendHistory.Entry backup = history.begin(called, List.of());
        for (String key : keys) {
            if (!key.startsWith(SimTransactionClient.LIST_PREFIX)) {
                backup.read(key, SimTransactionClient.lastIdIn(strings.getOrDefault(key, "")));
            }
        }
        backup.succeeded(returned);
    }

    /** Reads the final values from the healed cluster, and returns what is wrong with the history. */
    List<String> finish(long boundNanos) {
        SimTransactionClient reader = clients.get(1);
        Map<String, List<String>> values = new TreeMap<>();
        long until = world.now() + boundNanos;
        while (values.size() < keys.size()) {
            if (world.now() > until) {
                throw new IllegalStateException("the keys of the transactions cannot be read");
            }
            if (reader.idle()) {
                String key = keys.get(values.size());
                reader.readAll(key, ids -> values.put(key, ids));
            }
            world.runUntil(world.now() + 50_000_000L);
        }
        return history.violations(values);
    }
}
