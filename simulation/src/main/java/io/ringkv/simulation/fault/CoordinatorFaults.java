package io.ringkv.simulation.fault;

import static io.ringkv.simulation.fault.NodeFaults.randomDuration;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.cluster.SimCoordinators;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.List;
import java.util.SplittableRandom;

/** Faults of coordinators: crashes, power cuts, disk loss, network partitions, and loss of leadership. */
final class CoordinatorFaults {
    private static final long DOWNTIME_NANOS_MAX = 8_000_000_000L;
    private static final long CUT_NANOS_MAX = 8_000_000_000L;
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final World world;
    private final SimCluster cluster;
    private final SimCoordinators coordinators;
    private final SimNetwork network;
    private final FaultState faultState;

    CoordinatorFaults(World world, SimCluster cluster, SimNetwork network, FaultState faultState) {
        this.world = world;
        this.cluster = cluster;
        this.coordinators = cluster.coordinators();
        this.network = network;
        this.faultState = faultState;
    }

    /**
     * Lets an operator remove a coordinator. It restarts with an empty directory, and the operator retries adding it
     * until it is a member again.
     */
    boolean replace(SplittableRandom random) {
        SimHost coordinator = randomCoordinator(random);
        boolean happens = coordinator.running()
                && coordinators.member(coordinator).inGroup()
                && othersHaveTheirDisks(coordinator);
        if (happens) {
            sendAsOperator(Verb.REMOVE_COORDINATOR, coordinator.name());
            world.after(
                    randomDuration(random, DOWNTIME_NANOS_MAX), () -> restartEmpty(coordinator));
        }
        return happens;
    }

    private void restartEmpty(SimHost coordinator) {
        if (!coordinators.member(coordinator).inGroup()) {
            coordinators.kill(coordinator);
            faultState.trace("start " + coordinator.name() + " with an empty directory");
            coordinators.start(coordinator);
            addUntilMember(coordinator);
        }
    }

    private void addUntilMember(SimHost coordinator) {
        if (!coordinators.member(coordinator).inGroup()) {
            sendAsOperator(
                    Verb.ADD_COORDINATOR,
                    coordinator.name(),
                    coordinator.name(),
                    Integer.toString(coordinator.port()));
            world.after(RETRY_NANOS, () -> addUntilMember(coordinator));
        }
    }

    private void sendAsOperator(Verb verb, String... words) {
        Request.Builder request = Request.builder(verb);
        List.of(words).forEach(request::argument);
        faultState.sendAsOperator(request);
    }

    private SimHost randomCoordinator(SplittableRandom random) {
        List<SimHost> all = coordinators.all();
        return all.size() == 1 ? all.get(0) : all.get(random.nextInt(all.size()));
    }

    boolean crash(SplittableRandom random) {
        SimHost coordinator = randomCoordinator(random);
        boolean happens = coordinator.running();
        if (happens) {
            faultState.trace("kill -9 " + coordinator.name());
            killForAWhile(coordinator, random, false);
        }
        return happens;
    }

    /** Cuts the power of all coordinators, as part of a power cut of all machines. */
    void cutPower(SplittableRandom random) {
        for (SimHost coordinator : coordinators.all()) {
            if (coordinator.running()) {
                faultState.trace(coordinator.name() + " loses power");
                killForAWhile(coordinator, random, false);
            }
        }
    }

    /**
     * Destroys a coordinator's disk. A single coordinator is rebuilt from the nodes. A group loses one disk at a time,
     * and brings that member up to date.
     */
    boolean destroyDisk(SplittableRandom random) {
        SimHost coordinator = randomCoordinator(random);
        boolean happens = coordinator.running()
                && (isSingleCoordinator()
                        ? faultState.reserveMultipleLosses()
                        : othersHaveTheirDisks(coordinator));
        if (happens) {
            faultState.trace(coordinator.name() + " loses its disk");
            killForAWhile(coordinator, random, true);
        }
        return happens;
    }

    private boolean isSingleCoordinator() {
        return coordinators.all().size() == 1;
    }

    /** Whether all other members have their disks, and are a majority. With fewer disks, safety is not guaranteed. */
    private boolean othersHaveTheirDisks(SimHost excluded) {
        List<SimHost> group = coordinators.all().stream()
                .filter(candidate -> coordinators.member(candidate).inGroup())
                .toList();
        List<SimHost> others =
                group.stream().filter(candidate -> candidate != excluded).toList();
        return others.size() > group.size() / 2
                && others.stream()
                        .allMatch(other ->
                                other.running() && coordinators.member(other).votes());
    }

    boolean deposeLeader() {
        coordinators.log().loseLeader();
        return true;
    }

    /**
     * Partitions a coordinator from others, in one direction or both, or pauses it so that it resumes with stale state.
     */
    boolean cut(SplittableRandom random) {
        SimHost coordinator = randomCoordinator(random);
        long time = randomDuration(random, CUT_NANOS_MAX);
        if (random.nextInt(3) == 0) {
            faultState.trace("pause " + coordinator.name());
            coordinator.pause();
            world.after(time, coordinator::resume);
            return true;
        }
        boolean bothWays = random.nextBoolean();
        faultState.trace("cut off " + coordinator.name() + (bothWays ? " both ways" : " one way"));
        for (SimHost other : coordinators.all()) {
            if (other != coordinator && random.nextInt(4) != 0) {
                network.cuts().cut(coordinator, other);
                if (bothWays) {
                    network.cuts().cut(other, coordinator);
                }
            }
        }
        // The partitioned coordinator must build a status report without hearing from the others.
        world.after(
                time - time / 10, () -> coordinators.send(coordinator, Request.of(Verb.STATUS)));
        world.after(time, network.cuts()::healAll);
        return true;
    }

    private void killForAWhile(SimHost coordinator, SplittableRandom random, boolean diskLost) {
        coordinators.kill(coordinator);
        if (diskLost && !isSingleCoordinator()) {
            coordinators.member(coordinator).loseDisk();
        }
        world.after(randomDuration(random, DOWNTIME_NANOS_MAX), () -> {
            if (!coordinator.running()) {
                restart(coordinator, diskLost);
            }
            if (diskLost && isSingleCoordinator()) {
                faultState.awaitSync();
            }
        });
    }

    /** Restarts a coordinator. An interrupted rebuild starts again. */
    private void restart(SimHost coordinator, boolean diskLost) {
        boolean anyNodeHasView = cluster.nodes().stream().anyMatch(cluster.disks()::hasView);
        if (isSingleCoordinator()
                && anyNodeHasView
                && (diskLost || coordinators.log().isEmpty())) {
            faultState.trace("rebuild coordinator");
            coordinators.rebuild();
        } else {
            faultState.trace("start " + coordinator.name());
            coordinators.start(coordinator);
        }
    }
}
