package io.ringkv.integration.harness;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.assertj.core.api.Assertions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.SocketFactory;

/**
 * A cluster of real coordinators and nodes on this machine, with their data in a temporary directory. It fails the test
 * on a failover that the test did not cause; see {@link InjectedFaults}. Closing it keeps the servers' logs in
 * {@code target/server-logs}.
 */
public final class RealCluster implements AutoCloseable {
    /**
     * Long, because a node with an empty disk gets its slots while clients write, and slot moves yield to client load.
     */
    private static final Duration HEALTHY_WITHIN = Duration.ofSeconds(240);

    private final Path dir;
    private final List<RealServer> coordinators = new ArrayList<>();
    private final int logPort = Tool.freePort();
    private final List<Integer> logPorts = new ArrayList<>();
    /** Client threads read this list while nodes are added and removed. */
    private final List<RealServer> nodes = new CopyOnWriteArrayList<>();

    private final InjectedFaults faults = new InjectedFaults();
    private int nodesCreated;
    private boolean primariesMayMove = true;

    private final Options options;
    private final Machines machines;

    /**
     * Extra environment variables, command-line options for all servers and for the nodes, and the socket factory with
     * which the test connects.
     */
    public record Options(
            Map<String, String> environment,
            List<String> commonOptions,
            List<String> nodes,
            SocketFactory sockets) {
        public static final Options NONE = new Options(Map.of(), List.of(), List.of());

        public Options(
                Map<String, String> environment, List<String> commonOptions, List<String> nodes) {
            this(environment, commonOptions, nodes, SocketFactory.getDefault());
        }
    }

    /**
     * The environment that the processes run in. It is prepared before any of them starts, and closed after the last
     * has exited.
     */
    public interface Machines extends AutoCloseable {
        Machines LOCAL = new Machines() {};

        /** Prepares the directory, in which each process gets a data directory with its name. */
        default void prepare(Path dir, List<String> processes) throws IOException {}

        /** Returns the prefix for the command line of a process. */
        default List<String> launcher(String process) {
            return List.of();
        }

        /** Whether the server runs in the test's JVM, without its launcher. */
        default boolean embeds(String process) {
            return false;
        }

        /** Returns the address that the process listens on. */
        default String host(String process) {
            return "127.0.0.1";
        }

        @Override
        default void close() {}
    }

    private RealCluster(
            Path dir, int coordinatorCount, int nodeCount, Options options, Machines machines) {
        this.dir = dir;
        this.options = options;
        this.machines = machines;
        if (coordinatorCount == 1) {
            coordinators.add(coordinator(nodeCount));
        } else {
            addCoordinators(coordinatorCount, nodeCount);
        }
        for (int i = 1; i <= nodeCount; i++) {
            nodes.add(nextNode());
        }
        all().forEach(this::adopt);
    }

    private void adopt(RealServer server) {
        observe(server).embedded(machines.embeds(server.name()));
    }

    /** Returns a new node with a name that has not been used before. */
    private RealServer nextNode() {
        return node("n" + ++nodesCreated, Tool.freePort(), nodeOptions().toArray(String[]::new));
    }

    private RealServer coordinator(int nodeCount) {
        int port = Tool.freePort();
        return new RealServer(
                "coordinator",
                machines.host("coordinator"),
                port,
                dir,
                command(
                        "coordinator",
                        List.of(
                                Tool.KV,
                                "coordinator",
                                "--port=" + port,
                                "--host=" + machines.host("coordinator"),
                                "--log-port=" + logPort,
                                "--data-dir=" + dir.resolve("coordinator"),
                                "--replicas=" + Math.min(3, nodeCount),
                                "--form-after=60s"),
                        options.commonOptions()));
    }

