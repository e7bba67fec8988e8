package io.ringkv.simulation.cluster;

import io.ringkv.hashing.Shards;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.cluster.coordinator.Pulse;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.NodeTiming.Housekeeping;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.shared.SharedState;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimBackground;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.SimDisks;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.SimSearch;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/** One shard of a simulated node: its event loop, its pulse and its disk. */
final class SimShard {
    /** What all shards of a process are started with. */
    record Start(
            int shards,
            long incarnation,
            SimCluster.Site site,
            int sentinelPort,
            long clockAheadMs,
            List<SimHost> coordinators,
            MemoryBudget memory,
            SharedState shared) {}

    private final World world;
    private final SimSettings settings;
    private final SimNetwork network;
    private final SimDisks disks;
    private final Consumer<String> trace;
    private final SimHost host;
    private final SimHost pulse;
    private boolean isNew;
    private long incarnation;

    SimShard(
            World world,
            SimSettings settings,
            SimNetwork network,
            SimDisks disks,
            Consumer<String> trace,
            String id) {
        this.world = world;
        this.settings = settings;
        this.network = network;
        this.disks = disks;
        this.trace = trace;
        String machine = Shards.nodeOf(id);
        int driftPpm = settings.cluster().driftPpm();
        this.host = new SimHost(world, machine, id, SimCluster.PORT, driftPpm);
        this.pulse = new SimHost(world, machine, id + ".pulse", SimCluster.PORT, driftPpm);
        this.isNew = Shards.indexOf(id) > 0;
    }

    SimHost host() {
        return host;
    }

    /** Returns its event loop and its pulse. */
    List<SimHost> threads() {
        return List.of(host, pulse);
    }

    /** Returns this shard's entry in its own view; null if that is from an earlier incarnation. */
    @Nullable
    Member self() {
        Member member = disks.of(host).newestView().member(host.name());
        return host.running() && member != null && member.incarnation() == incarnation
                ? member
                : null;
    }

    void kill(boolean silently) {
        for (SimHost thread : threads()) {
            network.died(thread, silently);
            thread.kill();
        }
    }

    /** Stops this shard and deletes its directory. */
    void retire() {
        kill(false);
        disks.wipeShard(host);
        isNew = true;
    }

    /** With the rule {@link Rule#DOUBT} disabled, a node trusts a store that may have lost writes. */
    private StoreHealth reported(StoreHealth found) {
        return found == StoreHealth.SUSPECT && !settings.rules().isEnabled(Rule.DOUBT)
                ? StoreHealth.INTACT
                : found;
    }

    void start(Start start, StoreHealth health) {
        incarnation = start.incarnation;
        SimDisk disk = disks.of(host);
        byte[] saved = disk.view();
        String cluster = saved == null ? "" : ViewCodec.decode(saved).clusterId();
        NodeConfig config = new NodeConfig(
                host.name(),
                start.shards,
                disks.dataId(host),
                start.incarnation,
                disk.lastRegistered(),
                disk.markStarted(start.incarnation),
                reported(disk.healthAtStart(isNew ? StoreHealth.EMPTY : health)),
                Shards.nodeOf(host.name()),
                host.port(),
                0,
                start.sentinelPort,
                0,
                start.coordinators.stream()
                        .map(coordinator -> new Address(coordinator.name(), coordinator.port()))
                        .toList(),
                start.site.zone(),
                start.site.weight(),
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
                network.of(host),
                disk.store(),
                disk,
                () -> world.millis() + start.clockAheadMs,
                world.machines().split(),
                new SimBackground(world, host),
                new SimSearch(world, host, disk),
                start.memory.openAccount(),
                start.shared,
                what -> trace.accept(host.name() + ": " + what));
        NodeCore core = NodeCore.create(config, ports);
        if (saved != null) {
            core.restore(ViewCodec.decode(saved));
        }
        core.restore(disk.catalog());
        host.boot(core);
        isNew = false;
        pulse.boot(new Pulse(config, network.of(pulse), host::turnAgeNanos, disk::newestView));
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
}
