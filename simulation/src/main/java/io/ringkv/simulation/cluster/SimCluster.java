package io.ringkv.simulation.cluster;

import io.ringkv.hashing.Shards;
import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.shared.SharedState;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.StoredRow;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.SimDisks;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The simulated storage nodes and their coordinators. This class starts, pauses, kills and restarts the nodes. */
public final class SimCluster {
    static final int PORT = 5000;
    private static final long RETIRE_CHECK_NANOS = 200_000_000L;

    /** The weight and the zone that a node is started with. */
    public record Site(int weight, String zone) {
        static final Site DEFAULT = new Site(1, "");
    }

    private final World world;
    private final SimSettings settings;
    private final SimNetwork network;
    private final Invariants invariants;
    private final Consumer<String> trace;
    private final SimCoordinators coordinators;
    private final SimDisks disks = new SimDisks();
    private final Replicas replicas = new Replicas(this);
    private final List<SimHost> nodes = new ArrayList<>();
    private final List<SimHost> members = new ArrayList<>();
    private final Map<String, SimShard> shards = new TreeMap<>();
    private final Map<String, MemoryBudget> budgets = new TreeMap<>();
    private final Map<String, Integer> shardCounts = new TreeMap<>();
    private final Map<String, Integer> nextShardCounts = new TreeMap<>();
    private int sentinelPort;
    private final Map<String, Site> sites = new TreeMap<>();
    private final Set<SimHost> stopping = new HashSet<>();
    private final Set<String> full = new TreeSet<>();
    /** The replica mismatches that were found by processes that have since exited. */
    private long mismatchesOfExitedProcesses;

    public SimCluster(
            World world,
            SimSettings settings,
            SimNetwork network,
            Invariants invariants,
            Consumer<String> trace) {
        this.world = world;
        this.settings = settings;
        this.network = network;
        this.invariants = invariants;
        this.trace = trace;
        this.coordinators = new SimCoordinators(world, settings, network, invariants, trace);
        for (int i = 1; i <= settings.cluster().nodes(); i++) {
            addNode();
        }
    }

    /** Adds a machine for one more node, without starting the node. */
    public SimHost addNode() {
        SimHost node = shard("n" + (nodes.size() + 1)).host();
        nodes.add(node);
        members.add(node);
        network.distribute(node, () -> servingClients(node));
        return node;
    }

    private SimShard shard(String id) {
        return shards.computeIfAbsent(id, this::createShard);
    }

    private SimShard createShard(String id) {
        SimShard shard = new SimShard(world, settings, network, disks, trace, id);
        SimHost host = shard.host();
        network.add(host);
        host.onTurnEnd(core -> invariants.turnEnded(id, ((NodeCore) core).backlog()));
        disks.add(host, new SimDisk(world, host, settings, (slot, key, row, synced) -> {
            if (row != null) {
                invariants.stored(new StoredRow(disks.voter(host), slot, key, Row.of(row), synced));
            } else if (!synced) {
                invariants.removed(disks.voter(host), slot, key);
            }
        }));
        disks.of(host).onCorruption(why -> exit(host, why.toString()));
        host.whenRefused(why -> exit(host, String.valueOf(why.getMessage())));
        return shard;
    }

    private void exit(SimHost shard, String why) {
        trace.accept(shard.name() + " ends: " + why);
        kill(shard);
    }

    public SimCoordinators coordinators() {
        return coordinators;
    }

    public SimDisks disks() {
        return disks;
    }

    public Replicas replicas() {
        return replicas;
    }

    /** Returns the first shard of each node. It stands for the process in addresses and in faults. */
    public List<SimHost> nodes() {
        return nodes;
    }

    public List<Address> addresses() {
        return nodes.stream().map(node -> new Address(node.name(), node.port())).toList();
    }

    public SimHost randomNode(SplittableRandom random) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    /** Returns the keys of a prefix and a number that are in the slots of this cluster, without end. */
    public Stream<String> keys(String prefix) {
        return Stream.iterate(0, i -> i + 1).map(i -> prefix + i).filter(this::hasSlotOf);
    }

