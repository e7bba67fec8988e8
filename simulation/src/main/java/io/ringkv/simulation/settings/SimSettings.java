package io.ringkv.simulation.settings;

import io.ringkv.hashing.Slots;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.simulation.settings.WorkloadSettings.Ids;
import io.ringkv.simulation.settings.WorkloadSettings.LevelAll;
import io.ringkv.simulation.settings.WorkloadSettings.Mix;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * All settings of one run. They are drawn at random from its seed, and printed first.
 *
 * @param seconds how long faults are injected, after which all are healed
 * @param hunted the rule for whose hunt the settings were drawn, even if it is enabled again; null in an ordinary run
 */
public record SimSettings(
        long seed,
        Layout layout,
        ClusterSettings cluster,
        NetworkSettings network,
        WorkloadSettings workload,
        FaultSettings faults,
        long seconds,
        Rules rules,
        @Nullable Rule hunted) {
    /** Half of all runs have one coordinator, as most clusters do. */
    private static final int[] COORDINATOR_COUNTS = {1, 1, 1, 3, 3, 5};

    private static final Layout[] LAYOUTS = {
        Layout.COLOCATED, Layout.COLOCATED, Layout.SPREAD, Layout.SPREAD, Layout.RELAXED
    };

    private static final long MS = 1_000_000L;
    private static final long SECOND = 1_000 * MS;

    /** Draws the settings. The seed alone is enough to repeat a run. */
    public static SimSettings draw(long seed, long seconds, Rules rules) {
        SplittableRandom random = new SplittableRandom(seed * 0x9E3779B97F4A7C15L + 1);
        ClusterSettings cluster = ClusterSettings.draw(random.split());
        Layout layout = LAYOUTS[separateStream(seed, 6).nextInt(LAYOUTS.length)];
        if (rules.disabled() == null && seed % 20 == 9) {
            // As a standalone server runs.
            cluster = cluster.sized(cluster.nodes(), 1);
            layout = Layout.COLOCATED;
        }
        NetworkSettings network = NetworkSettings.draw(random.split());
        WorkloadSettings workload = WorkloadSettings.draw(random.split());
        FaultSettings faults =
                FaultSettings.draw(random.split(), cluster.replicas(), cluster.survivesPowerCut());
        Rule hunted = rules.disabled();
        SimSettings drawn = new SimSettings(
                seed, layout, cluster, network, workload, faults, seconds, rules, hunted);

        long leaseNanos =
                separateStream(seed, 4).nextInt(3) == 0 ? NodeTiming.DEFAULT.leaseNanos() : 0;
        return hunted == null
                ? drawn.cluster(cluster.withLeases(leaseNanos).withStoreLimit(storeLimit(seed)))
                        .faults(faults.withRare(separateStream(seed, 3), cluster))
                        .coordinators(COORDINATOR_COUNTS[
                                coordinatorStream(seed).nextInt(COORDINATOR_COUNTS.length)])
                : new MutationSettings(
                                drawn.cluster(cluster.withSlots(ClusterSettings.SLOTS_MIN)),
                                random.split())
                        .without(hunted);
    }

    /** In one run of six, the store limit is too small for all keys. */
    private static StoreLimit storeLimit(long seed) {
        SplittableRandom random = separateStream(seed, 5);
        return random.nextInt(6) == 0
                ? new StoreLimit(50 + random.nextInt(250), Eviction.ALLKEYS_LRU)
                : StoreLimit.NONE;
    }

    private static SplittableRandom coordinatorStream(long seed) {
        return separateStream(seed, 2);
    }

    /** Returns a separate random stream, so that adding a setting leaves all other random choices unchanged. */
    private static SplittableRandom separateStream(long seed, int number) {
        return new SplittableRandom(seed * 0x9E3779B97F4A7C15L + number);
    }

    /** Sets the number of coordinators, and the faults that need several of them. */
    public SimSettings coordinators(int count) {
        SplittableRandom random = coordinatorStream(seed).split();
        return new SimSettings(
                seed,
                layout,
                cluster.withCoordinators(count),
                network,
                workload,
                count == 1 ? faults.withoutGroupFaults() : faults.withGroupFaults(random),
                seconds,
                rules,
                hunted);
    }

    /** Returns settings with three nodes, a fast network, and no faults. */
    public static SimSettings quiet(long seed, Rules rules) {
        return new SimSettings(
                seed,
                Layout.SPREAD,
                new ClusterSettings(
                        3,
                        3,
                        Durability.FSYNC,
                        4096,
                        20 * SECOND,
                        5 * MS,
                        1_000,
                        3_600_000,
                        ClusterSettings.LONGER_THAN_A_RUN,
                        1,
                        0,
                        Slots.COUNT,
                        StoreLimit.NONE),
                new NetworkSettings(MS, 0, 0, 1, 15 * SECOND),
                new WorkloadSettings(
                        1, 1, 10, 100, new Mix(50, 50, 0), new Ids(0, 0), new LevelAll(0, 0)),
                FaultSettings.NONE,
                60,
                rules,
                rules.disabled());
    }

    public SimSettings faults(Collection<Fault> kept) {
        return faults(faults.only(kept::contains));
    }

    SimSettings faults(FaultSettings newFaults) {
        return new SimSettings(
                seed, layout, cluster, network, workload, newFaults, seconds, rules, hunted);
    }

    public SimSettings seconds(long newSeconds) {
        return new SimSettings(
                seed, layout, cluster, network, workload, faults, newSeconds, rules, hunted);
    }

    public SimSettings layout(Layout newLayout) {
        return new SimSettings(
                seed, newLayout, cluster, network, workload, faults, seconds, rules, hunted);
    }

    public SimSettings clients(int clients) {
        return workload(workload.clients(clients));
    }

    SimSettings workload(WorkloadSettings newWorkload) {
        return new SimSettings(
                seed, layout, cluster, network, newWorkload, faults, seconds, rules, hunted);
    }

    /**
     * Sets the size of the cluster, and drops faults that the cluster is not guaranteed to survive with fewer replicas.
     */
    public SimSettings sized(int nodes, int replicas) {
        ClusterSettings other = cluster.sized(nodes, replicas);
        return cluster(other).faults(faults.survivable(other.replicas(), other.survivesPowerCut()));
    }

    public SimSettings cluster(ClusterSettings newCluster) {
        return new SimSettings(
                seed, layout, newCluster, network, workload, faults, seconds, rules, hunted);
    }

    public SimSettings network(NetworkSettings newNetwork) {
        return new SimSettings(
                seed, layout, cluster, newNetwork, workload, faults, seconds, rules, hunted);
    }

    /** Returns the same run under other rules. */
    public SimSettings rules(Rules newRules) {
        return new SimSettings(
                seed, layout, cluster, network, workload, faults, seconds, newRules, hunted);
    }

    /** Returns the scrub period. A run with a disabled rule has no scrubs, because they would repair the damage. */
    public long scrubNanos() {
        return comparesReplicas() ? cluster.scrubNanos() : ClusterSettings.LONGER_THAN_A_RUN;
    }

    /**
     * Returns the clients' settings. With a disabled rule, no read triggers a replica comparison, for the same reason.
     */
    public WorkloadSettings effectiveWorkload() {
        return comparesReplicas() ? workload : workload.withoutReadsAtLevelAll();
    }

    /** Whether replicas are compared: if no rule is disabled, or if the disabled rule is about that comparison. */
    private boolean comparesReplicas() {
        return hunted == null || hunted == Rule.B2;
    }

    /** Whether a client uses collections: in one run of three, because their pages cost simulation time. */
    public boolean usesCollections() {
        return hunted == null
                ? seed % 3 == 1
                : hunted == Rule.C1 || hunted == Rule.C2 || hunted == Rule.C3;
    }

    /** Whether the cluster starts in the previous format, and raises it among the faults: in one run of seven. */
    public boolean isUpgraded() {
        return hunted == null && seed % 7 == 5;
    }

    public boolean usesSearch() {
        return hunted == null ? seed % 4 == 2 : hunted.name().startsWith("N");
    }

    public boolean usesLiveCopy() {
        return hunted == null && seed % 5 >= 3;
    }

    /** Whether clients wait, subscribe and cache: in another run of three. */
    public boolean usesMessages() {
        return hunted == null
                ? seed % 3 == 2
                : Stream.of(Rule.K2, Rule.K3, Rule.K4, Rule.K5, Rule.P1, Rule.P3, Rule.P4)
                        .anyMatch(hunted::equals);
    }

    /** Whether further clients check the order of events. They join a third of the runs that use messages. */
    public boolean checksEventOrder() {
        return hunted == null && seed % 9 == 8;
    }

    /** Whether clients run transactions across slots: in about half of the runs. */
    public boolean usesTransactions() {
        return hunted == null ? seed % 3 == 0 || seed % 5 == 4 : hunted.name().matches("[OSX]\\d+");
    }

    /** Whether the cluster must behave like one Redis throughout. */
    public boolean isStrict() {
        return layout.crossSlot() == CrossSlot.STRICT;
    }

    /** Whether a Redis client sends pipelines, and accepts no error without an excuse. */
    public boolean usesPipelines() {
        return hunted == null || hunted.name().startsWith("R");
    }

    /** Returns the time of one sync of a disk. */
    public long syncNanos(SplittableRandom random) {
        return 200_000 + random.nextLong(cluster.syncNanosMax());
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + seconds + " s of faults, " + rules
                + ", " + layout.name().toLowerCase(Locale.ROOT) + (isUpgraded() ? ", upgraded" : "")
                + "\n  cluster: "
                + cluster + "\n  network: " + network + "\n  workload: " + workload + "\n  faults: "
                + faults;
    }
}
