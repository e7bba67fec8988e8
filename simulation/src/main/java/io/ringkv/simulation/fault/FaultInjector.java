package io.ringkv.simulation.fault;

import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.settings.Fault;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Injects the faults of a run, each kind at its rate from the settings, and heals everything at the end. */
public final class FaultInjector {
    private static final long RETRY_NANOS_MAX = 2_000_000_000L;

    private final World world;
    private final SimSettings settings;
    private final SimNetwork network;
    private final SimCluster cluster;
    private final FaultState faultState;
    private final NodeFaults nodes;
    private final DiskFaults disks;
    private final NetworkFaults links;
    private final CoordinatorFaults coordinator;
    private final MembershipFaults membership;

    public FaultInjector(
            World world,
            SimSettings settings,
            SimNetwork network,
            SimCluster cluster,
            Consumer<String> trace) {
        this.world = world;
        this.settings = settings;
        this.network = network;
        this.cluster = cluster;
        faultState = new FaultState(world, cluster, trace);
        nodes = new NodeFaults(world, cluster, faultState);
        coordinator = new CoordinatorFaults(world, cluster, network, faultState);
        membership = new MembershipFaults(world, cluster, faultState, nodes, settings.cluster());
        disks = new DiskFaults(world, cluster, faultState, nodes, coordinator);
        links = new NetworkFaults(world, network, cluster, faultState, nodes);
    }

    /** Call it before the cluster starts. */
    public void prepare() {
        if (settings.faults().meanNanos().containsKey(Fault.RESHARD)) {
            membership.drawShards(world.stream("shards"));
        }
    }

    public void start() {
        if (settings.faults().meanNanos().containsKey(Fault.COLOCATE)) {
            membership.colocate("on");
        }
        settings.faults().meanNanos().forEach((fault, mean) -> {
            if (mean > 0) {
                scheduleNext(fault, mean, world.stream(fault.toString()));
            }
        });
    }

    private void scheduleNext(Fault fault, long mean, SplittableRandom random) {
        world.after(mean / 2 + random.nextLong(mean), () -> attempt(fault, mean, random));
    }

    /** Injects a fault. If that is not possible yet, it tries again soon. */
    private void attempt(Fault fault, long mean, SplittableRandom random) {
        if (faultState.isStopped()) {
            return;
        }
        if (inject(fault, random)) {
            scheduleNext(fault, mean, random);
        } else {
            world.after(random.nextLong(RETRY_NANOS_MAX), () -> attempt(fault, mean, random));
        }
    }

    private boolean inject(Fault fault, SplittableRandom random) {
        return switch (fault) {
            case CONNECTION -> links.breakConnection(random);
            case CUT -> links.cut(random);
            case APART -> links.partialPartition(random);
            case SPLIT -> links.split(random);
            case CRASH -> nodes.crash(random);
            case STOP -> nodes.stop(random);
            case PAUSE -> nodes.pause(random);
            case HANG -> nodes.hang(random);
            case FULL_DISK -> disks.full(random);
            case SYNC_ERROR -> disks.syncError(random);
            case POWER -> disks.powerCut(random);
            case ALL_POWER -> disks.powerCutOfAll(random);
            case WIPE -> disks.wipe(random);
            case WIPE_MAJORITY -> disks.wipeAMajority(random, settings.cluster().replicas());
            case OLD_COPY -> disks.restoreOldCopy(random);
            case COORDINATOR -> coordinator.crash(random);
            case COORDINATOR_DISK -> coordinator.destroyDisk(random);
            case LEADER -> coordinator.deposeLeader();
            case COORDINATOR_CUT -> coordinator.cut(random);
            case COORDINATOR_MEMBERS -> coordinator.replace(random);
            case GROW -> membership.grow();
            case DRAIN -> membership.drain(random);
            case COPIES -> membership.changeReplicas(random);
            case STEER -> membership.interruptRebalance(random);
            case RELOCATE -> membership.relocate(random);
            case RESHARD -> membership.reshard(random);
            case COLOCATE -> membership.changeColocation(random, !settings.isStrict());
            case REMOVE -> membership.remove(random);
            case APPEND ->
                throw new IllegalStateException(
                        "this fault is injected by the log, not by a timer");
        };
    }

    /** Stops all faults. Processes that are down restart as already scheduled. */
    public void stop() {
        faultState.stop();
        cluster.nodes().forEach(node -> cluster.disks().of(node).failSync(() -> false));
        membership.settle();
        network.heal();
        cluster.nodes().forEach(cluster::resume);
        cluster.coordinators().all().forEach(SimHost::resume);
        for (SimHost node : cluster.nodes()) {
            cluster.diskFull(node, false);
            cluster.diskExhausted(node, false);
        }
    }
}
