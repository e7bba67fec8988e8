package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.InjectedFaults;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Tests {@code kv server}, which runs a coordinator and a node in one process: standalone, and as a cluster of three
 * equal servers.
 */
@Tag("process")
@Tag("machine")
@Tag("full")
class BothRolesTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(12);

    private final List<RealServer> servers = new ArrayList<>();
    private final InjectedFaults faults = new InjectedFaults();
    private Path dir;
    private List<String> embedded = List.of();

    @BeforeEach
    void makeDirectory() throws IOException {
        dir = Files.createTempDirectory("ringkv-both");
    }

    @AfterEach
    void end() throws IOException {
        try {
            faults.assertNoOthers();
        } finally {
            RealServer.abort(servers);
            Tool.delete(dir);
        }
    }

    private RealServer server(String id, int port, String... more) {
        List<String> command =
                new ArrayList<>(List.of(Tool.KV, "server", "--id=" + id, "--port=" + port));
        command.addAll(Arrays.asList(more));
        RealServer server = new RealServer(id, port, dir, command).embedded(embedded.contains(id));
        servers.add(faults.observe(server));
        server.start();
        return server;
    }

    private List<RealServer> startThree(String... inThisJvm) {
        embedded = List.of(inThisJvm);
        List<Integer> ports = new ArrayList<>();
        List<String> peers = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            ports.add(Tool.freePort());
            peers.add("s" + i + "=127.0.0.1:" + ports.get(i - 1) + "/" + Tool.freePort() + "/"
                    + Tool.freePort());
        }
        for (int i = 1; i <= 3; i++) {
            server(
                    "s" + i,
                    ports.get(i - 1),
                    "--peers=" + String.join(",", peers),
                    "--form-after=60s",
                    "--data-dir=" + dir.resolve("s" + i));
        }
        awaitHealthy(3);
        assertThat(replyText(servers.get(0), "STATUS")).contains("cross-slot=strict");
        Await.until("a consistency group", TIMEOUT, () -> {
            try (Wire wire = servers.get(0).wire()) {
                return ViewCodec.decode(
                                Objects.requireNonNull(wire.call("GET_VIEW").block()))
                        .group()
                        .isOpen();
            }
        });
        return servers;
    }

    private void awaitHealthy(int nodes) {
        Await.until(
                "all are healthy",
                TIMEOUT,
                () -> servers.stream()
                        .filter(RealServer::isRunning)
                        .allMatch(one -> isHealthy(replyText(one, "STATUS"), nodes)));
        faults.assertNoOthers();
        faults.end();
    }

    private static boolean isHealthy(String status, int nodes) {
        return status.contains("health=HEALTHY") && status.contains("nodes=" + nodes + " ");
    }

    private static String servedReply(RealServer server, String line) throws IOException {
        try (Wire wire = server.wire()) {
            return wire.call(line).toString();
        }
    }

    private static String replyText(RealServer server, String line) {
        try (Wire wire = server.wire(Duration.ofSeconds(2))) {
            return wire.call(line).toString();
        } catch (IOException e) {
            return "";
        }
    }

    @Test
    void aStandaloneServerIsAClusterAndKeepsItsData() throws IOException {
        int port = Tool.freePort();
        String[] ports = {"--coordinator-port=" + Tool.freePort(), "--log-port=" + Tool.freePort()};
        RealServer alone = server("s1", port, ports);
        awaitHealthy(1);
        try (Wire wire = alone.wire()) {
            assertThat(wire.call("PUT k v").field("acks")).isEqualTo("1/1");
            assertThat(wire.call("STATUS").field("cross-slot")).isEqualTo("strict");
        }
        assertThat(alone.logText()).contains("ready server s1: ready node s1 on 127.0.0.1:" + port);
        assertThat(dir.resolve("ringkv-s1/coordinator/log")).isDirectory();
        assertThat(dir.resolve("ringkv-s1/node/identity.properties")).exists();
        assertThat(alone.stop(STOP_TIMEOUT)).isZero();
        alone.start();
        awaitHealthy(1);
        try (Wire wire = alone.wire()) {
            assertThat(wire.call("GET k").block()).asString().isEqualTo("v");
        }
    }

    @Test
    void aStandaloneServerRefusesPeersUntilTheyAreAdded() throws IOException {
        String secret =
                "--secret-file=" + Files.writeString(dir.resolve("secret"), "of-this-test-alone");
        embedded = List.of("s1", "s2");
        int[] one = {Tool.freePort(), Tool.freePort(), Tool.freePort()};
        int[] two = {Tool.freePort(), Tool.freePort(), Tool.freePort()};
        String added = "s2=127.0.0.1:" + two[1] + "/" + two[2];
        String peers = "--peers=s1=127.0.0.1:" + one[0] + "/" + one[1] + "/" + one[2]
                + ",s2=127.0.0.1:" + two[0] + "/" + two[1] + "/" + two[2];
        RealServer first = server(
                "s1",
                one[0],
                "--coordinator-port=" + one[1],
                "--log-port=" + one[2],
                "--manual-moves",
                secret,
                "--data-dir=" + dir.resolve("s1"));
        awaitHealthy(1);
        assertThat(first.stop(TIMEOUT)).isZero();

        first.start(peers);
        first.awaitExit(TIMEOUT);
        assertThat(first.logText()).contains("s1 has run standalone", "kv coordinators add");

        first.start();
        server("s2", two[0], peers, secret, "--data-dir=" + dir.resolve("s2"));
        Await.until("both warnings", TIMEOUT, () -> {
            String found = Tool.kv(dir, first.address(), "", "doctor").out();
            return found.contains("kv coordinators add " + added)
                    && found.contains("only one replica");
        });
        run("coordinators", "add", added);
        assertThat(Tool.kv(dir, first.address(), "", "status").out())
                .doesNotContain("kv coordinators add");

        for (String[] more : new String[][] {{}, {peers}}) {
            assertThat(first.stop(TIMEOUT)).isZero();
            int logged = first.logText().length();
            first.start(more);
            Await.until(
                    "s1 starts",
                    TIMEOUT,
                    () -> first.logText().indexOf("ready server", logged) >= 0);
        }
    }

    @Test
    void anyOneOfThreeServersCanFail() throws IOException {
        startThree();
        for (RealServer lost : List.copyOf(servers)) {
            String key = "without:" + lost.name();
            lost.kill9();
            for (RealServer survivor : servers) {
                if (survivor.isRunning()) {
                    Await.until(
                            survivor.name() + " accepts a write",
                            TIMEOUT,
                            () -> replyText(survivor, "PUT --level=quorum " + key + " v")
                                    .contains("2/3"));
                }
            }
            lost.embedded(true).start();
            awaitHealthy(3);
            assertThat(servedReply(lost, "EXISTS " + key)).contains("OK");
        }
    }

    @Test
    void aGracefulStopHandsOffBothRoles() throws IOException {
        startThree("s2", "s3");
        RealServer stopped = servers.get(0);
        assertThat(stopped.stop(STOP_TIMEOUT)).isZero();
        assertThat(stopped.logText()).contains("NodeProcess stopped", "CoordinatorProcess stopped");
        assertThat(stopped.logText().indexOf("NodeProcess stopped"))
                .isLessThan(stopped.logText().indexOf("CoordinatorProcess stopped"));
        assertThat(servedReply(servers.get(1), "PUT k v")).contains("OK", "acks=2/3");
    }

    private void run(String... words) {
        String server = "127.0.0.1:" + servers.get(0).port();
        Tool.kv(dir, server, "", words).assertSucceeded();
    }

    @Test
    void aServerExitsWhenItsCoordinatorIsRemovedAndCannotRestartAfterItsNodeIsRemoved() {
        startThree("s1", "s3");
        RealServer removed = servers.get(2);
        run("set-replicas", "2");
        run("remove", "s3");
        assertThat(removed.isRunning()).isTrue();
        assertThat(removed.stop(STOP_TIMEOUT)).isZero();
        removed.embedded(false).start();
        removed.awaitExit(TIMEOUT);
        assertThat(removed.logText()).contains("kv server: ", "s3 was removed from the cluster");
        run("coordinators", "remove", "s3");
        Tool.Result refused = Tool.kv(
                dir, "127.0.0.1:" + servers.get(0).port(), "", "coordinators", "remove", "s2");
        assertThat(refused.err()).contains("s2 also runs a node with data", "kv drain s2");
        assertThat(refused.exitCode()).isNotZero();
        run("set-replicas", "1");
        run("drain", "s2");
        servers.get(1).expectFailure();
        run("coordinators", "remove", "s2");
        servers.get(1).awaitExit(TIMEOUT);
        assertThat(servers.get(1).logText()).contains("kv server: ", "have removed this one");
        assertThat(servers.get(0).isRunning()).isTrue();
    }

    @Test
    void aFailureOfEitherRoleEndsTheProcessWithItsReason() throws IOException {
        int port = Tool.freePort();
        int coordinator = Tool.freePort();
        RealServer other = server(
                "s1", port, "--coordinator-port=" + coordinator, "--log-port=" + Tool.freePort());
        awaitHealthy(1);
        RealServer portClash = server("s2", Tool.freePort(), "--coordinator-port=" + coordinator);
        portClash.awaitExit(TIMEOUT);
        assertThat(portClash.process().exitValue()).isEqualTo(1);
        assertThat(portClash.logText())
                .contains("kv server: cannot start: cannot listen on 127.0.0.1:" + coordinator);
        Files.createFile(Files.createDirectory(dir.resolve("n")).resolve("identity.properties"));
        RealServer foreign = server("s3", Tool.freePort(), "--data-dir=" + dir.resolve("n"));
        foreign.awaitExit(TIMEOUT);
        assertThat(foreign.logText()).contains("belongs to a storage node; give this server a dir");
        assertThat(other.isRunning()).isTrue();
    }
}
