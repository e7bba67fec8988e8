package io.ringkv.simulation.fault;

import static io.ringkv.simulation.fault.NodeFaults.randomDuration;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimDisks;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import java.util.List;
import java.util.SplittableRandom;

/** Faults of disks: they lose unsynced changes, fill up, fail, are replaced, or are restored from an old copy. */
final class DiskFaults {
    private static final long DOWNTIME_NANOS_MAX = 6_000_000_000L;

    private final World world;
    private final SimCluster cluster;
    private final FaultState faultState;
    private final NodeFaults nodes;
    private final CoordinatorFaults coordinatorFaults;

    DiskFaults(
            World world,
            SimCluster cluster,
            FaultState faultState,
            NodeFaults nodes,
            CoordinatorFaults coordinatorFaults) {
        this.world = world;
        this.cluster = cluster;
        this.faultState = faultState;
        this.nodes = nodes;
        this.coordinatorFaults = coordinatorFaults;
    }

    boolean full(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        faultState.trace("the disk of " + node.name() + " is nearly full");
        cluster.diskFull(node, true);
        cluster.diskExhausted(node, random.nextInt(3) == 0);
        world.after(randomDuration(random, DOWNTIME_NANOS_MAX), () -> {
            cluster.diskFull(node, false);
            cluster.diskExhausted(node, false);
        });
        return true;
    }

    boolean syncError(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        cluster.failSync(node, () -> {
            boolean fails = faultState.reserveReplicaLoss();
            if (fails) {
                faultState.trace("a sync of " + node.name() + " fails");
                nodes.restartLater(random, node, StoreHealth.SUSPECT);
                faultState.awaitSync();
            }
            return fails;
        });
        return true;
    }

    boolean powerCut(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        boolean happens = node.running() && faultState.reserveReplicaLoss();
        if (happens) {
            StoreHealth health = cluster.powerCut(node);
            world.after(randomDuration(random, DOWNTIME_NANOS_MAX), () -> {
                nodes.restart(node, health);
                faultState.awaitSync();
            });
        }
        return happens;
    }

    /**
     * Cuts the power of all nodes right after a sync, so that no data is lost. The nodes cannot know that, so every
     * store restarts as suspect.
     */
    boolean powerCutOfAll(SplittableRandom random) {
        if (!faultState.reserveMultipleLosses()) {
            return false;
        }
        for (SimHost node : cluster.nodes()) {
            cluster.shardsOf(node).forEach(shard -> cluster.disks().of(shard).syncAll());
            nodes.restartLater(random, node, cluster.powerCut(node));
        }
        if (random.nextBoolean()) {
            coordinatorFaults.cutPower(random);
        }
        faultState.awaitSync();
        return true;
    }

    /** Destroys a node's disk. The node restarts under the same name with an empty disk. */
    boolean wipe(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        boolean happens = node.running() && faultState.reserveReplicaLoss();
        if (happens) {
            faultState.trace("wipe " + node.name());
            cluster.kill(node);
            cluster.disks().wipe(node);
            world.after(randomDuration(random, DOWNTIME_NANOS_MAX), () -> {
                nodes.restart(node, StoreHealth.EMPTY);
                faultState.awaitSync();
            });
        }
        return happens;
    }

    /**
     * Wipes up to all but one replica of each slot, at a moment when all replicas are in sync. The slots wait until an
     * operator accepts the loss.
     */
    boolean wipeAMajority(SplittableRandom random, int replicas) {
        List<SimHost> all = cluster.nodes();
        int first = random.nextInt(all.size());
        if (!faultState.reserveMultipleLosses()) {
            return false;
        }
        for (int i = 0; i < replicas - 1; i++) {
            SimHost node = all.get((first + i) % all.size());
            faultState.trace("wipe " + node.name() + " (one of a majority)");
            cluster.kill(node);
            cluster.disks().wipe(node);
            nodes.restartLater(random, node, StoreHealth.EMPTY);
        }
        acceptLossUntilInSync();
        faultState.awaitSync();
        return true;
    }

    private void acceptLossUntilInSync() {
        world.after(1_000_000_000L, () -> {
            if (!faultState.allInSync()) {
                cluster.coordinators().acceptLoss();
                acceptLossUntilInSync();
            }
        });
    }

    /** Kills a node, copies its disk, restarts it, and later restores that stale copy. */
    boolean restoreOldCopy(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        if (!node.running() || !faultState.reserveReplicaLoss()) {
            return false;
        }
        faultState.trace("kill -9 " + node.name() + ", and copy its disk");
        cluster.kill(node);
        SimDisks.DiskCopy copy = cluster.disks().copy(node);
        world.after(randomDuration(random, 2_000_000_000L), () -> {
            nodes.restart(node, StoreHealth.INTACT);
            world.after(randomDuration(random, DOWNTIME_NANOS_MAX), () -> {
                if (faultState.isStopped()) {
                    return;
                }
                faultState.trace("put the old copy back on " + node.name());
                cluster.kill(node);
                cluster.disks().restore(node, copy);
                nodes.restart(node, StoreHealth.INTACT);
                faultState.awaitSync();
            });
        });
        return true;
    }
}
