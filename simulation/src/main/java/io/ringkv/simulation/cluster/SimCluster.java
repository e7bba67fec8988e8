package io.ringkv.simulation.cluster;

import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.NodeTiming.Housekeeping;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.coordinator.Pulse;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.StoredRow;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimBackground;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.SimDisks;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The simulated storage nodes and their coordinators. This class starts, pauses, kills and restarts the nodes. */
public final class SimCluster {
    static final int PORT = 5000;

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
    private final Map<String, SimHost> pulses = new TreeMap<>();
    private final Map<String, Site> sites = new TreeMap<>();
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
        String name = "n" + (nodes.size() + 1);
        int driftPpm = settings.cluster().driftPpm();
        SimHost node = new SimHost(world, name, PORT, driftPpm);
        nodes.add(node);
        pulses.put(name, new SimHost(world, name, name + ".pulse", PORT, driftPpm));
        network.add(node);
        node.onTurnEnd(core -> invariants.turnEnded(name, ((NodeCore) core).backlog()));
        disks.add(
                node,
                new SimDisk(
                        world,
                        node,
                        settings,
                        (slot, key, row, synced) -> invariants.stored(
                                new StoredRow(disks.voter(node), slot, key, Row.of(row), synced))));
        disks.of(node).onCorruption(why -> {
            trace.accept(name + " ends: " + why);
            kill(node);
        });
        node.whenRefused(why -> {
            trace.accept(name + " ends: " + why.getMessage());
            kill(node);
        });
        return node;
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

    public List<SimHost> nodes() {
        return nodes;
    }

    public void startAll() {
        coordinators.all().forEach(coordinators::start);
        nodes.forEach(node -> startNode(node, StoreHealth.EMPTY));
    }

    /** Sets the node's weight and zone for its next start. */
    public void setSite(SimHost node, Site site) {
        sites.put(node.name(), site);
    }

    public void startNode(SimHost node, StoreHealth health) {
        SimDisk disk = disks.of(node);
        Site site = sites.getOrDefault(node.name(), Site.DEFAULT);
        byte[] saved = disk.view();
        String cluster = saved == null ? "" : ViewCodec.decode(saved).clusterId();
        NodeConfig config = new NodeConfig(
                node.name(),
                disks.dataId(node),
                incarnation(disk),
                disk.lastRegistered(),
                disk.healthAtStart(health),
                node.name(),
                node.port(),
                0,
                coordinators.all().stream()
                        .map(coordinator ->
                                new NodeConfig.Endpoint(coordinator.name(), coordinator.port()))
                        .toList(),
                site.zone(),
                site.weight(),
                cluster,
                disk.viewEpoch(),
                "",
                settings.cluster().durability(),
                settings.cluster().leaseNanos() > 0,
                timing(),
                settings.cluster().bounds(),
                settings.cluster().storeLimit(),
                settings.rules());
        NodePorts ports = new NodePorts(
                network.of(node),
                disk.store(),
                disk,
                () -> world.millis()
                        + (node == nodes.get(0) ? settings.cluster().clockAheadMs() : 0),
                world.machines().split(),
                new SimBackground(world, node),
                what -> trace.accept(node.name() + ": " + what));
        NodeCore core = NodeCore.create(config, ports);
        if (saved != null) {
            core.restore(ViewCodec.decode(saved));
        }
        core.restore(disk.users());
        node.boot(core);
        core.diskFull(full.contains(node.name()));
        SimHost pulse = pulse(node);
        pulse.boot(new Pulse(config, network.of(pulse), node::turnAgeNanos, disk::newestView));
    }

    private NodeTiming timing() {
        NodeTiming defaults = NodeTiming.of(housekeeping(), GossipSettings.DEFAULT);
        long lease = settings.cluster().leaseNanos();
        return lease == 0 ? defaults : defaults.withLease(lease);
    }

    private Housekeeping housekeeping() {
        long sessionLife = settings.cluster().sessionLifeNanos();
        return new Housekeeping(sessionLife, sessionLife / 4, settings.scrubNanos());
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

    private SimHost pulse(SimHost node) {
        return Objects.requireNonNull(pulses.get(node.name()));
    }

    /** {@code SIGSTOP}: pauses every thread of the process. */
    public void pause(SimHost node) {
        node.pause();
        pulse(node).pause();
    }

    /** Simulates a disk call that blocks. The node's event loop hangs, but its pulse thread keeps running. */
    public void hang(SimHost node) {
        node.pause();
    }

    public void resume(SimHost node) {
        node.resume();
        pulse(node).resume();
    }

    /** {@code kill -9}. */
    public void kill(SimHost node) {
        terminate(node, false);
    }

    /** Returns how many replica mismatches the nodes have found since the start of the run. */
    public long mismatches() {
        return mismatchesOfExitedProcesses
                + nodes.stream()
                        .filter(SimHost::running)
                        .mapToLong(node -> core(node).mismatchCount())
                        .sum();
    }

    private void terminate(SimHost node, boolean silently) {
        mismatchesOfExitedProcesses += node.running() ? core(node).mismatchCount() : 0;
        if (node.running() && core(node).suspectSlotCount() == 0) {
            disks.of(node).markInSync();
        }
        for (SimHost process : List.of(node, pulse(node))) {
            network.died(process, silently);
            process.kill();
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
        node.deliver(actor -> ((NodeCore) actor).shutDown(node.clock(), onExit));
    }

    /** Cuts the machine's power. Unsynced changes are lost, and no other process is notified. */
    public StoreHealth powerCut(SimHost node) {
        terminate(node, true);
        boolean lost = disks.of(node).powerCut();
        trace.accept(node.name() + " loses power" + (lost ? " and its unsynced tail" : ""));
        return settings.cluster().durability() == Durability.FSYNC
                ? StoreHealth.INTACT
                : StoreHealth.SUSPECT;
    }

    /** Sets whether a running node has no disk space left, and so rejects the writes of other primaries. */
    public void diskExhausted(SimHost node, boolean isExhausted) {
        node.deliver(actor -> ((NodeCore) actor).diskExhausted(isExhausted));
    }

    /** Sets whether the disk is nearly full, and notifies the node's process. */
    public void diskFull(SimHost node, boolean isFull) {
        if (isFull) {
            full.add(node.name());
        } else {
            full.remove(node.name());
        }
        node.deliver(actor -> ((NodeCore) actor).diskFull(isFull));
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
                disks.of(node).powerCut();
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