    public boolean hasSlotOf(String key) {
        return coordinators.slots().contains(Slots.of(key.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns all shards that have a directory. */
    public List<SimHost> members() {
        return members;
    }

    /** Returns the shard with this id, even if it has been retired. */
    public SimHost member(String id) {
        return Objects.requireNonNull(shards.get(id), id).host();
    }

    /** Returns the shards of the node that a shard belongs to. */
    public List<SimHost> shardsOf(SimHost node) {
        return members.stream()
                .filter(host -> Shards.sameNode(host.name(), node.name()))
                .toList();
    }

    /** Makes the cluster one that an earlier release has created, and whose nodes support no later format. Call it before the start. */
    public void holdFormat(int format) {
        coordinators.createIn(format);
        network.limitFormat(format);
    }

    /** Lets the nodes report the current format, so that the leader raises it. */
    public void releaseFormat() {
        network.limitFormat(Formats.CURRENT);
    }

    public void startAll() {
        coordinators.all().forEach(coordinators::start);
        nodes.forEach(node -> startNode(node, StoreHealth.EMPTY));
    }

    /** Sets the node's weight and zone for its next start. */
    public void setSite(SimHost node, Site site) {
        sites.put(node.name(), site);
    }

    /** Sets the Sentinel port that nodes report from their next start on. */
    public void setSentinelPort(int port) {
        sentinelPort = port;
    }

    /** Sets the number of the node's shards for its next start. */
    public void setShards(SimHost node, int count) {
        nextShardCounts.put(node.name(), count);
    }

    /** Returns the memory budget of the node's current process. */
    public MemoryBudget memory(SimHost node) {
        return Objects.requireNonNull(budgets.get(node.name()));
    }

    public void startNode(SimHost node, StoreHealth health) {
        int count = nextShardCounts.getOrDefault(node.name(), 1);
        shardCounts.put(node.name(), count);
        IntStream.range(1, count)
                .mapToObj(index -> shard(Shards.id(node.name(), index)).host())
                .filter(host -> !members.contains(host))
                .forEach(members::add);
        MemoryBudget memory = new MemoryBudget(settings.cluster().bounds().memoryBytes());
        budgets.put(node.name(), memory);
        SimShard.Start start = new SimShard.Start(
                count,
                incarnation(disks.of(node)),
                sites.getOrDefault(node.name(), Site.DEFAULT),
                sentinelPort,
                node == nodes.get(0) ? settings.cluster().clockAheadMs() : 0,
                coordinators.all(),
                memory,
                new SharedState(memory));
        for (SimHost host : shardsOf(node)) {
            shard(host.name()).start(start, health);
            core(host).diskFull(full.contains(node.name()));
            if (Shards.indexOf(host.name()) >= count) {
                retireOnceRemoved(host);
            }
        }
    }

    private void retireOnceRemoved(SimHost surplus) {
        surplus.later(RETIRE_CHECK_NANOS, () -> {
            Member self = shard(surplus.name()).self();
            if (self == null || self.state() != MemberState.REMOVED || stopping.contains(surplus)) {
                retireOnceRemoved(surplus);
                return;
            }
            trace.accept(surplus.name() + " is retired");
            mismatchesOfExitedProcesses += core(surplus).mismatchCount();
            shard(surplus.name()).retire();
            members.remove(surplus);
        });
    }

    /** Returns the shards that get the connections to a node's address. */
    private List<SimHost> servingClients(SimHost node) {
        return shardsOf(node).stream()
                .filter(host ->
                        host == node || isConfiguredAndUp(shard(host.name()).self()))
                .toList();
    }

    private boolean isConfiguredAndUp(@Nullable Member self) {
        return self != null
                && self.isUp()
                && self.shard() < shardCounts.getOrDefault(self.node(), 1);
    }

    /** Whether each node runs just the shards that it is configured with. */
    public boolean hasNoSurplusShards() {
        return members.size()
                == shardCounts.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Returns a new incarnation for each start. With rule E2 disabled, a term is no longer tied to one start, so the
     * last incarnation is reused.
     */
    private long incarnation(SimDisk disk) {
        long drawn = world.machines().nextLong(1L << 62);
        boolean isNewIncarnation =
                settings.rules().isEnabled(Rule.E2) || disk.lastRegistered() == 0;
        return isNewIncarnation ? drawn : disk.lastRegistered();
    }

    private Stream<SimHost> threadsOf(SimHost node) {
        return shardsOf(node).stream().flatMap(host -> shard(host.name()).threads().stream());
    }

    /** {@code SIGSTOP}: pauses every thread of the process. */
    public void pause(SimHost node) {
        threadsOf(node).forEach(SimHost::pause);
    }

    /** Simulates a disk call that blocks. The event loop of the node's last shard hangs, but its pulse keeps running. */
    public void hang(SimHost node) {
        List<SimHost> all = shardsOf(node);
        all.get(all.size() - 1).pause();
    }

    public void resume(SimHost node) {
        threadsOf(node).forEach(SimHost::resume);
    }

    /** {@code kill -9}, which ends all shards of the node at once. */
    public void kill(SimHost node) {
        terminate(node, false);
    }

    /** Returns how many replica mismatches the nodes have found since the start of the run. */
    public long mismatches() {
        return mismatchesOfExitedProcesses
                + members.stream()
                        .filter(SimHost::running)
                        .mapToLong(node -> core(node).mismatchCount())
                        .sum();
    }

    private void terminate(SimHost node, boolean silently) {
        for (SimHost host : shardsOf(node)) {
            mismatchesOfExitedProcesses += host.running() ? core(host).mismatchCount() : 0;
            if (host.running() && core(host).suspectSlotCount() == 0) {
                disks.of(host).markInSync();
            }
            shard(host.name()).kill(silently);
            stopping.remove(host);
        }
    }

    /** {@code SIGTERM}: the process hands off as many slots as it can, and exits. */
    public void stop(SimHost node) {
        stop(node, () -> {});
    }

    /** @param stopped runs once the process has exited gracefully */
    public void stop(SimHost node, Runnable stopped) {
        long generation = node.generation();
        // Everything that the process has sent still arrives, because a graceful shutdown closes
        // the connections last.
        Runnable onExit = () -> world.after(200_000_000L, () -> {
            if (node.generation() == generation) {
                trace.accept(node.name() + " has left");
                kill(node);
                stopped.run();
            }
        });
        stopping.addAll(shardsOf(node));
        for (SimHost host : shardsOf(node)) {
            host.deliver(actor -> ((NodeCore) actor).shutDown(host.clock(), 0, () -> {
                stopping.remove(host);
                if (shardsOf(node).stream().noneMatch(stopping::contains)) {
                    onExit.run();
                }
            }));
        }
    }

    /** Cuts the machine's power. Unsynced changes are lost, and no other process is notified. */
    public StoreHealth powerCut(SimHost node) {
        terminate(node, true);
        boolean lost = loseUnsyncedChanges(node);
        trace.accept(node.name() + " loses power" + (lost ? " and its unsynced tail" : ""));
        return settings.cluster().durability() == Durability.FSYNC
                ? StoreHealth.INTACT
                : StoreHealth.SUSPECT;
    }

    private boolean loseUnsyncedChanges(SimHost node) {
        boolean lost = false;
        for (SimHost host : shardsOf(node)) {
            lost |= disks.of(host).powerCut();
        }
        return lost;
    }

    /** Sets whether a running node has no disk space left, and so rejects the writes of other primaries. */
    public void diskExhausted(SimHost node, boolean isExhausted) {
        shardsOf(node)
                .forEach(host -> host.deliver(actor -> {
                    ((NodeCore) actor).diskBytesLeft(isExhausted ? 0 : Long.MAX_VALUE);
                    ((NodeCore) actor).diskExhausted(isExhausted);
                }));
    }

    /** Sets whether the disk is nearly full, and notifies the node's process. */
    public void diskFull(SimHost node, boolean isFull) {
        if (isFull) {
            full.add(node.name());
        } else {
            full.remove(node.name());
        }
        shardsOf(node).forEach(host -> host.deliver(actor -> ((NodeCore) actor).diskFull(isFull)));
    }

    /**
     * Makes one of the next syncs fail, which terminates the process. Unsynced changes may be lost.
     *
     * @param fails is called at each sync, until it returns true
     */
    public void failSync(SimHost node, BooleanSupplier fails) {
        disks.of(node).failSync(() -> {
            boolean failed = fails.getAsBoolean();
            if (failed) {
                terminate(node, false);
                loseUnsyncedChanges(node);
            }
            return failed;
        });
    }

    /** Sends this node a request that creates a read-only user. The reply is dropped. */
    public void createUser(SimHost node) {
        Request request = Request.builder(Verb.SET_USER)
                .argument("reader")
                .argument("on")
                .argument("+@read")
                .build();
        node.deliver(core -> core.request(node.clock(), SimCoordinators.NO_CONNECTION, 0, request));
    }

    public View view() {
        return coordinators.view();
    }

    public NodeCore core(SimHost node) {
        return (NodeCore) Objects.requireNonNull(node.actor(), "the node is down");
    }
}
