package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Installs the Debian package on this machine, runs the server as its service would, and removes the package. */
@Tag("machine")
@Tag("packages")
class DebianPackageTest {
    private static final Path DATA = Path.of("/var/lib/ringkv");
    private static final Path SECRET = Path.of("/etc/ringkv/secret");

    private static final Path PROPERTIES = Path.of("/etc/ringkv/server.properties");
    private static final String PASSWORD = "s3cret";

    private final List<RealServer> servers = new ArrayList<>();
    private Path dir;

    @BeforeEach
    void install() throws IOException {
        dir = Files.createTempDirectory("ringkv-debian");
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        Path packages = Tool.ROOT.resolve("distribution").resolve("target").resolve("packages");
        try (Stream<Path> files = Files.list(packages)) {
            Path file = files.filter(one -> one.toString().endsWith("_" + architecture + ".deb"))
                    .findFirst()
                    .orElseThrow();
            // This machine's Java may not come from a package.
            dpkg("--force-depends", "--install", file.toString());
        }
    }

    private Tool.Result dpkg(String... arguments) {
        return run("dpkg", arguments);
    }

    private Tool.Result run(String program, String... arguments) {
        String[] command =
                Stream.concat(Stream.of(program), Arrays.stream(arguments)).toArray(String[]::new);
        Tool.Result result = Tool.run(dir, "", command);
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        return result;
    }

    @AfterEach
    void purge() throws IOException {
        RealServer.abort(servers);
        Files.deleteIfExists(Path.of("/etc/ringkv/redis.conf"));
        dpkg("--purge", "ringkv");
        Tool.delete(DATA);
        Tool.delete(dir);
    }

    private RealServer startService() {
        int port = Tool.freePort();
        RealServer server = new RealServer(
                "server",
                port,
                dir,
                List.of(
                        "setpriv",
                        "--reuid=ringkv",
                        "--regid=ringkv",
                        "--init-groups",
                        "/usr/bin/kv",
                        "server",
                        "--config",
                        PROPERTIES.toString(),
                        "--port=" + port,
                        // The default ports derived from --port may be in use by tests that run in
                        // parallel.
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort(),
                        "--cluster-port=" + Tool.freePort()));
        servers.add(server);
        server.start();
        assertThat(Await.holdsWithin(Tool.TIMEOUT, () -> server.logText().contains("ready ")))
                .as("it serves; its log: %s", server.logText())
                .isTrue();
        return server;
    }

    /** Follows the manual from a Redis with Debian's configuration to RingKV, and back. */
    @Test
    void theServiceReplacesARedisThatThenFollowsIt() throws IOException {
        int port = Tool.freePort();
        Path redisDir = Files.createDirectory(dir.resolve("redis"));
        try (RealRedis redis = new RealRedis("--dir", redisDir.toString())) {
            redisCli(redis.port(), "RPUSH", "jobs", "before");
            redisCli(redis.port(), "SAVE");
        }
        run("chmod", "-R", "a+rX", dir.toString());
        Files.writeString(
                Path.of("/etc/ringkv/redis.conf"),
                Files.readString(Path.of("/etc/redis/redis.conf")) + "\nport " + port + "\ndir "
                        + redisDir + "\nrequirepass " + PASSWORD + "\n");
        Files.writeString(
                PROPERTIES,
                Files.readString(PROPERTIES)
                        .replace("#redis-conf", "redis-conf")
                        .replaceAll("(?m)^redis-port.*", ""));
        RealServer server = startService();
        Await.until(
                "the data is loaded",
                Tool.TIMEOUT,
                () -> redisCli(port, "LLEN", "jobs").equals("1"));

        try (RealRedis fallback =
                new RealRedis("--masterauth", PASSWORD, "--replicaof", "127.0.0.1", "" + port)) {
            Await.until(
                    "Redis follows",
                    Tool.TIMEOUT,
                    () -> redisCli(fallback.port(), "ROLE").contains("connected"));
            assertThat(redisCli(port, "RPUSH", "jobs", "after")).isEqualTo("2");
            run(
                    "env",
                    "RINGKV_PASSWORD=" + PASSWORD,
                    "/usr/bin/kv",
                    "live-copy",
                    "wait",
                    "--timeout=60s",
                    "--server",
                    server.address());
            redisCli(fallback.port(), "REPLICAOF", "NO", "ONE");
            assertThat(server.stop(Tool.TIMEOUT)).isZero();

            assertThat(redisCli(fallback.port(), "LRANGE", "jobs", "0", "-1"))
                    .isEqualTo("before\nafter");
        }
    }

    private String redisCli(int port, String... words) {
        List<String> command = new ArrayList<>(
                List.of("redis-cli", "--no-auth-warning", "-a", PASSWORD, "-p", "" + port));
        command.addAll(List.of(words));
        return Tool.run(dir, "", Tool.TIMEOUT, command).out().strip();
    }

    @Test
    void theServiceServesAndItsDataOutlivesThePackage() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SECRET)))
                .isEqualTo("rw-------");
        RealServer server = startService();
        String address = server.address();
        run("/usr/bin/kv", "put", "k", "from the package", "--timeout=60s", "--server", address);
        assertThat(run("/usr/bin/kv", "get", "k", "--timeout=60s", "--server", address)
                        .out())
                .isEqualTo("from the package");
        assertThat(server.stop(Tool.TIMEOUT)).isZero();
        assertThat(dpkg("--purge", "ringkv").out()).contains("the data stays in " + DATA);
        assertThat(Path.of("/opt/ringkv")).doesNotExist();
        assertThat(Path.of("/etc/ringkv")).doesNotExist();
        assertThat(DATA.resolve("server")).isDirectory();
    }
}
