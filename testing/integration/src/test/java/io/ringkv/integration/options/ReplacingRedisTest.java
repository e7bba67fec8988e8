package io.ringkv.integration.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Starts {@code kv server} with the configuration and the files of a Redis. */
@Tag("process")
@Tag("machine")
class ReplacingRedisTest {
    private static final String OK = "+OK\r\n";

    private final List<RealServer> servers = new ArrayList<>();
    private final int redisPort = Tool.freePort();
    private final int coordinatorPort = Tool.freePort();

    @TempDir
    private Path dir = Path.of("");

    @AfterEach
    void killServers() {
        RealServer.abort(servers);
    }

    private RealServer server(String id, int port, List<String> options) {
        List<String> command = new ArrayList<>(
                List.of(Tool.KV, "server", "--id=" + id, "--port=" + port, "--cluster-port=0"));
        command.addAll(options);
        RealServer server = new RealServer(id, port, dir, command);
        servers.add(server);
        return server;
    }

    /** Returns a standalone server that reads the file of {@link #configure}. */
    private RealServer standalone() {
        return server(
                "s1",
                Tool.freePort(),
                List.of(
                        dir.resolve("redis.conf").toString(),
                        "--coordinator-port=" + coordinatorPort,
                        "--log-port=" + Tool.freePort()));
    }

