package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A redis-server without persistence; by default that of Debian's package. */
public final class RealRedis implements AutoCloseable {
    private static final String KVROCKS = "kvrocks-2.14";

    private final Path dir = Files.createTempDirectory("ringkv-redis");
    private final int port = Tool.freePort();
    private final Process process;

    /** @param options additional options of redis-server */
    public RealRedis(String... options) throws IOException {
        this("redis-server", List.of(options));
    }

    /** Starts the reference for the commands up to Redis 7.2. CI installs it under this name. */
    public static RealRedis version72() throws IOException {
        return new RealRedis("redis-server-7.2", List.of());
    }

    /** Starts the reference for JSON and Bloom filters, which the packages of Redis lack. */
    public static RealRedis kvrocks() throws IOException {
        return new RealRedis(KVROCKS, List.of());
    }

    public RealRedis(String program, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(program, "--bind", "127.0.0.1", "--port", Integer.toString(port)));
        command.addAll(
                program.equals(KVROCKS) ? List.of("--dir", dir.toString()) : List.of("--save", ""));
        command.addAll(options);
        process = Tool.builder(dir, command)
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("log").toFile())
                .start();
        Await.until("redis-server answers", Duration.ofSeconds(30), () -> {
            try (RespWire wire = new RespWire(port)) {
                return wire.call("PING").matches("(?s)(\\+PONG|-NOAUTH).*");
            }
        });
    }

    public Process process() {
        return process;
    }

    public Path dir() {
        return dir;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        try {
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        Tool.delete(dir);
    }
}
