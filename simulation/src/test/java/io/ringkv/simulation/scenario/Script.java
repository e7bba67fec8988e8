package io.ringkv.simulation.scenario;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.client.SimLiveCopy;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.history.Linearizability;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Drives a simulated cluster through a fixed schedule: three nodes, no random faults, and every step chosen by the
 * test. The clients' operations go into a history, which is checked like that of a random run.
 */
public final class Script {
    private static final long SECOND = 1_000_000_000L;
    private static final int FEW_SLOTS = 256;

    private final World world = new World(7);
    private final SimNetwork network;
    private final SimCluster cluster;
    private final List<Operation> history = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final List<SafetyViolation> broken = new ArrayList<>();
    private final List<String> logged = new ArrayList<>();
    private int clients;

    public Script(Rules rules) {
        this(fewSlots(rules));
    }

    /** Returns a quiet cluster with few slots. Forming one with all slots takes longer than most scenarios. */
    public static SimSettings fewSlots(Rules rules) {
        return withSlots(rules, FEW_SLOTS);
    }

    public static SimSettings withSlots(Rules rules, int slots) {
        SimSettings quiet = SimSettings.quiet(7, rules);
        return quiet.cluster(quiet.cluster().withSlots(slots));
    }

    /** Acknowledges writes before they are synced, for scenarios in which a power cut must lose some. */
    public static SimSettings unsynced(SimSettings settings) {
        return settings.cluster(settings.cluster().withDurability(Durability.OS));
    }

    /** Returns the number of slots in the cluster, those of the databases included. */
    public int slotCount() {
        return cluster.coordinators().slots().size();
    }

    /** Returns keys that start with the prefix and belong to slots of the cluster. */
    public List<String> keys(String prefix, int count) {
        return keys(prefix).limit(count).toList();
    }

    /** Returns an infinite stream of keys that start with the prefix and belong to the cluster's slots. */
    public Stream<String> keys(String prefix) {
        return Stream.iterate(0, i -> i + 1)
                .map(i -> prefix + i)
                .filter(key -> hasSlot(Slots.of(key.getBytes(StandardCharsets.UTF_8))));
    }

    private boolean hasSlot(int slot) {
        return cluster.coordinators().slots().contains(slot);
    }

    public Script(SimSettings settings) {
        this(settings, Formats.CURRENT);
    }

    /** Starts a cluster whose nodes report this format until {@link #upgrade}. */
    public Script(SimSettings settings, int format) {
        Invariants invariants = new Invariants(settings.cluster().bounds(), false, broken::add);
        network = new SimNetwork(world, settings, invariants);
        cluster = new SimCluster(world, settings, network, invariants, logged::add);
        if (format < Formats.CURRENT) {
            cluster.holdFormat(format);
        }
        cluster.startAll();
        waitFor(
                "the cluster to serve",
                () -> cluster.view().formed()
                        && cluster.nodes().stream()
                                .allMatch(node -> cluster.core(node).recovering() == 0
                                        && cluster.core(node).epoch()
                                                == cluster.view().epoch()));
        seconds(1);
    }

    public void upgrade() {
        cluster.releaseFormat();
    }

    /** Returns the messages that the processes have logged. */
    public List<String> logged() {
        return logged;
    }

    public SimCluster cluster() {
        return cluster;
    }

    /** Returns the nodes of a key's replica set: its primary first, then the others in ring order. */
    public List<SimHost> replicasOf(String key) {
        Assignment assignment =
                cluster.view().assignment(Slots.of(key.getBytes(StandardCharsets.UTF_8)));
        List<SimHost> replicaHosts = new ArrayList<>();
        replicaHosts.add(cluster.member(assignment.primary()));
        for (Disk voter : assignment.voters()) {
            if (!voter.node().equals(assignment.primary())) {
                replicaHosts.add(cluster.member(voter.node()));
            }
        }
        return replicaHosts;
    }

    /** Returns the wall-clock time that HELLO would put into a session id. */
    public long session() {
        return world.now() / 1_000_000;
    }

    /** Returns a key whose primary is this node. */
    public String keyOf(SimHost node) {
        return keys("key").filter(key -> primaryOf(key) == node).findFirst().orElseThrow();
    }

