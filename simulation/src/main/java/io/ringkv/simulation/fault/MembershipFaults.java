package io.ringkv.simulation.fault;

import static io.ringkv.simulation.fault.NodeFaults.randomDuration;

import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Membership changes, which are injected like faults: nodes join and leave, the replica count changes, and an operator
 * often changes the plan.
 */
final class MembershipFaults {
    private static final int EXTRA_NODES_MAX = 2;
    private static final int SHARDS_MAX = 3;
    private static final long UNDO_DELAY_NANOS_MAX = 15_000_000_000L;
    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final List<String> ZONES = List.of("", "a", "b", "c");
    private static final List<String> COLOCATION_MODES = List.of("on", "off", "auto");

    private final World world;
    private final SimCluster cluster;
    private final FaultState faultState;
    private final NodeFaults nodes;
    private final ClusterSettings settings;
    private final List<Removal> removals = new ArrayList<>();

    MembershipFaults(
            World world,
            SimCluster cluster,
            FaultState faultState,
            NodeFaults nodes,
            ClusterSettings settings) {
        this.world = world;
        this.cluster = cluster;
        this.faultState = faultState;
        this.nodes = nodes;
        this.settings = settings;
    }

    boolean grow() {
        if (cluster.nodes().size() < settings.nodes() + EXTRA_NODES_MAX) {
            SimHost node = cluster.addNode();
            faultState.trace(node.name() + " joins");
            cluster.startNode(node, StoreHealth.EMPTY);
        }
        return true;
    }

    boolean drain(SplittableRandom random) {
        String node = cluster.randomNode(random).name();
        faultState.sendAsOperator(Request.builder(Verb.DRAIN).argument(node));
        world.after(
                randomDuration(random, 2 * UNDO_DELAY_NANOS_MAX),
                () -> faultState.sendAsOperator(
                        Request.builder(Verb.DRAIN).option(Option.CANCEL).argument(node)));
        return true;
    }

    /** Gives a node another weight and zone. They take effect at its next start, however the current process exits. */
    boolean relocate(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        SimCluster.Site site =
                new SimCluster.Site(1 + random.nextInt(3), ZONES.get(random.nextInt(ZONES.size())));
        faultState.trace(node.name() + " will restart with " + site);
        cluster.setSite(node, site);
        return nodes.stop(random, node);
    }

    void drawShards(SplittableRandom random) {
        cluster.nodes().forEach(node -> cluster.setShards(node, 1 + random.nextInt(SHARDS_MAX)));
    }

    boolean reshard(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        boolean happens = node.running();
        if (happens) {
            int shards = 1 + random.nextInt(SHARDS_MAX);
            faultState.trace(node.name() + " will restart with " + shards + " shards");
            cluster.setShards(node, shards);
            nodes.crash(node, randomDuration(random, RETRY_NANOS));
        }
        return happens;
    }

    /** @param switchesCrossSlot whether that setting may change too, which must keep the guarantees of relaxed */
    boolean changeColocation(SplittableRandom random, boolean switchesCrossSlot) {
        if (switchesCrossSlot) {
            CrossSlot value = random.nextInt(3) == 0 ? CrossSlot.STRICT : CrossSlot.RELAXED;
            faultState.trace("cross-slot is set to " + value);
            cluster.coordinators().set(value);
        }
        colocate(COLOCATION_MODES.get(random.nextInt(COLOCATION_MODES.size())));
        return true;
    }

    void colocate(String mode) {
        faultState.trace("colocation is set to " + mode);
        cluster.coordinators().colocate(mode);
    }

    /** Sets the replica count to the configured number, or one more. */
    boolean changeReplicas(SplittableRandom random) {
        int changeReplicas = settings.replicas() + random.nextInt(2);
        faultState.sendAsOperator(
                Request.builder(Verb.SET_REPLICAS).argument(Integer.toString(changeReplicas)));
        return true;
    }

    /**
     * Removes a node: either gracefully, or by force after it has lost its disk. The node stays if the others are too
     * few for the replica count.
     */
    boolean remove(SplittableRandom random) {
        SimHost node = cluster.randomNode(random);
        boolean forced = random.nextBoolean();
        boolean possible = cluster.nodes().size() > settings.replicas();
        boolean happens = possible
                && node.running()
                && removals.stream().noneMatch(removal -> removal.isRemoving(node))
                && (!forced || faultState.reserveReplicaLoss());
        if (happens) {
            Removal removal = new Removal(world, cluster, faultState, nodes, node, forced);
            removals.add(removal);
            removal.begin();
        }
        return happens || !possible;
    }

    /** Pauses or cancels moves, and later resumes them. Every slot then starts a new term, as before a restore. */
    boolean interruptRebalance(SplittableRandom random) {
        faultState.sendAsOperator(Request.builder(Verb.REBALANCE)
                .option(Option.THROTTLE, random.nextLong(2_000))
                .argument(random.nextBoolean() ? "PAUSE" : "CANCEL"));
        world.after(randomDuration(random, UNDO_DELAY_NANOS_MAX), () -> {
            faultState.sendAsOperator(Request.builder(Verb.REBALANCE).argument("START"));
            faultState.sendAsOperator(Request.builder(Verb.RAISE_EPOCH).argument("2000000000"));
        });
        return true;
    }

    /** Cancels removals and resumes rebalancing, and repeats these requests so that the cluster converges. */
    void settle() {
        removals.forEach(Removal::settle);
        cluster.coordinators()
                .sendAsOperator(Request.builder(Verb.REBALANCE).argument("PLAN").build());
        faultState.sendAsOperator(
                Request.builder(Verb.REBALANCE).option(Option.THROTTLE, 0).argument("START"));
        world.after(RETRY_NANOS, this::settle);
    }
}
