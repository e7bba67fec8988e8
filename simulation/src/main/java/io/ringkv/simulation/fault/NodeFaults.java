package io.ringkv.simulation.fault;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import java.util.SplittableRandom;

/** Faults of node processes: they crash, shut down, pause, or hang. */
final class NodeFaults {
    private static final long DOWNTIME_NANOS_MAX = 6_000_000_000L;
    private static final long PAUSE_NANOS_MAX = 8_000_000_000L;

    private final World world;
    private final SimCluster cluster;
    private final FaultState faultState;

    NodeFaults(World world, SimCluster cluster, FaultState faultState) {
        this.world = world;
        this.cluster = cluster;
        this.faultState = faultState;
    }

    /** Returns a uniformly random duration of at least 1 ms. */
    static long randomDuration(SplittableRandom random, long maxNanos) {
        return 1_000_000L + random.nextLong(maxNanos);
    }

    boolean crash(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        boolean happens = node.running();
        if (happens) {
            crash(node, randomDuration(random, DOWNTIME_NANOS_MAX));
        }
        return happens;
    }

    void crash(SimHost node, long downtimeNanos) {
        faultState.trace("kill -9 " + node.name());
        cluster.kill(node);
        world.after(downtimeNanos, () -> restart(node, StoreHealth.INTACT));
    }

    boolean stop(SplittableRandom random) {
        return stop(random, cluster.randomNode(random));
    }

    boolean stop(SplittableRandom random, SimHost node) {
        boolean happens = node.running();
        if (happens) {
            faultState.trace("stop " + node.name());
            cluster.stop(node, () -> restartLater(random, node, StoreHealth.INTACT));
        }
        return happens;
    }

    boolean pause(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        faultState.trace("pause " + node.name());
        cluster.pause(node);
        world.after(randomDuration(random, PAUSE_NANOS_MAX), () -> cluster.resume(node));
        return true;
    }

    boolean hang(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        faultState.trace("the disk of " + node.name() + " hangs");
        cluster.hang(node);
        world.after(randomDuration(random, PAUSE_NANOS_MAX), () -> cluster.resume(node));
        return true;
    }

    void restartLater(SplittableRandom random, SimHost node, StoreHealth health) {
        world.after(randomDuration(random, DOWNTIME_NANOS_MAX), () -> restart(node, health));
    }

    void restart(SimHost node, StoreHealth health) {
        if (!node.running()) {
            faultState.trace("start " + node.name() + " " + health);
            cluster.startNode(node, health);
        }
    }
}