    /** Whether this node is the primary of every slot that prefers it. */
    public boolean isPrimaryOfAllPreferredSlots(SimHost node) {
        View view = cluster.view();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            Assignment assignment = view.assignment(slot);
            if (assignment != null
                    && assignment.voters().get(0).node().equals(node.name())
                    && !assignment.primary().equals(node.name())) {
                return false;
            }
        }
        return true;
    }

    /** Turns colocation on, and waits until database 0 is a consistency group. */
    public void colocate() {
        cluster.coordinators().colocate("on");
        waitFor(
                "database 0 to be colocated",
                () -> cluster.view().group().isOpen()
                        && cluster.members().stream()
                                .filter(SimHost::running)
                                .allMatch(this::serves));
        seconds(1);
    }

    public void set(CrossSlot value) {
        cluster.coordinators().set(value);
        seconds(1);
    }

    public SimHost primaryOf(String key) {
        return replicasOf(key).get(0);
    }

    /** Whether the node has the newest view and has finished term recovery for all its slots. */
    public boolean serves(SimHost node) {
        return cluster.core(node).epoch() == cluster.view().epoch()
                && cluster.core(node).recovering() == 0;
    }

    /** Returns the node's entry in the coordinator's view. */
    public Member memberOf(SimHost node) {
        return Objects.requireNonNull(cluster.view().member(node.name()), node.name());
    }

    /** Returns the seconds since the start of the run. */
    public double now() {
        return (double) world.now() / SECOND;
    }

    /** Partitions the two hosts from each other, in both directions. */
    public void cut(SimHost one, SimHost other) {
        network.cuts().cut(one, other);
        network.cuts().cut(other, one);
    }

    public void heal(SimHost one, SimHost other) {
        network.cuts().heal(one, other);
    }

    public void heal() {
        network.cuts().healAll();
    }

    public void seconds(double seconds) {
        world.runUntil(world.now() + (long) (seconds * SECOND));
    }

    public void waitFor(String what, BooleanSupplier condition) {
        long until = world.now() + 30 * SECOND;
        while (!condition.getAsBoolean()) {
            if (world.now() > until) {
                throw new AssertionError("waited too long for " + what);
            }
            seconds(0.01);
        }
    }

    /** Sends a PUT through one node, and waits for the reply. */
    public Reply put(SimHost node, String key, String value) {
        return change(Operation.Kind.PUT, node, putRequest(key, value), value);
    }

    /** Sends a PUT with {@code --if=absent} through one node, and waits for the reply. */
    public Reply putIfAbsent(SimHost node, String key, String value) {
        return change(
                Operation.Kind.CAS,
                node,
                putRequest(key, value).option(Option.IF, "absent"),
                value);
    }

    /** Sends a PUT through one node without waiting, and records its outcome as unknown. */
    public void putAndForget(SimHost node, String key, String value) {
        long called = begin();
        begin(node, putRequest(key, value).build());
        record(Operation.Kind.PUT, key, value, null, Operation.Status.UNKNOWN, called);
    }

    private static Request.Builder putRequest(String key, String value) {
        // A request with an epoch is not retried by its node, so the schedule alone decides its
        // outcome.
        return Request.builder(Verb.PUT)
                .option(Option.EPOCH, 0)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8));
    }

    private Reply change(Operation.Kind kind, SimHost node, Request.Builder request, String value) {
        long called = begin();
        Reply reply = call(node, request.build());
        Operation.Status status = switch (reply.status()) {
            case OK -> Operation.Status.OK;
            case CONFLICT -> Operation.Status.CONFLICT;
            default ->
                reply.errorClass() == ErrorClass.UNKNOWN
                        ? Operation.Status.UNKNOWN
                        : Operation.Status.FAIL;
        };
        record(kind, request.build().argument(0), value, null, status, called);
        return reply;
    }

    /** Sends a GET through one node, and waits for the reply. */
    public Reply get(SimHost node, String key) {
        return beginGet(node, key).get();
    }

    /** Sends a GET through one node without waiting. The returned supplier waits for the reply. */
    public Supplier<Reply> beginGet(SimHost node, String key) {
        long called = begin();
        Request request = Request.builder(Verb.GET).argument(key).build();
        Supplier<@Nullable Reply> pending = begin(node, request);
        return () -> {
            Reply reply = waitFor(request, pending);
            if (!reply.isError()) {
                byte[] block = reply.block();
                String value = block == null ? null : new String(block, StandardCharsets.UTF_8);
                record(Operation.Kind.GET, key, null, value, Operation.Status.OK, called);
            }
            return reply;
        };
    }

    private void record(
            Operation.Kind kind,
            String key,
            @Nullable String input,
            @Nullable String output,
            Operation.Status status,
            long called) {
        long returned = status == Operation.Status.UNKNOWN ? Long.MAX_VALUE : world.now();
        history.add(new Operation(0, kind, key, input, null, output, status, called, returned));
    }

    /** Advances the clock, so that the next operation starts strictly after all completed ones. Returns the time. */
    private long begin() {
        seconds(0.001);
        return world.now();
    }

    /** Sends a request to one node, and waits for the reply; nothing goes into the history. */
    public Reply call(SimHost node, Request request) {
        return waitFor(request, begin(node, request));
    }

    private Reply waitFor(Request request, Supplier<@Nullable Reply> pending) {
        waitFor("the reply to " + request, () -> pending.get() != null);
        return Objects.requireNonNull(pending.get());
    }

    /** Sends a request to one node without waiting. The returned supplier yields null until the reply has arrived. */
    public Supplier<@Nullable Reply> begin(SimHost node, Request request) {
        if (request.verb().isData() && request.hasKey() && !hasSlot(request.slot())) {
            // The request would fail, and a scenario that ignores its reply would prove nothing.
            throw new IllegalArgumentException(
                    "the cluster lacks the slot of " + request + "; use keys()");
        }
        Connection connection = connect(node);
        connection.send(request);
        return () -> connection.replies.isEmpty() ? null : connection.replies.get(0);
    }

    /** Opens a new connection to one node. */
    public Connection connect(SimHost node) {
        SimHost host = new SimHost(world, "script" + ++clients, 1, 0);
        Connection connection = new Connection(network.of(host), node);
        host.boot(connection);
        return connection;
    }

    /** Starts a Redis that follows the cluster through one node. */
    public SimLiveCopy liveCopy(SimHost node) {
        SimHost host = new SimHost(world, "script" + ++clients, 1, 0);
        SimLiveCopy copy =
                new SimLiveCopy(world, network.of(host), List.of(node), List.of(), history::add);
        host.boot(copy);
        return copy;
    }

    public long stat(SimHost node, String name) {
        return call(node, Request.of(Verb.STATS)).items().stream()
                .filter(item -> item.word(0).equals(name))
                .mapToLong(item -> Long.parseLong(item.word(1)))
                .findFirst()
                .orElseThrow();
    }

    public RedisClient redis(SimHost node) {
        return new RedisClient(world, network, "script" + ++clients, node);
    }

    /** Opens a connection of the text protocol whose replies keep their order. */
    public SimRedisConnection text(SimHost node, Consumer<Reply> onReply) {
        SimRedisConnection connection =
                SimRedisConnection.ofText(world, network, "script" + ++clients, onReply, () -> {});
        connection.open(node);
        return connection;
    }

    /** Sends a Redis command through one node, and waits for the reply. */
    public String redis(SimHost node, String command, String... more) {
        RedisClient client = redis(node).send(command, more);
        waitFor("the reply to " + command, () -> !client.received().isEmpty());
        client.close();
        return client.received().get(0);
    }

    /** Holds back what one host sends to the other, but not the opposite direction. */
    public void cutOneWay(SimHost from, SimHost to) {
        network.cuts().cut(from, to);
    }

    /** See {@link SimNetwork#silenceAfter}. */
    public void silenceAfter(SimHost node, Predicate<Request> isLast) {
        network.silenceAfter(node, isLast);
    }

    /** See {@link SimNetwork#withholdViews}. */
    public void withholdViews(SimHost node, boolean on) {
        network.withholdViews(node, on);
    }

    public boolean isSilenced(SimHost node) {
        return network.isSilenced(node);
    }

    /** Kills a node after the first request that matches. That request arrives, and nothing after it. */
    public void killAfter(SimHost node, Predicate<Request> isLast) {
        network.silenceAfter(node, isLast);
        waitFor("the last request of " + node.name(), () -> network.isSilenced(node));
        seconds(0.01);
        cluster.kill(node);
    }

    /** Records a violation that the test found itself. */
    public void violated(String how) {
        violations.add(how);
    }

    /** Returns the invariant violations so far. */
    public List<SafetyViolation> broken() {
        return broken;
    }

    /** Returns all violations: those of the test, of invariants, and of linearizability. */
    public List<String> violations() {
        List<String> violations = new ArrayList<>(this.violations);
        broken.forEach(invariant -> violations.add(String.valueOf(invariant.getMessage())));
        Linearizability.check(history).forEach(found -> violations.add(found.toString()));
        return violations;
    }

    /** A client's connection, which sends requests as soon as it is open, and records replies and pushes. */
    public static final class Connection implements Actor {
        private final Network network;
        private final SimHost node;
        private final List<Request> unsent = new ArrayList<>();
        private boolean open;
        private long id;
        public final List<Reply> replies = new ArrayList<>();
        public final List<Push> pushes = new ArrayList<>();

        Connection(Network network, SimHost node) {
            this.network = network;
            this.node = node;
        }

        public void send(Request request) {
            if (open) {
                network.request(id, request);
            } else {
                unsent.add(request);
            }
        }

        public void close() {
            network.close(id);
        }

        @Override
        public void start(long now) {
            id = network.connect(node.name(), node.port());
        }

        @Override
        public void connected(long now, long connection) {
            open = true;
            unsent.forEach(this::send);
        }

        @Override
        public void reply(long now, long connection, Reply reply) {
            replies.add(reply);
        }

        @Override
        public void accepted(long now, long connection) {}

        @Override
        public void request(long now, long connection, long sequence, Request pending) {}

        @Override
        public void push(long now, long connection, Push push) {
            pushes.add(push);
        }

        @Override
        public void disconnected(long now, long connection) {}

        @Override
        public void tick(long now) {}

        @Override
        public void endTurn(long now) {}
    }
}