    private void addCoordinators(int count, int nodeCount) {
        List<Integer> ports = new ArrayList<>();
        List<String> peers = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            ports.add(Tool.freePort());
            logPorts.add(Tool.freePort());
            peers.add("c" + i + "=" + machines.host("c" + i) + ":" + ports.get(i - 1) + "/"
                    + logPorts.get(i - 1));
        }
        for (int i = 1; i <= count; i++) {
            String id = "c" + i;
            coordinators.add(new RealServer(
                    id,
                    machines.host(id),
                    ports.get(i - 1),
                    dir,
                    command(
                            id,
                            List.of(
                                    Tool.KV,
                                    "coordinator",
                                    "--id=" + id,
                                    "--peers=" + String.join(",", peers),
                                    "--data-dir=" + dir.resolve(id),
                                    "--replicas=" + Math.min(3, nodeCount),
                                    "--form-after=60s"),
                            options.commonOptions())));
        }
    }

    private String coordinatorAddresses() {
        return coordinators.stream()
                .map(one -> one.host() + ":" + one.port())
                .collect(Collectors.joining(","));
    }

    /** Returns a node that is configured for this cluster, but neither started nor tracked by it. */
    public RealServer node(String id, int port, String... more) {
        return observe(new RealServer(
                id,
                machines.host(id),
                port,
                dir,
                command(
                        id,
                        List.of(
                                Tool.KV,
                                "node",
                                "--id=" + id,
                                "--port=" + port,
                                "--host=" + machines.host(id),
                                "--data-dir=" + dir.resolve(id),
                                "--coordinator=" + coordinatorAddresses()),
                        Arrays.asList(more))));
    }

    /** Counts the kills and stops of a server that the test starts itself as faults of this cluster. */
    public RealServer observe(RealServer server) {
        server.joinTo(faults, options.sockets());
        return server;
    }

    /** Stops a node that was removed from the cluster, and stops tracking it. */
    public void stopAndForget(RealServer node) {
        node.stop(Duration.ofSeconds(60));
        nodes.remove(node);
    }

    /** Starts one more node with an empty directory, and tracks it from now on. */
    public RealServer join() {
        RealServer joined = nextNode();
        adopt(joined);
        nodes.add(joined);
        joined.start();
        return joined;
    }

    private List<String> command(String process, List<String> words, List<String> more) {
        List<String> command = new ArrayList<>(List.of("env"));
        options.environment().forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(machines.launcher(process));
        command.addAll(words);
        command.addAll(more);
        return command;
    }

    private List<String> nodeOptions() {
        List<String> all = new ArrayList<>(options.commonOptions());
        all.addAll(options.nodes());
        return all;
    }

    /** Starts a cluster, and returns once it is healthy and each node has its slots. */
    public static RealCluster start(int nodeCount) throws IOException {
        return start(nodeCount, Options.NONE, Machines.LOCAL);
    }

    /** Runs all servers in the test's JVM, except the named ones. */
    public static Machines embeddedExcept(String... processes) {
        return new Machines() {
            @Override
            public boolean embeds(String process) {
                return !List.of(processes).contains(process);
            }
        };
    }

    public static RealCluster embedded(int nodeCount, String... processes) throws IOException {
        return embedded(nodeCount, Options.NONE, processes);
    }

    public static RealCluster embedded(int nodeCount, Options options, String... processes)
            throws IOException {
        return start(nodeCount, options, embeddedExcept(processes));
    }

    public static RealCluster start(int nodeCount, Options options, Machines machines)
            throws IOException {
        return start(1, nodeCount, options, machines);
    }

    public static RealCluster start(
            int coordinatorCount, int nodeCount, Options options, Machines machines)
            throws IOException {
        Path dir = Files.createTempDirectory("ringkv-cluster");
        RealCluster cluster = new RealCluster(dir, coordinatorCount, nodeCount, options, machines);
        try {
            machines.prepare(dir, cluster.all().stream().map(RealServer::name).toList());
            cluster.startAll();
            cluster.awaitFormed();
            return cluster;
        } catch (RuntimeException | AssertionError e) {
            cluster.remove();
            throw e;
        }
    }

    /** A node that registers after the cluster has formed gets its slots a little later. */
    private void awaitFormed() {
        awaitHealthy();
        Await.until("each node has its slots", HEALTHY_WITHIN, this::allNodesHaveSlots);
    }

    public Path dir() {
        return dir;
    }

    /** Returns the only coordinator, or the first of several. */
    public RealServer coordinator() {
        return coordinators.get(0);
    }

    public List<RealServer> coordinators() {
        return coordinators;
    }

    /** Returns the metadata log port of one of several coordinators. */
    public int logPortOf(RealServer coordinator) {
        return logPorts.get(coordinators.indexOf(coordinator));
    }

    /** Returns the metadata log port of a single coordinator, which listens on its own loopback interface. */
    public int logPort() {
        return logPort;
    }

    public List<RealServer> nodes() {
        return nodes;
    }

    public List<RealServer> all() {
        List<RealServer> all = new ArrayList<>(coordinators);
        all.addAll(nodes);
        return all;
    }

    public List<RealServer> others(RealServer excluded) {
        return nodes.stream().filter(node -> node != excluded).toList();
    }

    public void startAll() {
        all().stream().filter(server -> !server.isRunning()).forEach(RealServer::start);
    }

    public void killAll() {
        List<RealServer> running = all().stream().filter(RealServer::isRunning).toList();
        running.forEach(RealServer::expectFailure);
        running.forEach(server -> server.process().destroyForcibly());
        running.forEach(server -> server.awaitExit(Duration.ofSeconds(10)));
    }

    public Reply status() throws IOException {
        return status(coordinators.stream()
                .filter(RealServer::isRunning)
                .findFirst()
                .orElse(coordinator()));
    }

    public static Reply status(RealServer target) throws IOException {
        try (Wire wire = target.wire(Duration.ofSeconds(4))) {
            return wire.call("STATUS");
        }
    }

    /** Waits until every node serves. This ends the faults that the test has injected. */
    public void awaitHealthy() {
        boolean finishedWaiting =
                Await.holdsWithin(HEALTHY_WITHIN, () -> !allNodesRun() || isHealthy());
        if (!finishedWaiting || !allNodesRun()) {
            Assertions.fail("the cluster did not become healthy: " + logTails());
        }
        primariesMayMove = true;
        try {
            assertNoOtherFaults();
        } finally {
            faults.end();
        }
    }

    /** Repairs kills and pauses, and waits until each slot that is not colocated is back on its preferred primary. */
    public void restore() {
        if (faults.any()) {
            all().stream().filter(RealServer::isRunning).forEach(RealServer::resume);
            startAll();
            awaitHealthy();
        }
        if (primariesMayMove) {
            Await.until("every slot has its preferred primary", HEALTHY_WITHIN, this::isSettled);
            primariesMayMove = false;
        }
    }

    private boolean isSettled() throws IOException {
        View view = view();
        SlotSet colocated =
                ColocatedSlots.isComplete(view) ? ColocatedSlots.of(view) : SlotSet.NONE;
        return view.assignedSlots().stream()
                .filter(each -> !each.slots().without(colocated).isEmpty())
                .map(View.AssignedSlots::assignment)
                .allMatch(one -> one.primary().equals(one.voters().get(0).node()));
    }

    /** Returns the primaries and replica sets in the coordinator's view. */
    public Stream<Assignment> assignments() throws IOException {
        return view().assignedSlots().stream().map(View.AssignedSlots::assignment);
    }

    private View view() throws IOException {
        try (Wire wire = coordinator().wire()) {
            return ViewCodec.decode(wire.call("GET_VIEW").block());
        }
    }

    public InjectedFaults faults() {
        return faults;
    }

    /** Fails on a failover, or an error of a background client, that the test did not cause. */
    public void assertNoOtherFaults() {
        faults.assertNoOthers();
    }

    private boolean allNodesRun() {
        return nodes.stream().allMatch(RealServer::isRunning);
    }

    private boolean isHealthy() throws IOException {
        Reply status = status();
        return "HEALTHY".equals(status.field("health"))
                && status.longField("nodes", 0) == nodes.size()
                && status.items().stream().allMatch(note -> note.field("node") == null)
                && everyNodeServes();
    }

    /** Colocates or spreads database 0, and waits until it has its place. */
    public void place(boolean isColocated) throws IOException {
        setColocation(isColocated ? "on" : "off");
        Await.until(
                isColocated ? "database 0 is colocated" : "database 0 is spread",
                HEALTHY_WITHIN,
                () -> ColocatedSlots.isComplete(view()) == isColocated
                        && isBalanced()
                        && isSettled()
                        && isHealthy());
    }

    public void setColocation(String mode) throws IOException {
        try (Wire wire = coordinator().wire()) {
            Reply reply = wire.call("REBALANCE --colocate=" + mode + " START");
            if (!reply.isOk()) {
                Assertions.fail("colocation was not set: " + reply);
            }
        }
    }

    /** Whether no slot moves are pending. */
    public boolean isBalanced() throws IOException {
        try (Wire wire = coordinator().wire()) {
            return "0".equals(wire.call("REBALANCE STATUS").field("copies"));
        }
    }

    private boolean allNodesHaveSlots() throws IOException {
        for (RealServer node : nodes) {
            if (rebalanceStatusOf(node).longField("slots", 0) == 0) {
                return false;
            }
        }
        return isBalanced();
    }

    /** A registered node may still be in term recovery. */
    private boolean everyNodeServes() throws IOException {
        for (RealServer node : nodes) {
            try (Wire wire = node.wire(Duration.ofSeconds(2))) {
                if (wire.call("GET serves").isError()) {
                    return false;
                }
            }
        }
        return true;
    }

    public String logTails() {
        StringBuilder words = new StringBuilder();
        for (RealServer server : all()) {
            List<String> lines = server.logText().lines().toList();
            words.append('\n').append(server.name()).append(server.isRunning() ? "" : " (exited)");
            lines.subList(Math.max(0, lines.size() - 8), lines.size())
                    .forEach(line -> words.append("\n  ").append(line));
        }
        return words.toString();
    }

    /**
     * Returns the coordinator's {@code REBALANCE STATUS} item for this node: its current, needed, incoming and outgoing
     * slots.
     */
    public Item rebalanceStatusOf(RealServer node) throws IOException {
        try (Wire wire = coordinator().wire()) {
            return wire.call("REBALANCE STATUS").items().stream()
                    .filter(item -> item.word(1).equals(node.name()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns the key's primary, according to the coordinator. */
    public RealServer primaryOf(String key) throws IOException {
        try (Wire wire = coordinator().wire()) {
            String name = wire.call("GET_NODES_FOR_KEY " + key).items().get(0).word(1);
            return nodes.stream()
                    .filter(node -> node.name().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns this many keys whose primary is the given node. */
    public List<String> keysOf(RealServer primary, int count) throws IOException {
        List<String> keys = new ArrayList<>();
        for (int i = 0; keys.size() < count; i++) {
            Assertions.assertThat(i)
                    .as("keys tried for %s", primary.name())
                    .isLessThan(10_000 + 100 * count);
            if (primaryOf("own:" + i) == primary) {
                keys.add("own:" + i);
            }
        }
        return keys;
    }

    @Override
    public void close() throws IOException {
        try {
            assertNoOtherFaults();
        } finally {
            remove();
        }
    }

    /** Stops the coordinators first, so that the nodes do not hand off their slots to each other. */
    private void remove() throws IOException {
        RealServer.abort(coordinators);
        RealServer.abort(nodes);
        machines.close();
        Path logs = Files.createDirectories(
                Tool.TARGET.resolve("server-logs").resolve(dir.getFileName()));
        for (RealServer server : all()) {
            Files.writeString(logs.resolve(server.name() + ".log"), server.logText());
        }
        System.out.println("the servers' logs are in " + logs);
        Tool.delete(dir);
    }
}
