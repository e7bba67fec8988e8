package io.ringkv.simulation;

import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.protocol.Formats;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.NoEarlyExpiry;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.client.IncrOrAppend;
import io.ringkv.simulation.client.SimClient;
import io.ringkv.simulation.client.SimCollectionClient;
import io.ringkv.simulation.client.SimLiveCopy;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.fault.FaultInjector;
import io.ringkv.simulation.history.GaveUpException;
import io.ringkv.simulation.history.Linearizability;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.messaging.MessagingClients;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;

/**
 * One seeded run. A cluster runs under load and faults, then all faults are healed and the cluster must converge.
 * Finally the history is checked for linearizability. The same seed gives the same run, event for event.
 */
public final class Simulation {
    private static final long SECOND = 1_000_000_000L;
    private static final int TRACE_MAX = 5_000;
    private static final int FINAL_ATTEMPTS = 5;

    /**
     * The outcome of a run.
     *
     * @param safetyViolated whether an invariant was violated, including a node's internal ones, or the history is not
     *     linearizable; a run can also fail without a safety violation
     */
    public record Outcome(
            SimSettings settings,
            List<String> problems,
            boolean safetyViolated,
            int operations,
            int overlapping,
            int unknown,
            long fingerprint,
            List<Operation> history,
            List<String> trace) {

        public boolean passed() {
            return problems.isEmpty();
        }

        /** Drops the parts that only a failed run needs, for callers that keep many outcomes. */
        public Outcome summary() {
            return passed()
                    ? new Outcome(
                            settings,
                            problems,
                            safetyViolated,
                            operations,
                            overlapping,
                            unknown,
                            fingerprint,
                            List.of(),
                            List.of())
                    : this;
        }

        public int overlapPercent() {
            return operations == 0 ? 0 : 100 * overlapping / operations;
        }
    }

