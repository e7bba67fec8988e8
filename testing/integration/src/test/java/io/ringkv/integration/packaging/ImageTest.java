package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs a server from the files of the container image, as the image's user, but without a container and with this
 * machine's Java.
 */
@Tag("machine")
@Tag("packages")
class ImageTest {
    private Path dir;
    private RealServer server;

    @BeforeEach
    void unpack() throws IOException {
        dir = Files.createTempDirectory("ringkv-image");
        String architecture = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64";
        String version =
                Tool.run(dir, "", Tool.KV, "--version").out().trim().replace("RingKV ", "");
        Path image = Tool.ROOT.resolve("distribution/target/packages/ringkv-" + version + "-image-"
                + architecture + ".tar");
        Tool.runOrFail(dir, "tar", "-xf", image.toString());
        for (String layer : layers()) {
            Tool.runOrFail(dir, "tar", "-xzf", layer);
        }
        Tool.runOrFail(dir, "chmod", "755", dir.toString());
    }

    private List<String> layers() throws IOException {
        return Pattern.compile("\"([0-9a-f]+\\.tar\\.gz)\"")
                .matcher(Files.readString(dir.resolve("manifest.json")))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    @AfterEach
    void end() throws IOException {
        if (server != null && server.isRunning()) {
            server.kill9();
        }
        Tool.delete(dir);
    }

    @Test
    void theCommandOfARedisImageStartsAServerInItsVolume() throws IOException {
        assertThat(Files.readString(dir.resolve("config.json"))).contains("RINGKV_REDIS_DIR=/data");
        int port = Tool.freePort();
        Files.writeString(dir.resolve("data/redis.conf"), "bind 127.0.0.1\n");
        server = new RealServer(
                "image",
                port,
                dir,
                List.of(
                        "setpriv",
                        "--reuid=10001",
                        "--regid=10001",
                        "--clear-groups",
                        "env",
                        "HOME=" + dir.resolve("var/lib/ringkv"),
                        "KV_PORT=" + Tool.freePort(),
                        "RINGKV_REDIS_DIR=" + dir.resolve("data"),
                        dir.resolve("opt/ringkv/bin/kv").toString(),
                        "redis-server",
                        "redis.conf",
                        "--requirepass",
                        "x",
                        "--port",
                        "" + port,
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort()));
        server.start();

        Await.until("the server asks for its password", Tool.TIMEOUT, () -> {
            try (RespWire wire = new RespWire(port)) {
                return wire.call("GET", "k").startsWith("-NOAUTH");
            }
        });
        assertThat(dir.resolve("data/ringkv-s1/node")).isDirectory();
    }

    @Test
    void itsUserStartsAServerThatKeepsWhatIsWritten() throws IOException {
        assertThat(Files.readString(dir.resolve("config.json")))
                .contains("\"User\":\"10001:10001\"", "\"Entrypoint\":[\"/opt/ringkv/bin/kv\"]");
        int port = Tool.freePort();
        Path data = dir.resolve("var/lib/ringkv");
        server = new RealServer(
                "image",
                port,
                dir,
                List.of(
                        "setpriv",
                        "--reuid=10001",
                        "--regid=10001",
                        "--clear-groups",
                        "env",
                        "HOME=" + data,
                        dir.resolve("opt/ringkv/bin/kv").toString(),
                        "server",
                        "--port=" + port,
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort(),
                        "--data-dir=" + data.resolve("server")));
        server.start();
        Await.until("the server accepts a write", Duration.ofSeconds(60), () -> {
            try (Wire wire = server.wire(Duration.ofSeconds(2))) {
                return wire.call("PUT k v").isOk();
            }
        });
        assertThat(server.stop(Duration.ofSeconds(20))).isZero();
        server.start();
        Await.until("the value is there again", Duration.ofSeconds(60), () -> {
            try (Wire wire = server.wire(Duration.ofSeconds(2))) {
                return wire.call("GET k").block() != null;
            }
        });
    }
}
