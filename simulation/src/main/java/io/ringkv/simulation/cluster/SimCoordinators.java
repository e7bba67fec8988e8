package io.ringkv.simulation.cluster;

import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimLog;
import io.ringkv.simulation.world.SimLogMember;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** The simulated coordinators and the log that they share. This class also sends them operator requests. */
public final class SimCoordinators {
    /** A connection whose replies are dropped. */
    static final long NO_CONNECTION = -1;

    private static final int VIRTUAL_NODES = 100;

    private final World world;
    private final SimSettings settings;
    private final SimNetwork network;
    private final Invariants invariants;
    private final Consumer<String> trace;
    private final SimLog log;
    private final SlotSet slots;
    private final List<SimHost> all = new ArrayList<>();
    private final Map<Long, Integer> viewHashByEpoch = new HashMap<>();
    /** The last view that each coordinator adopted. */
    private final Map<String, View> lastViews = new HashMap<>();

    private int operatorRequestCount;
    private LongSupplier epochSkips;

    SimCoordinators(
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
        this.epochSkips = () -> world.machines()
                .nextLong(CoordinatorConfig.EPOCH_JUMP_MIN, CoordinatorConfig.EPOCH_JUMP_MAX);
        this.log = new SimLog(world, settings, network.cuts()::isCut);
        this.slots = settings.cluster().slotSet();
        for (int i = 1; i <= settings.cluster().coordinators(); i++) {
            add(settings.cluster().coordinators() == 1 ? "coordinator" : "c" + i);
        }
    }

    private void add(String name) {
        SimHost host =
                new SimHost(world, name, SimCluster.PORT, settings.cluster().driftPpm());
        all.add(host);
        log.join(host);
        network.add(host);
        host.onTurnEnd(core -> checkView(name, ((CoordinatorCore) core).view()));
    }

    /** Checks that an epoch has only one view, whichever coordinator adopts it, and however late. */
    private void checkView(String name, View view) {
        if (lastViews.put(name, view) == view) {
            return;
        }
        if (all.size() == 1) {
            invariants.viewChanged(view);
            return;
        }
        int hash = Arrays.hashCode(ViewCodec.encode(view));
        Integer known = viewHashByEpoch.putIfAbsent(view.epoch(), hash);
        if (known == null) {
            invariants.viewChanged(view);
        } else if (known != hash) {
            throw new SafetyViolation("two views of epoch " + view.epoch());
        }
    }

    public List<SimHost> all() {
        return all;
    }

    /** Returns the only coordinator, or the first. */
    public SimHost first() {
        return all.get(0);
    }

    /** Returns the coordinator's member of the log. */
    public SimLogMember member(SimHost coordinator) {
        return log.members().get(all.indexOf(coordinator));
    }

    public SimLog log() {
        return log;
    }

    // ---- starting and killing

    public void start() {
        start(first());
    }

    public void start(SimHost coordinator) {
        boot(coordinator, core -> {});
    }

    /** Sets how many epochs each later start skips. */
    public void setEpochSkip(long epochs) {
        epochSkips = () -> epochs;
    }

    /** Starts the only coordinator after the loss of its disk. Its metadata is rebuilt from the nodes' views. */
    public void rebuild() {
        log.wipe();
        boot(first(), core -> core.rebuild(Set.of()));
    }

    void createIn(int format) {
        Settings stored = Settings.NONE.with(
                Setting.CROSS_SLOT, settings.layout().crossSlot().toString());
        log.startWith(new LogEntry(
                        0,
                        List.of(
                                new MetadataRecord.ClusterCreated(
                                        "sim", "", replicas(), VIRTUAL_NODES),
                                new MetadataRecord.FormatRaised(format),
                                new MetadataRecord.CatalogChanged(Catalog.NONE.with(stored)),
                                new MetadataRecord.TargetSet(Target.NONE
                                        .withReplicas(replicas())
                                        .withColocation(settings.layout().colocation()))))
                .encode());
    }

    private int replicas() {
        return Math.min(settings.cluster().replicas(), settings.cluster().nodes());
    }

    private void boot(SimHost coordinator, Consumer<CoordinatorCore> prepare) {
        CoordinatorConfig config = new CoordinatorConfig(
                "sim",
                "",
                replicas(),
                VIRTUAL_NODES,
                60_000_000_000L,
                3_000_000_000L,
                60_000_000_000L,
                600_000_000_000L,
                false,
                "",
                epochSkips.getAsLong(),
                slots,
                settings.layout().colocation(),
                settings.layout().crossSlot());
        CoordinatorCore core = new CoordinatorCore(
                config,
                network.of(coordinator),
                member(coordinator),
                world::millis,
                what -> trace.accept(coordinator.name() + ": " + what));
        prepare.accept(core);
        coordinator.boot(core);
        member(coordinator).attach();
    }

    public void kill() {
        kill(first());
    }

    public void kill(SimHost coordinator) {
        // The nodes may get a view whose turn never ends.
        if (coordinator.actor() instanceof CoordinatorCore core) {
            checkView(coordinator.name(), core.view());
        }
        network.died(coordinator, false);
        coordinator.kill();
    }

    // ---- operator requests

    /** Accepts the loss of stores that are gone, if there are any. */
    public void acceptLoss() {
        sendAsOperator(Request.builder(Verb.ACCEPT_LOSS)
                .argument(Long.toString(view().epoch()))
                .build());
    }

    /**
     * Sends an operator request to the next coordinator, round-robin; the request is lost if that coordinator is down.
     * Removed coordinators are skipped, because they only redirect to the others.
     */
    public void sendAsOperator(Request request) {
        List<SimHost> group =
                all.stream().filter(candidate -> member(candidate).inGroup()).toList();
        send(group.get(operatorRequestCount++ % group.size()), request);
    }

    /** Sends a request to a coordinator, if it is running. The reply is dropped. */
    public void send(SimHost coordinator, Request request) {
        coordinator.deliver(core -> core.request(coordinator.clock(), NO_CONNECTION, 0, request));
    }

    // ---- state

    /** Returns the slots of the cluster. */
    public SlotSet slots() {
        return slots;
    }

    /** Returns the leader's core, or else the running core with the newest epoch; null if no coordinator is running. */
    private @Nullable CoordinatorCore leadingCore() {
        SimLogMember leader = log.leader();
        if (leader != null && leader.host().actor() instanceof CoordinatorCore core) {
            return core;
        }
        CoordinatorCore newest = null;
        for (SimHost host : all) {
            if (host.actor() instanceof CoordinatorCore core
                    && (newest == null || core.view().epoch() > newest.view().epoch())) {
                newest = core;
            }
        }
        return newest;
    }

    View view() {
        CoordinatorCore core = leadingCore();
        return core == null ? View.none() : core.view();
    }

    /** Returns the number of slots whose replica set differs from the planned one. */
    public int slotsToMove() {
        CoordinatorCore core = leadingCore();
        return core == null ? SlotSet.SLOTS : core.slotsToMove();
    }

    public void set(CrossSlot value) {
        sendAsOperator(Request.builder(Verb.SET_CONFIG)
                .argument(Setting.CROSS_SLOT.toString())
                .argument(value.toString())
                .build());
    }

    /** Does what {@code kv rebalance start --colocate=mode} does. */
    public void colocate(String mode) {
        sendAsOperator(Request.builder(Verb.REBALANCE)
                .option(Option.COLOCATE, mode)
                .argument("START")
                .build());
    }
}