    /** A trace event that is formatted only when it is read, because most events never are. */
    private record TraceEvent(long at, Object subject) {
        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%10.4f  %s", at / 1e9, subject);
        }
    }

    private final SimSettings settings;
    private final World world;
    private final SimCluster cluster;
    private final Convergence convergence;
    private final List<Operation> history = new ArrayList<>();
    private final List<IncrOrAppend> additions = new ArrayList<>();
    private final InferredOperations inferred;
    private final Deque<TraceEvent> trace = new ArrayDeque<>();
    private final List<String> problems = new ArrayList<>();
    private final FaultInjector faults;
    private final Workload workload;
    private boolean safetyViolated;

    public Simulation(SimSettings settings) {
        this.settings = settings;
        this.world = new World(settings.seed());
        Invariants invariants = new Invariants(
                settings.cluster().bounds(),
                settings.cluster().durability() == Durability.FSYNC,
                broken -> {
                    throw broken;
                });
        boolean evicts = settings.cluster().storeLimit().eviction() != Eviction.NOEVICTION;
        long clockErrorMs = settings.cluster().clockErrorMs();
        this.inferred = new InferredOperations(invariants.storedValues(), clockErrorMs, evicts);
        if (!evicts) {
            invariants.add(new NoEarlyExpiry(
                    invariants.storedValues(),
                    SimClient::onlyExpires,
                    () -> world.now() / 1_000_000 + clockErrorMs));
        }
        SimNetwork network = new SimNetwork(world, settings, invariants);
        this.cluster = new SimCluster(world, settings, network, invariants, this::trace);
        this.convergence = new Convergence(settings, cluster);
        this.faults = new FaultInjector(world, settings, network, cluster, this::trace);
        this.workload = new Workload(
                world, settings, network, cluster, invariants, evicts, this::record, this::record);
    }

    private void trace(Object subject) {
        trace.add(new TraceEvent(world.now(), subject));
        if (trace.size() > TRACE_MAX) {
            trace.remove();
        }
    }

    private void record(Operation operation) {
        history.add(operation);
        world.addToFingerprint(operation.kind().name().hashCode() * 31L
                + operation.status().name().hashCode());
        world.addToFingerprint(operation.called());
        trace(operation);
    }

    private void record(IncrOrAppend addition) {
        additions.add(addition);
        world.addToFingerprint(addition.called());
        trace(addition);
    }

    /** Runs the simulation to its end, and checks the history. */
    public Outcome run() {
        try {
            faults.prepare();
            if (settings.isUpgraded()) {
                cluster.holdFormat(Formats.PREVIOUS);
            }
            cluster.startAll();
            waitFor("the cluster to form", 30 * SECOND, convergence::everySlotServed);
            waitFor(
                    "the change feed subscription to start",
                    30 * SECOND,
                    workload.subscriber()::hasCursor);
            faults.start();
            world.after(settings.seconds() * SECOND / 3, cluster::releaseFormat);
            long end = world.now() + settings.seconds() * SECOND;
            workload.start(end);
            world.runUntil(end);
            heal();
        } catch (SafetyViolation e) {
            addViolations(List.of(String.valueOf(e.getMessage())));
        } catch (RuntimeException e) {
            safetyViolated |= e instanceof InvariantViolation;
            problems.add("an exception: " + e);
            java.io.StringWriter stack = new java.io.StringWriter();
            e.printStackTrace(new java.io.PrintWriter(stack));
            trace(stack.toString());
        }
        workload.abandon();
        List<Operation> fullHistory = new ArrayList<>(history);
        try {
            fullHistory.addAll(inferred.operations(additions));
            checkLinearizability(fullHistory);
        } catch (SafetyViolation e) {
            addViolations(List.of(String.valueOf(e.getMessage())));
        }
        return new Outcome(
                settings,
                problems,
                safetyViolated,
                history.size(),
                overlapping(),
                unknown(),
                world.fingerprint(),
                List.copyOf(fullHistory),
                trace.stream().map(TraceEvent::toString).toList());
    }

    private void heal() {
        faults.stop();
        trace("everything is healed");
        waitFor("every client to be answered", convergence.boundNanos(), workload::idle);
        waitFor(
                "every slot to be served by replicas in sync, and nothing in flight",
                convergence.boundNanos(),
                convergence::reached);
        convergence.requireEqualBytes();
        convergence.requireNothingRepaired();
        List<SimClient> clients = workload.clients();
        for (String key : workload.keys()) {
            for (SimClient client : clients.subList(0, Math.min(2, clients.size()))) {
                requireReply(client, "the last read of " + key, () -> client.read(key));
                requireReply(client, "a write of " + key, () -> client.write(key));
            }
        }
        workload.subscriber().stayConnected();
        waitFor(
                "the subscriber to receive every change",
                convergence.boundNanos(),
                workload.subscriber()::matchesCluster);
        requireUsersEverywhere();
        requireCollectionsIntact();
        MessagingClients messaging = workload.messaging();
        if (messaging != null) {
            addViolations(messaging.finish(convergence.boundNanos()));
        }
        TransactionClients transactions = workload.transactions();
        if (transactions != null) {
            addViolations(transactions.finish(convergence.boundNanos()));
            auditPages();
        }
        SimLiveCopy copy = workload.liveCopy();
        if (copy != null) {
            copy.compare();
            waitFor(
                    "the live copy to equal the cluster",
                    convergence.boundNanos(),
                    copy::matchesCluster);
        }
    }

    private void addViolations(List<String> violations) {
        safetyViolated |= !violations.isEmpty();
        problems.addAll(violations);
    }

    private void requireCollectionsIntact() {
        SimCollectionClient client = workload.collections();
        if (client == null) {
            return;
        }
        long before = client.checks();
        for (int tries = 0; client.checks() == before; tries++) {
            if (tries == FINAL_ATTEMPTS) {
                throw new IllegalStateException(
                        "the collections cannot be read after all faults were healed");
            }
            client.move(0);
            waitFor("the last check of the collections", 20 * SECOND, client::idle);
        }
        auditPages();
    }

    private void auditPages() {
        long until = world.now() + convergence.boundNanos();
        while (!PageAudit.problems(cluster).isEmpty() && world.now() < until) {
            world.runUntil(world.now() + SECOND);
        }
        addViolations(PageAudit.problems(cluster));
    }

    /** Requires that a change of the user list reaches every node. */
    private void requireUsersEverywhere() {
        for (int tries = 0; tries < FINAL_ATTEMPTS && !usersAreEverywhere(); tries++) {
            cluster.createUser(cluster.nodes().get(tries % cluster.nodes().size()));
            long until = world.now() + 5 * SECOND;
            waitFor(
                    "the users to reach every node",
                    20 * SECOND,
                    () -> usersAreEverywhere() || world.now() > until);
        }
        if (!usersAreEverywhere()) {
            throw new IllegalStateException("a change of the users does not reach every node");
        }
    }

    private boolean usersAreEverywhere() {
        return cluster.members().stream()
                .filter(node -> node.actor() != null)
                .allMatch(node -> cluster.core(node).catalogVersion() > 0);
    }

    /**
     * Requires a successful reply from the healed cluster. It may take several attempts, because the network still
     * loses packets, and connections may break.
     */
    private void requireReply(SimClient client, String subject, Runnable sendRequest) {
        for (int tries = 0; tries < FINAL_ATTEMPTS; tries++) {
            sendRequest.run();
            waitFor(subject, 20 * SECOND, client::idle);
            Operation.Status status = history.get(history.size() - 1).status();
            if (status == Operation.Status.OK || status == Operation.Status.CONFLICT) {
                return;
            }
        }
        throw new IllegalStateException(
                subject + " failed after all faults were healed; " + convergence.diagnosis());
    }

    private void waitFor(String subject, long limit, java.util.function.BooleanSupplier condition) {
        long until = world.now() + limit;
        while (!condition.getAsBoolean()) {
            if (world.now() >= until) {
                convergence.requireInSyncReplicasEqual();
                throw new IllegalStateException("waited too long for " + subject + "; "
                        + convergence.diagnosis() + workload.describeWaiting());
            }
            world.runUntil(world.now() + 50_000_000L);
        }
    }

    private void checkLinearizability(List<Operation> fullHistory) {
        try {
            for (Linearizability.Violation violation : Linearizability.check(fullHistory)) {
                safetyViolated = true;
                problems.add(violation.toString());
            }
        } catch (GaveUpException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
    }

    private int unknown() {
        return (int) history.stream()
                .filter(operation -> operation.status() == Operation.Status.UNKNOWN)
                .count();
    }

    private int overlapping() {
        int overlapping = 0;
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.get(i);
            for (int j = Math.max(0, i - 40); j < Math.min(history.size(), i + 40); j++) {
                if (i != j
                        && operation.key().equals(history.get(j).key())
                        && operation.overlaps(history.get(j))) {
                    overlapping++;
                    break;
                }
            }
        }
        return overlapping;
    }
}
