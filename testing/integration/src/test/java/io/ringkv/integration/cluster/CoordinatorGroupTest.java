package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three coordinators and three nodes: any one coordinator can fail. */
@Tag("process")
@Tag("machine")
@Tag("full")
class CoordinatorGroupTest {
    private static final int KEYS = 400;
    private static final Duration TIMEOUT = Tool.TIMEOUT;
    private static final Duration LONGER_THAN_ELECTIONS = Duration.ofSeconds(5);

    private RealCluster cluster;

    /** Runs the named servers as processes, so that the test can kill them or observe their exit. */
    private void start(String... processes) throws IOException {
        cluster = RealCluster.start(
                3, 3, RealCluster.Options.NONE, RealCluster.embeddedExcept(processes));
        for (RealServer coordinator : cluster.coordinators()) {
            Await.until(
                    coordinator.name() + " has the log",
                    Tool.TIMEOUT,
                    () -> request(coordinator, "LIST_NODES").items().size() == 3);
        }
    }

    /** Stops a follower. Its next start is in a separate process. */
    private RealServer stoppedFollower() {
        RealServer follower = follower();
        assertThat(follower.stop(TIMEOUT)).isZero();
        return follower.embedded(false);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private static String leaderAsSeenBy(RealServer coordinator) throws IOException {
        try (Wire wire = coordinator.wire(Duration.ofSeconds(1))) {
            return String.valueOf(wire.call("INFO").field("leader"));
        }
    }

    private static boolean leads(RealServer coordinator) throws IOException {
        return coordinator.isRunning() && leaderAsSeenBy(coordinator).equals(coordinator.name());
    }

    private RealServer leader() {
        return Await.result("a leader", TIMEOUT, () -> Objects.requireNonNull(findLeader()));
    }

    private static void assertReply(
            RealServer coordinator, String line, Predicate<Reply> isExpected) throws IOException {
        assertThat(request(coordinator, line)).as(line).matches(isExpected);
    }

    private RealServer findLeader() {
        for (RealServer coordinator : cluster.coordinators()) {
            try {
                if (leads(coordinator)) {
                    return coordinator;
                }
            } catch (IOException e) {
                // This coordinator is not responding.
            }
        }
        return null;
    }

    private RealServer follower() {
        RealServer leader = leader();
        return cluster.coordinators().stream()
                .filter(coordinator -> coordinator != leader && coordinator.isRunning())
                .findFirst()
                .orElseThrow();
    }

    /** Only prints the election time, because tests do not assert on time. */
    private void awaitNewLeader(String what) {
        long began = System.nanoTime();
        Await.until(what, TIMEOUT, () -> findLeader() != null);
        System.out.printf("%s after %d ms%n", what, (System.nanoTime() - began) / 1_000_000);
    }

    private static Reply request(RealServer server, String line) throws IOException {
        try (Wire wire = server.wire()) {
            return wire.call(line);
        }
    }

    /** Returns a second process with the same id on other ports, as if an operator had copied the command. */
    private RealServer duplicateOf(RealServer coordinator, Path dir) {
        int port = Tool.freePort();
        String peers = cluster.coordinators().stream()
                .map(each -> each == coordinator
                        ? each.name() + "=127.0.0.1:" + port + "/" + Tool.freePort()
                        : each.name() + "=127.0.0.1:" + each.port() + "/" + cluster.logPortOf(each))
                .collect(Collectors.joining(","));
        return new RealServer(
                dir.getFileName().toString(),
                port,
                cluster.dir(),
                List.of(
                        Tool.KV,
                        "coordinator",
                        "--id=" + coordinator.name(),
                        "--peers=" + peers,
                        "--data-dir=" + dir));
    }

    private static void copyDirectory(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : (Iterable<Path>) all::iterator) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }

    private void awaitNodeState(RealServer coordinatorToQuery, RealServer node, String state) {
        Await.until(
                node.name() + " is " + state,
                TIMEOUT,
                () -> request(coordinatorToQuery, "LIST_NODES").items().stream()
                        .anyMatch(item -> item.word(1).equals(node.name())
                                && state.equals(item.field("state"))));
    }

