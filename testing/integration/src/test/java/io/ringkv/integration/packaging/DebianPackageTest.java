package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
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
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Installs the Debian package on this machine, runs the server as its service would, and removes the package. */
@Tag("machine")
@Tag("packages")
class DebianPackageTest {
    private static final Path DATA = Path.of("/var/lib/ringkv");
    private static final Path SECRET = Path.of("/etc/ringkv/secret");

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
        dpkg("--purge", "ringkv");
        Tool.delete(DATA);
        Tool.delete(dir);
    }

    @Test
    void theServiceServesAndItsDataOutlivesThePackage() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(SECRET)))
                .isEqualTo("rw-------");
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
                        "/etc/ringkv/server.properties",
                        "--port=" + port,
                        // The default ports derived from --port may be in use by tests that run in
                        // parallel.
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort(),
                        "--cluster-port=" + Tool.freePort()));
        server.start();
        assertThat(Await.holdsWithin(Tool.TIMEOUT, () -> server.logText().contains("ready ")))
                .as("it serves; its log: %s", server.logText())
                .isTrue();
        String address = "127.0.0.1:" + port;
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
