package io.ringkv.integration.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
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

    /** Returns the last reply. It stops at LOADING: after an AUTH with that reply, the next command could get NOAUTH. */
    private static String call(int port, String... commands) throws IOException {
        try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
            String reply = "";
            for (String command : commands) {
                reply = wire.call(command.split(" ", -1));
                if (reply.startsWith("-LOADING")) {
                    break;
                }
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
        configure("maxmemory 100kb", "appendonly yes");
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
        configure("appendonly yes");
        RealServer server = standalone();
        server.start();
        Await.until("the first keys are loaded", Tool.TIMEOUT, () -> server.stat("keys") > 0);

        restart(server);

        assertThat(firstReply(redisPort, "DBSIZE")).isEqualTo(":" + counters + "\r\n");
        assertThat(call(redisPort, "GET 0")).isEqualTo("$1\r\n1\r\n");
    }

    private static String peers(List<Integer> ports) {
        return IntStream.range(0, ports.size())
                .mapToObj(i -> "s" + i + "=127.0.0.1:" + ports.get(i) + "/" + Tool.freePort() + "/"
                        + Tool.freePort())
                .collect(Collectors.joining(",", "--peers=", ""));
    }

    private void writeSnapshot(String... commands) throws IOException {
        try (RealRedis redis = new RealRedis()) {
            call(redis.port(), commands);
            call(redis.port(), "SAVE");
            Files.copy(
                    redis.dir().resolve("dump.rdb"),
                    dir.resolve("dump.rdb"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Returns the log of a start that must end with exit code 1. */
    private static String failedStart(RealServer server, String... options) throws IOException {
        Files.deleteIfExists(server.log());
        server.start(options);
        server.awaitExit(Duration.ofSeconds(30));
        assertThat(server.process().exitValue()).as(server.logText()).isOne();
        return server.logText();
    }

    @Test
    void aMissingDirOrALogThatRedisWouldIgnoreStopsTheStart() throws IOException {
        configure("dir typo");
        RealServer server = standalone();

        assertThat(failedStart(server)).contains("typo does not exist");
        assertThat(dir.resolve("typo")).doesNotExist();

        configure();
        writeLog("SET k old");

        assertThat(failedStart(server)).contains("appendonly.aof may be outdated");
    }

    @Test
    @Tag("full")
    void theSaveDirectiveKeepsTheSnapshotUpToDate() throws IOException {
        configure("save 3600 1", "save 1 1");
        standalone().start();

        assertThat(firstReply(redisPort, "SET k written-later")).isEqualTo(OK);

        assertThat(call(redisPort, "CONFIG GET save")).contains("3600 1 1 1");
        Await.until(
                "the file has the key",
                Tool.TIMEOUT,
                () -> Files.readString(dir.resolve("dump.rdb"), StandardCharsets.ISO_8859_1)
                        .contains("written-later"));
    }

    @Test
    void aStopSavesEveryAcknowledgedWriteUnlessSavingIsOff() throws Exception {
        writeSnapshot("SET count 0");
        configure();
        RealServer server = standalone();
        server.start();
        assertThat(firstReply(redisPort, "CONFIG GET save")).contains("3600 1 300 100 60 10000");
        assertThat(firstReply(redisPort, "INCR count")).isEqualTo(":1\r\n");
        AtomicLong acknowledged = new AtomicLong(1);
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> incrementUntilClosed(acknowledged));
        Await.until("the writer runs", Tool.TIMEOUT, () -> acknowledged.get() > 10);

        assertThat(server.stop(Tool.TIMEOUT)).isZero();

        writer.join();
        try (RealRedis redis = new RealRedis("--dir", dir.toString(), "--save", "")) {
            assertThat(firstReply(redis.port(), "GET count"))
                    .endsWith("\n" + acknowledged + "\r\n");
        }

        byte[] saved = Files.readAllBytes(dir.resolve("dump.rdb"));
        server.start();
        assertThat(firstReply(redisPort, "SET later v")).isEqualTo(OK);
        assertThat(call(redisPort, "CONFIG SET save 60")).contains("takes pairs of seconds");
        assertThat(call(redisPort, "CONFIG SET save ")).isEqualTo(OK);

        assertThat(server.stop(Tool.TIMEOUT)).isZero();

        assertThat(dir.resolve("dump.rdb")).hasBinaryContent(saved);
    }

    private void incrementUntilClosed(AtomicLong acknowledged) {
        assertThatIOException().isThrownBy(() -> {
            try (RespWire wire = new RespWire(redisPort, Tool.TIMEOUT)) {
                while (wire.call("INCR", "count").startsWith(":")) {
                    acknowledged.incrementAndGet();
                }
            }
        });
    }

    @Test
    @Tag("full")
    void anOpenServerOfTheLastReleaseIsRefusedWhileItCanStillGoBack() throws IOException {
        configure();
        int port = Tool.freePort();
        // With port 0, nothing listens on that host.
        List<String> options = List.of(
                "server",
                dir.resolve("redis.conf").toString(),
                "--port=" + port,
                "--cluster-port=0",
                "--http-host=0.0.0.0",
                "--http-port=0",
                "--coordinator-port=" + coordinatorPort,
                "--log-port=" + Tool.freePort());
        for (String kv : List.of(Release.V0_5_0.install(dir.resolve("old")).toString(), Tool.KV)) {
            servers.add(new RealServer(
                    "s" + servers.size(),
                    port,
                    dir,
                    Stream.concat(Stream.of(kv), options.stream()).toList()));
        }
        RealServer released = servers.get(0);
        RealServer upgraded = servers.get(1);
        released.start();
        assertThat(firstReply(redisPort, "SET k v")).isEqualTo(OK);
        released.kill9();

        upgraded.start();
        upgraded.awaitExit(Tool.TIMEOUT);

        assertThat(upgraded.logText())
                .contains("--anonymous anybody")
                .doesNotContain("format 6 enabled");
        released.start();
        assertThat(firstReply(redisPort, "GET k")).isEqualTo("$1\r\nv\r\n");
    }

    @Test
    @Tag("full")
    void saveReplacesTheSnapshotAndAnOlderOneIsNotIgnored() throws IOException {
        Path snapshot = dir.toRealPath().resolve("dump.rdb");
        writeSnapshot("SET k redis");
        byte[] ofRedis = Files.readAllBytes(snapshot);
        configure();
        RealServer server = standalone();
        server.start();

        assertThat(firstReply(redisPort, "SET k first")).isEqualTo(OK);
        assertThat(call(redisPort, "CONFIG GET dir")).contains(dir.toRealPath().toString());
        assertThat(call(redisPort, "SAVE")).isEqualTo(OK);
        byte[] first = Files.readAllBytes(snapshot);
        assertThat(call(redisPort, "SET k second", "BGSAVE")).startsWith("+Background saving");
        Await.until(
                "the save ends",
                Tool.TIMEOUT,
                () -> call(redisPort, "INFO persistence").contains("rdb_bgsave_in_progress:0"));

        assertThat(Files.readString(snapshot, StandardCharsets.ISO_8859_1)).contains("second");
        assertThat(dir.resolve("dump.rdb.before-ringkv")).hasBinaryContent(ofRedis);

        Files.createDirectories(dir.resolve("temp-ringkv-s1.rdb/obstacle"));
        String lastSave = call(redisPort, "LASTSAVE");

        assertThat(call(redisPort, "SAVE")).startsWith("-ERR").contains("cannot be saved");
        assertThat(call(redisPort, "INFO persistence")).contains("rdb_last_bgsave_status:err");
        assertThat(call(redisPort, "LASTSAVE")).isEqualTo(lastSave);

        server.kill9();
        Files.write(snapshot, first);

        assertThat(failedStart(server)).contains("is new to this server", "kv load");

        Files.delete(snapshot);
        server.start();

        assertThat(firstReply(redisPort, "GET k")).contains("second");
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(booleans = {false, true})
    void aClusterThatWasTriedOutLoadsTheSnapshotOnlyIfItHasNoKeys(boolean writes)
            throws IOException {
        writeSnapshot("SET k redis");
        configure();
        int port = Tool.freePort();
        RealServer server = server(
                "s1",
                port,
                List.of("--coordinator-port=" + coordinatorPort, "--log-port=" + Tool.freePort()));
        server.start();
        // The kill comes at once, so the coordinator has hardly ever heard of the write.
        firstReply(port, "SELECT 2", writes ? "SET own v" : "GET own");
        server.kill9();

        if (writes) {
            assertThat(failedStart(server, "redis.conf"))
                    .contains("has been written to", "kv load");
            Files.delete(dir.resolve("dump.rdb"));
        }
        server.start("redis.conf");

        assertThat(firstReply(redisPort, "EXISTS k")).isEqualTo(writes ? ":0\r\n" : ":1\r\n");
        assertThat(call(redisPort, "SELECT 2", "EXISTS own"))
                .isEqualTo(writes ? ":1\r\n" : ":0\r\n");
    }

    @Test
    @Tag("full")
    void aNewClusterPrefersASavedSnapshotToTheLogThatRedisHasLeft() throws IOException {
        writeLog("SET k old");
        configure("appendonly yes");
        RealServer server = standalone();
        server.start();
        assertThat(firstReply(redisPort, "SET k new")).isEqualTo(OK);
        assertThat(call(redisPort, "SAVE")).isEqualTo(OK);

        restart(server, "--data-dir=new");

        assertThat(firstReply(redisPort, "GET k")).contains("new");
    }

    @Test
    @Tag("full")
    void anUpgradedServerAcceptsTheFilesThatItFinds() throws IOException {
        configure();
        RealServer server = standalone();
        server.start();
        assertThat(firstReply(redisPort, "SET k new")).isEqualTo(OK);
        server.kill9();
        writeSnapshot("SET k old");
        // Version 0.5.0 has not written this record.
        Files.delete(dir.resolve("ringkv-s1/redis-files.properties"));

        server.start();

        assertThat(firstReply(redisPort, "GET k")).contains("new");
    }

    @Test
    @Tag("full")
    void keysThatWouldBeEvictedAfterTheLoadStopTheStart() throws IOException {
        writeLog(IntStream.range(0, 2_000)
                .mapToObj(i -> "SET " + i + " " + "v".repeat(1_000))
                .toArray(String[]::new));
        configure("appendonly yes", "maxmemory 100kb", "maxmemory-policy allkeys-lru");
        RealServer server = standalone();

        assertThat(failedStart(server)).contains("keys would be evicted");

        server.start("--maxmemory", "100mb");

        assertThat(firstReply(redisPort, "DBSIZE")).isEqualTo(":2000\r\n");
    }

    @Test
    @Tag("full")
    void aServerWithANewDataDirectoryUndoesNoChangeAndServersShareTheirSnapshot()
            throws IOException {
        configure("requirepass old", "user former on >p +get", "timeout 100");
        List<Integer> ports = List.of(Tool.freePort(), Tool.freePort(), Tool.freePort());
        String peers = peers(ports);
        for (int i = 0; i < 3; i++) {
            server("s" + i, ports.get(i), List.of("redis.conf", peers, "--redis-port=0"))
                    .start();
        }
        ports.forEach(port -> firstReply(port, "AUTH old", "SET k v"));
        assertThat(call(
                        ports.get(0),
                        "AUTH old",
                        "ACL DELUSER former",
                        "CONFIG SET timeout 200",
                        "CONFIG SET requirepass new"))
                .isEqualTo(OK);
        assertThat(call(ports.get(0), "AUTH new", "SAVE")).isEqualTo(OK);
        restart(servers.get(1));
        assertThat(firstReply(ports.get(1), "AUTH new", "GET k")).contains("v");

        restart(servers.get(2), "--data-dir=new");

        assertThat(firstReply(ports.get(2), "AUTH old")).startsWith("-WRONGPASS");
        assertThat(call(ports.get(2), "AUTH former p")).startsWith("-WRONGPASS");
        assertThat(call(ports.get(2), "AUTH new", "CONFIG GET timeout")).contains("200");
    }

    @Test
    @Tag("full")
    void aRebuildAdmitsAServerThatHasLostItsDirectoryButNotTheSnapshot() throws IOException {
        writeSnapshot("SET k loaded");
        configure("requirepass p", "save \"\"");
        List<Integer> ports = List.of(Tool.freePort(), Tool.freePort(), Tool.freePort());
        String peers = peers(ports);
        for (int i = 0; i < 3; i++) {
            server(
                            "s" + i,
                            ports.get(i),
                            List.of("redis.conf", peers, "--redis-port=0", "--data-dir=d" + i))
                    .start();
        }
        ports.forEach(
                port -> assertThat(firstReply(port, "AUTH p", "SET k written")).isEqualTo(OK));
        servers.forEach(RealServer::kill9);
        for (String lost : List.of("d0", "d1/coordinator", "d2/coordinator")) {
            Tool.delete(dir.resolve(lost));
        }

        servers.forEach(server -> server.start("--rebuild"));

        Await.until(
                "the rebuilt cluster serves its own data",
                Tool.TIMEOUT,
                () -> call(ports.get(0), "AUTH p", "GET k").contains("written"));
    }

    @Test
    void theLauncherOfTheImageAppliesExtraFlagsAndHidesPasswords() throws IOException {
        int port = Tool.freePort();
        RealServer server = new RealServer(
                "image",
                port,
                dir,
                List.of(
                        "env",
                        "RINGKV_REDIS_DIR=" + dir,
                        "VALKEY_EXTRA_FLAGS=--requirepass --s3cret* --port " + redisPort,
                        "KV_PORT=" + port,
                        Tool.KV,
                        "valkey-server",
                        "--user app on >s3cret2 ~* +@all",
                        "--User",
                        "other",
                        "on",
                        ">s3cret 3",
                        "--masterauth=s3cret4",
                        "--bind",
                        "127.0.0.1",
                        "--appendfsync",
                        "everysec",
                        "--cluster-port=0",
                        "--coordinator-port=" + coordinatorPort,
                        "--log-port=" + Tool.freePort()));
        servers.add(server);
        server.start();

        assertThat(firstReply(redisPort, "GET k")).startsWith("-NOAUTH");
        assertThat(call(redisPort, "AUTH app s3cret2")).isEqualTo(OK);
        try (RespWire wire = new RespWire(redisPort)) {
            assertThat(wire.call("AUTH", "other", "s3cret 3")).isEqualTo(OK);
            assertThat(wire.call("AUTH", "--s3cret*")).isEqualTo(OK);
            assertThat(wire.call("CONFIG", "GET", "appendfsync")).contains("everysec");
            assertThat(wire.call("CONFIG", "SET", "appendfsync", "always"))
                    .contains("less durable");
            assertThat(wire.call("CONFIG", "SET", "appendfsync", "no")).isEqualTo(OK);
        }
        assertThat(Files.readString(Path.of("/proc", "" + server.process().pid(), "cmdline")))
                .contains("BothRolesCommand")
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"--durability=os, yes, appendfsync everysec", "--store=memory, no, appendonly yes"})
    void configSetPromisesNoDurabilityThatTheServerLacks(
            String option, String logs, String stronger) throws IOException {
        configure();
        standalone().start(option);

        assertThat(firstReply(redisPort, "CONFIG GET appendonly")).endsWith(logs + "\r\n");
        assertThat(call(redisPort, "CONFIG GET appendfsync")).endsWith("no\r\n");
        assertThat(call(redisPort, "CONFIG SET " + stronger)).startsWith("-ERR");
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
        configure("requirepass one", "appendonly yes");
        Files.createDirectory(dir.resolve("empty"));
        List<Integer> ports = List.of(Tool.freePort(), Tool.freePort(), Tool.freePort());
        String peers = peers(ports);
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

        assertThat(firstReply(server.port(), "GET k")).startsWith("-DENIED");
        String secret = Files.readString(dir.resolve("ringkv-s1/secret")).strip();
        assertThat(call(server.port(), "AUTH " + secret, "CONFIG GET port"))
                .endsWith("$1\r\n0\r\n");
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
