package io.ringkv.simulation.fault;

import static io.ringkv.simulation.fault.NodeFaults.randomDuration;

import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.Partitions;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Faults of the network: connections break, and machines are partitioned from others, in one direction or both. */
final class NetworkFaults {
    private static final long CUT_NANOS_MAX = 8_000_000_000L;

    /** A node that is unreachable for longer is usually replaced as primary. */
    private static final long FAILOVER_NANOS = 3_000_000_000L;

    private static final long PARTITION_NANOS_MAX = 6_000_000_000L;
    private static final long SWITCH_NANOS_MAX = 3_000_000_000L;

    private final World world;
    private final SimNetwork network;
    private final Partitions cuts;
    private final SimCluster cluster;
    private final FaultState faultState;
    private final NodeFaults nodes;

    NetworkFaults(
            World world,
            SimNetwork network,
            SimCluster cluster,
            FaultState faultState,
            NodeFaults nodes) {
        this.world = world;
        this.network = network;
        this.cuts = network.cuts();
        this.cluster = cluster;
        this.faultState = faultState;
        this.nodes = nodes;
    }

    boolean breakConnection(SplittableRandom random) {
        network.breakRandomConnection(random);
        return true;
    }

    boolean cut(SplittableRandom random) {
        SimHost from = cluster.randomNode(random);
        boolean bothWays = random.nextBoolean();
        faultState.trace("cut off " + from.name() + (bothWays ? " both ways" : " one way"));
        for (SimHost to : cluster.nodes()) {
            if (to != from && random.nextInt(4) != 0) {
                cuts.cut(from, to);
                if (bothWays) {
                    cuts.cut(to, from);
                }
            }
        }
        if (random.nextBoolean()) {
            cluster.coordinators().all().stream()
                    .filter(to -> cluster.coordinators().all().size() == 1 || random.nextBoolean())
                    .forEach(to -> cuts.cut(from, to));
        }
        world.after(randomDuration(random, CUT_NANOS_MAX), cuts::healAll);
        return true;
    }

    /**
     * Partitions two nodes from each other, and one of them from the coordinators. That node learns of the new primary
     * only from nodes that reach both sides, and that know the new primary or soon will.
     */
    boolean partialPartition(SplittableRandom random) {
        List<SimHost> others = new ArrayList<>(cluster.nodes());
        SimHost one = others.remove(random.nextInt(others.size()));
        if (others.isEmpty() || cuts.any()) {
            return false;
        }
        SimHost other = others.get(random.nextInt(others.size()));
        faultState.trace("cut " + one.name() + " and " + other.name() + " apart");
        cuts.cutBothWays(one, other);
        cluster.coordinators().all().forEach(to -> cuts.cutBothWays(one, to));
        world.after(FAILOVER_NANOS + randomDuration(random, PARTITION_NANOS_MAX), cuts::healAll);
        return true;
    }

    /**
     * Isolates a node until the others replace it as primary. Then a second node switches to the isolated side of the
     * partition.
     */
    boolean split(SplittableRandom random) {
        List<SimHost> others = new ArrayList<>(cluster.nodes());
        SimHost one = others.remove(random.nextInt(others.size()));
        if (others.isEmpty() || cuts.any()) {
            return false;
        }
        SimHost switching = others.remove(random.nextInt(others.size()));
        others.addAll(cluster.coordinators().all());
        faultState.trace("cut off " + one.name() + " from all");
        cuts.cutBothWays(one, switching);
        others.forEach(other -> cuts.cutBothWays(one, other));
        world.after(FAILOVER_NANOS + randomDuration(random, SWITCH_NANOS_MAX), () -> {
            switchSides(random, switching, others);
            cuts.heal(one, switching);
        });
        return true;
    }

    private void switchSides(SplittableRandom random, SimHost node, List<SimHost> from) {
        if (faultState.isStopped()) {
            return;
        }
        faultState.trace("cut off " + node.name() + " too: it joins the isolated side");
        from.forEach(other -> cuts.cutBothWays(node, other));
        if (node.running() && random.nextBoolean()) {
            nodes.crash(node, randomDuration(random, SWITCH_NANOS_MAX));
        }
        world.after(randomDuration(random, PARTITION_NANOS_MAX), cuts::healAll);
    }
}