    private void configure(String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(lines));
        all.addAll(0, List.of("bind 127.0.0.1", "port " + redisPort, "dir " + dir));
        Files.write(dir.resolve("redis.conf"), all);
    }

    private static String call(int port, String... commands) throws IOException {
        try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
            String reply = "";
            for (String command : commands) {
                reply = wire.call(command.split(" ", -1));
            }
            return reply;
        }
    }

    /** Returns the first reply, other than LOADING, that the port gives to the last command. */
    private static String firstReply(int port, String... commands) {
        return Await.result("port " + port + " replies", Tool.TIMEOUT, () -> {
            String reply = call(port, commands);
            if (reply.startsWith("-LOADING") || reply.startsWith("-TRYAGAIN")) {
                throw new IOException(reply);
            }
            return reply;
        });
    }

    private static void restart(RealServer server, String... options) {
        server.kill9();
        server.start(options);
    }

    @Test
    void passwordsHoldFromTheFirstConnectionAndFollowTheFile() throws IOException {
        configure(
                "requirepass one",
                "user app on >two ~app:* +@all",
                "maxmemory 256mb",
                "timeout 300");
        RealServer server = standalone();
        server.start();

        assertThat(firstReply(coordinatorPort, "ACL LIST")).startsWith("-NOAUTH");
        assertThat(firstReply(server.port(), "ACL LIST")).startsWith("-NOAUTH");
        assertThat(firstReply(redisPort, "ACL LIST")).startsWith("-NOAUTH");
        assertThat(call(redisPort, "AUTH app two", "SET app:1 v")).isEqualTo(OK);
        assertThat(call(redisPort, "AUTH one", "CONFIG GET maxmemory requirepass"))
                .contains("268435456")
                .doesNotContain("requirepass");
        assertThat(call(
                        redisPort,
                        "AUTH one",
                        "CONFIG SET requirepass rotated",
                        "CONFIG SET maxmemory 1gb"))
                .isEqualTo(OK);

        configure("requirepass one", "maxmemory 256mb");
        restart(server);

        assertThat(firstReply(redisPort, "AUTH app two")).startsWith("-WRONGPASS");
        assertThat(call(redisPort, "AUTH rotated", "CONFIG GET maxmemory timeout"))
                .contains("1073741824", "timeout\r\n$1\r\n0");
        assertThat(call(redisPort, "AUTH rotated", "CONFIG SET requirepass ")).isEqualTo(OK);
        assertThat(call(redisPort, "GET app:1")).contains("v");

        restart(server);

        assertThat(firstReply(redisPort, "GET app:1")).startsWith("-NOAUTH");

        restart(server, "--requirepass", "three");

        assertThat(firstReply(redisPort, "AUTH one")).startsWith("-WRONGPASS");
        assertThat(call(redisPort, "AUTH three", "GET app:1")).contains("v");
        assertThat(server.logText()).doesNotContain("rotated", ">two");
    }

    @Test
    void debiansFileLoadsTheSnapshotOnce() throws IOException {
        try (RealRedis redis = new RealRedis()) {
            call(redis.port(), "SET a 1", "SELECT 3", "RPUSH b x y", "SAVE");
            Files.copy(redis.dir().resolve("dump.rdb"), dir.resolve("dump.rdb"));
        }
        byte[] snapshot = Files.readAllBytes(dir.resolve("dump.rdb"));
        configure(
                "include /etc/redis/redis.conf",
                "port " + redisPort,
                "dir " + dir,
                "unixsocket " + dir.resolve("socket"));
        RealServer server = standalone();
        server.start();

        assertThat(firstReply(redisPort, "INCR a")).isEqualTo(":2\r\n");
        assertThat(call(redisPort, "SELECT 3", "LLEN b")).isEqualTo(":2\r\n");
        assertThat(call(redisPort, "ACL USERS")).isEqualTo("*1\r\n$7\r\ndefault\r\n");
        assertThat(server.logText()).contains("loaded 2 keys", "daemonize has no effect here");

        restart(server);

        assertThat(firstReply(redisPort, "GET a")).isEqualTo("$1\r\n2\r\n");
        assertThat(dir.resolve("dump.rdb")).hasBinaryContent(snapshot);
        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(dir.resolve("socket"))))
                .isEqualTo("rwx------");
        assertThat(Tool.run(dir, "GET a\nCLIENT INFO\n", "redis-cli", "-s", "socket")
                        .out())
                .startsWith("2\n")
                .contains("addr=" + dir.resolve("socket") + ":0");
        assertThat(server.stop(Tool.TIMEOUT)).isZero();
        assertThat(dir.resolve("socket")).doesNotExist();
    }

    @Test
    @Tag("full")
    void aStartThatFindsRedisStillRunningDoesNotPreventTheLoadAndMaxmemoryDoesNotCutIt()
            throws IOException {
        configure("maxmemory 100kb");
        RealServer server = standalone();
        try (ServerSocket taken =
                new ServerSocket(redisPort, 1, InetAddress.getLoopbackAddress())) {
            server.start();
            server.awaitExit(Tool.TIMEOUT);
            assertThat(server.logText())
                    .contains(taken.getLocalPort() + ": another process listens there");
        }
        writeLog(IntStream.range(0, 2_000)
                .mapToObj(i -> "SET " + i + " " + "v".repeat(1_000))
                .toArray(String[]::new));
        Files.writeString(
                dir.resolve("appendonly.aof"), "*3\r\n$3\r\nSE", StandardOpenOption.APPEND);
        server.start();

        assertThat(firstReply(redisPort, "DBSIZE")).isEqualTo(":2000\r\n");
        assertThat(server.logText()).contains("but maxmemory is 102400");
    }

    @Test
    @Tag("full")
    void requirepassCanTakeThePlaceOfUsers() throws IOException {
        configure("user default off", "user admin on >one ~* &* +@all");
        RealServer server = standalone();
        server.start();
        assertThat(firstReply(redisPort, "AUTH admin one")).isEqualTo(OK);

        configure("requirepass two");
        restart(server);

        assertThat(firstReply(redisPort, "AUTH admin one")).startsWith("-WRONGPASS");
        assertThat(call(redisPort, "AUTH two", "ACL USERS")).isEqualTo("*1\r\n$7\r\ndefault\r\n");
    }

    @Test
    @Tag("full")
    void aLoadThatIsKilledStartsAgainFromNothing() throws IOException {
        int counters = 200_000;
        writeLog(IntStream.range(0, counters).mapToObj(i -> "INCR " + i).toArray(String[]::new));
        configure();
        RealServer server = standalone();
        server.start();
        Await.until("the first keys are loaded", Tool.TIMEOUT, () -> server.stat("keys") > 0);

        restart(server);

        assertThat(firstReply(redisPort, "DBSIZE")).isEqualTo(":" + counters + "\r\n");
        assertThat(call(redisPort, "GET 0")).isEqualTo("$1\r\n1\r\n");
    }

    private void writeLog(String... commands) throws IOException {
        Files.writeString(
                dir.resolve("appendonly.aof"),
                Stream.of(commands)
                        .map(command -> RespWire.command(List.of(command.split(" ", -1))))
                        .collect(Collectors.joining()));
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(strings = {"strict", "relaxed"})
    void everyServerSaysLoadingUntilAFailedLoadIsRepeatedFromNothing(String crossSlot)
            throws IOException {
        writeLog("INCR counter", "LPUSH counter x");
        configure("requirepass one");
        List<Integer> ports = List.of(Tool.freePort(), Tool.freePort(), Tool.freePort());
        String peers = IntStream.range(0, 3)
                .mapToObj(i -> "s" + i + "=127.0.0.1:" + ports.get(i) + "/" + Tool.freePort() + "/"
                        + Tool.freePort())
                .collect(Collectors.joining(",", "--peers=", ""));
        for (int i = 0; i < 3; i++) {
            String files = dir.resolve(i == 0 ? "" : "empty").toString();
            server(
                            "s" + i,
                            ports.get(i),
                            List.of(
                                    "redis.conf",
                                    peers,
                                    "--redis-port=0",
                                    "--form-after=60s",
                                    "--cross-slot=" + crossSlot,
                                    "--dir",
                                    files))
                    .start();
        }
        RealServer first = servers.get(0);
        first.awaitExit(Tool.TIMEOUT);

        assertThat(first.process().exitValue()).isOne();
        assertThat(first.logText()).contains("WRONGTYPE", "The next start loads everything again");
        assertThat(firstReply(ports.get(1), "AUTH one", "INFO persistence")).contains("loading:1");
        assertThat(call(ports.get(1), "AUTH one", "SET counter 7")).startsWith("-LOADING");
        try (Wire wire = servers.get(1).wire()) {
            assertThat(wire.call("STATUS").toString()).contains("LOADING until s0 has loaded");
            assertThat(wire.call("AUTH one").isOk()).isTrue();
            assertThat(wire.call("GET counter").isError(ErrorCode.STARTING)).isTrue();
        }

        first.start("--partial");

        assertThat(firstReply(ports.get(2), "AUTH one", "GET counter")).isEqualTo("$1\r\n1\r\n");
    }

    @Test
    @Tag("full")
    void theTlsPortRequiresAClientCertificateAndPort0OpensNoOther() throws Exception {
        TestCertificate ca = TestCertificate.authority("ca");
        TestCertificate own = ca.sign("localhost");
        TestCertificate stranger = TestCertificate.make();
        ca.writeCertificate(dir.resolve("ca.pem"));
        own.writeCertificate(dir.resolve("own.pem"));
        own.writeKey(dir.resolve("own.key"));
        stranger.writeCertificate(dir.resolve("stranger.pem"));
        stranger.writeKey(dir.resolve("stranger.key"));
        configure(
                "port 0",
                "tls-port " + redisPort,
                "tls-cert-file own.pem",
                "tls-key-file own.key",
                "tls-ca-cert-file ca.pem");
        RealServer server = standalone();
        server.start();

        assertThat(firstReply(server.port(), "CONFIG GET port")).endsWith("$1\r\n0\r\n");
        assertThat(call(redisPort, "PING")).contains("TLS is required");
        assertThat(pingOverTls("--cert", "own.pem", "--key", "own.key")).contains("PONG");
        assertThat(pingOverTls("--cert", "stranger.pem", "--key", "stranger.key"))
                .doesNotContain("PONG");
        assertThat(pingOverTls()).doesNotContain("PONG");
    }

    private String pingOverTls(String... options) {
        List<String> command = new ArrayList<>(
                List.of("redis-cli", "-p", "" + redisPort, "--tls", "--cacert", "ca.pem"));
        command.addAll(List.of(options));
        return Tool.run(dir, "PING\n", Tool.TIMEOUT, command).out();
    }

    /** The default port listens on every address, so this runs in a network namespace of its own. */
    @Test
    @Tag("full")
    void otherMachinesReachOnlyTheRedisPortAndOnlyWithAPassword() {
        String script = """
                ip link set lo up && ip address add 192.0.2.1/32 dev lo || exit
                "$0" server --appendonly yes --maxmemory 256mb >log 2>&1 &
                until [ "$(redis-cli set a 1)" = OK ]; do kill -0 $! || exit; sleep 0.1; done 2>/dev/null
                redis-cli -h 192.0.2.1 get a
                redis-cli config set requirepass x
                redis-cli -h 192.0.2.1 get a
                REDISCLI_AUTH=x redis-cli -h 192.0.2.1 get a
                redis-cli -h 192.0.2.1 -p 5000 ping 2>&1
                kill $! && wait $!
                """;

        Tool.Result result = Tool.run(dir, "", "unshare", "--net", "sh", "-c", script, Tool.KV)
                .assertSucceeded();

        assertThat(result.out())
                .containsSubsequence("DENIED", "OK", "NOAUTH", "1\n", "Connection refused");
    }
}