    @Test
    void writesContinueWhenTheLeaderIsKilledAndTheNewLeaderDetectsADeadNode() throws IOException {
        start("c1", "c2", "c3", "n1");
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(300);
            RealServer killed = leader();
            killed.kill9();
            awaitNewLeader("a new leader");
            writers.awaitMore(300);
            Await.until(
                    "the status names the killed coordinator",
                    TIMEOUT,
                    () -> RealCluster.status(follower())
                            .items()
                            .toString()
                            .contains("coordinator " + killed.name()));

            RealServer node = cluster.nodes().get(0);
            node.kill9();
            awaitNodeState(follower(), node, "DOWN");
            writers.awaitMore(300);

            node.embedded(true).start();
            killed.embedded(true).start();
            cluster.awaitHealthy();
            awaitNodeState(killed, node, "UP");
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    @Test
    void anyCoordinatorRepliesAndForwardsChanges() throws IOException {
        start();
        RealServer follower = follower();
        assertThat(request(follower, "LIST_NODES").items()).hasSize(3);
        assertReply(follower, "STATUS", reply -> "HEALTHY".equals(reply.field("health")));
        assertReply(follower, "SET_REPLICAS 2", Reply::isOk);
        Await.until(
                "all coordinators report the new replica count",
                TIMEOUT,
                () -> cluster.coordinators().stream()
                        .allMatch(coordinator ->
                                statusField(coordinator, "replicas").equals("2")));
        Tool.runOrFail(
                cluster.dir(),
                Tool.KV,
                "drain",
                "n1",
                "--no-wait",
                "--server=127.0.0.1:" + follower.port());
        awaitNodeState(leader(), cluster.nodes().get(0), "DRAINING");
        assertReply(follower, "LIST_COORDINATORS", reply -> reply.items().size() == 3);
    }

    private static String statusField(RealServer coordinatorToQuery, String field) {
        try {
            return String.valueOf(RealCluster.status(coordinatorToQuery).field(field));
        } catch (IOException e) {
            return "";
        }
    }

    @Test
    void withoutAMajorityReadsAndWritesContinueAndJoinsWait() throws IOException {
        start("c1", "c2", "c3");
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(300);
            RealServer survivor = follower();
            List<RealServer> gone = cluster.coordinators().stream()
                    .filter(coordinator -> coordinator != survivor)
                    .toList();
            gone.forEach(RealServer::kill9);
            Await.until(
                    "the surviving coordinator reports that it has no majority",
                    TIMEOUT,
                    () -> RealCluster.status(survivor).items().toString().contains("no majority"));
            writers.awaitMore(300);
            survivor.kill9();
            writers.awaitMore(300);
            RealServer late = cluster.join();
            cluster.coordinators()
                    .forEach(coordinator -> coordinator.embedded(true).start());
            cluster.awaitHealthy();
            awaitNodeState(leader(), late, "UP");
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    @Test
    void aCoordinatorWhoseDiskWasLostRejoins() throws IOException {
        start("c1", "c2", "c3");
        RealServer lost = follower();
        lost.kill9();
        Tool.delete(cluster.dir().resolve(lost.name()));
        lost.start();
        Await.until(
                "the coordinator has rejoined",
                TIMEOUT,
                () -> lost.logText().contains(lost.name() + " is one of the coordinators again"));
        Await.until(
                "it knows the nodes",
                TIMEOUT,
                () -> request(lost, "LIST_NODES").items().size() == 3);
        leader().kill9();
        awaitNewLeader("a new leader");
        Await.until(
                "a change", TIMEOUT, () -> request(follower(), "SET_REPLICAS 2").isOk());
    }

    /**
     * Simulates a kill between the two steps of a rejoin: the old identity is removed, and the new one is not added
     * yet.
     */
    @Test
    void anInterruptedRejoinCompletesAtTheNextStart() throws IOException {
        start();
        RealServer lost = stoppedFollower().embedded(true);
        RealServer leader = leader();
        assertReply(leader, "REMOVE_COORDINATOR " + lost.name(), Reply::isOk);
        String known = request(leader, "INFO").field("cluster");
        Path directory = cluster.dir().resolve(lost.name());
        Tool.delete(directory);
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("coordinator.properties"),
                "format=1\nid=" + lost.name() + "\ncluster-id=1234abcd5678\ncluster=" + known
                        + "\nreturns=yes\n");
        lost.start();
        Await.until(
                "the coordinator has rejoined",
                TIMEOUT,
                () -> lost.logText().contains(lost.name() + " is one of the coordinators again"));
        assertReply(leader(), "LIST_COORDINATORS", reply -> reply.items().size() == 3);
    }

    /**
     * Together with a coordinator that missed the last change, the old directory would form a majority, and that change
     * would be lost.
     */
    @Test
    void aReplacedDataDirectoryCannotVote() throws IOException {
        start("c1", "c2", "c3");
        RealServer replaced = follower();
        Path home = cluster.dir().resolve(replaced.name());
        Path old = cluster.dir().resolve("old");
        replaced.kill9();
        Files.move(home, old);
        replaced.start();
        Await.until(
                "the coordinator has rejoined",
                TIMEOUT,
                () -> replaced.logText()
                        .contains(replaced.name() + " is one of the coordinators again"));
        RealServer newest = leader();
        RealServer behind = cluster.coordinators().stream()
                .filter(coordinator -> coordinator != replaced && coordinator != newest)
                .findFirst()
                .orElseThrow();
        behind.kill9();
        Await.until("a change", TIMEOUT, () -> request(newest, "SET_REPLICAS 2").isOk());
        newest.kill9();
        replaced.kill9();
        Tool.delete(home);
        Files.move(old, home);
        replaced.start();
        behind.embedded(true).start();
        assertThat(Await.holdsWithin(LONGER_THAN_ELECTIONS, () -> findLeader() != null))
                .isFalse();
        newest.embedded(true).start();
        awaitNewLeader("a leader with the newest log");
        Await.until(
                "the change",
                TIMEOUT,
                () -> request(newest, "STATUS").longField("replicas", 0) == 2);
        replaced.awaitExit(TIMEOUT);
        assertThat(replaced.logText()).contains("another directory has replaced this one");
    }

    @Test
    void aCoordinatorThatWasRemovedWhileDownExitsAndSaysWhy() throws IOException {
        start();
        RealServer removed = stoppedFollower();
        Tool.runOrFail(
                cluster.dir(),
                Tool.KV,
                "coordinators",
                "remove",
                removed.name(),
                "--server=127.0.0.1:" + leader().port());
        removed.start();
        removed.awaitExit(TIMEOUT);
        assertThat(removed.logText())
                .contains(
                        "was removed from the coordinators",
                        "remove " + cluster.dir().resolve(removed.name()) + ", start it");
        assertReply(leader(), "STATUS", reply -> "HEALTHY".equals(reply.field("health")));
    }

    @Test
    void anUnreachableCoordinatorIsNotAdded() throws IOException {
        start();
        assertReply(
                follower(),
                "ADD_COORDINATOR c4 127.0.0.1 1",
                reply -> reply.text().contains("no coordinator answers at 127.0.0.1:1"));
        assertReply(follower(), "LIST_COORDINATORS", reply -> reply.items().size() == 3);
    }

    @Test
    void aServerExitsWhenItsDirectoryVanishes() throws IOException {
        start("c1", "n1");
        for (RealServer server : List.of(cluster.coordinator(), cluster.nodes().get(0))) {
            server.expectFailure();
            // Move the directory atomically, because the server would create new files while it is
            // deleted file by file.
            Path dir = cluster.dir().resolve(server.name());
            Files.move(dir, cluster.dir().resolve(server.name() + "-elsewhere"));
            server.awaitExit(TIMEOUT);
            assertThat(server.logText()).contains("was removed or replaced while it was in use");
        }
    }

    @Test
    void aLeaderTransfersLeadershipOnAGracefulStop() throws IOException {
        start();
        RealServer stopped = leader();
        assertThat(stopped.stop(Duration.ofSeconds(9))).isZero();
        assertThat(stopped.logText()).contains("leads from now on");
        awaitNewLeader("the next leader");
    }

    @Test
    void aCoordinatorWithTheWrongIdentityIsRefused() throws IOException {
        start();
        RealServer coordinator = stoppedFollower();
        Path identity = cluster.dir().resolve(coordinator.name()).resolve("coordinator.properties");
        String known = Files.readString(identity);
        Files.writeString(identity, known.replaceAll("(?m)^cluster=.*$", "cluster=another"));
        coordinator.start();
        coordinator.awaitExit(TIMEOUT);
        assertThat(coordinator.logText())
                .contains("belongs to cluster another", "start", "--data-dir");
        Files.writeString(identity, known.replaceAll("(?m)^id=.*$", "id=c9"));
        coordinator.start();
        coordinator.awaitExit(TIMEOUT);
        assertThat(coordinator.logText()).contains("belongs to coordinator c9");
        Files.writeString(identity, known);

        Path copy = cluster.dir().resolve("copy");
        copyDirectory(cluster.dir().resolve(coordinator.name()), copy);
        coordinator.embedded(true).start();
        for (Path dir : List.of(copy, cluster.dir().resolve("empty"))) {
            RealServer twin = duplicateOf(coordinator, dir);
            twin.start();
            twin.awaitExit(TIMEOUT);
            assertThat(twin.logText())
                    .contains(
                            "the others know coordinator " + coordinator.name() + " at 127.0.0.1:"
                                    + coordinator.port(),
                            "To move");
        }
        assertReply(leader(), "LIST_COORDINATORS", reply -> reply.items().size() == 3);
        assertThat(coordinator.isRunning()).isTrue();
    }
}
