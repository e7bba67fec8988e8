package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ringkv.cli.command.Kv;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.runtime.TestPorts;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs the programs of this checkout, and system tools, as a user would. */
public final class Tool {
    public static final Path ROOT =
            Path.of(System.getProperty("ringkv.root", "..")).toAbsolutePath();
    public static final Path TARGET = ROOT.resolve("testing/integration/target");
    public static final String KV = ROOT.resolve("bin").resolve("kv").toString();
    public static final Path LIB =
            ROOT.resolve("distribution").resolve("target").resolve("lib");

    /**
     * The prefix for a command that a test interrupts. A background job ignores SIGINT, and its children inherit that.
     */
    public static final String INTERRUPTIBLE = "env --default-signal=INT";

    /** The JVM options of the servers that tests start. */
    public static final String SERVER_OPTIONS = System.getProperty("ringkv.server.java.opts", "");

    public static final Duration TIMEOUT = Duration.ofSeconds(120);

    public record Result(int exitCode, String out, String err) {
        public List<String> errLines() {
            return err.lines().toList();
        }

        public Result assertSucceeded() {
            assertThat(exitCode).as("%s", this).isZero();
            return this;
        }

        /** Checks the result of {@code kv users}. */
        public void assertEveryNodeConfirmed() {
            assertThat(assertSucceeded().err).doesNotContain("have not confirmed");
        }
    }

    private Tool() {}

    public static int freePort() {
        return TestPorts.next();
    }

    /**
     * Returns a process builder that uses this JVM's Java, and no {@code KV_} variables except {@code KV_HTTP_PORT}.
     */
    public static ProcessBuilder builder(Path dir, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).directory(dir.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KV_"));
        // One server's default HTTP port could collide with a port that is reserved for another
        // server.
        builder.environment().put("KV_HTTP_PORT", "0");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("HOME", dir.toString());
        return builder;
    }

    /**
     * Runs one command of {@code kv}, or lines for the shell, against that server. It runs in this JVM, which is many
     * times faster than a process; tests of the launcher, of signals and of pipes run {@link #KV}.
     *
     * @param home its {@code HOME}; paths in the arguments must be absolute
     */
    public static Result kv(Path home, String server, String input, String... arguments) {
        List<String> words = new ArrayList<>(List.of("--server=" + server));
        words.addAll(Arrays.asList(arguments));
        return kv(home, input, words);
    }

    public static Result kv(Path home, String input, List<String> words) {
        return kv(home, new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), words);
    }

    public static Result kv(Path home, InputStream input, List<String> words) {
        return kv(Map.of("HOME", home.toString()), input, words);
    }

    public static Result kv(
            Map<String, String> environment, InputStream input, List<String> words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Streams streams = new Streams(
                input,
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, false, StandardCharsets.UTF_8),
                false,
                environment);
        int exitCode = assertTimeoutPreemptively(
                TIMEOUT,
                () -> Kv.run(streams, words.toArray(String[]::new)),
                () -> words + " did not exit; its output: " + out + err);
        return new Result(
                exitCode,
                out.toString(StandardCharsets.UTF_8),
                err.toString(StandardCharsets.UTF_8));
    }

    public static Result run(Path dir, String input, String... command) {
        return run(dir, input, TIMEOUT, Arrays.asList(command));
    }

    /** Output goes through files: a server that is left behind must not hold a pipe open. */
    public static Result run(Path dir, String input, Duration timeout, List<String> command) {
        try {
            Path in = Files.writeString(Files.createTempFile(dir, "in", ""), input);
            Path out = Files.createTempFile(dir, "out", "");
            Path err = Files.createTempFile(dir, "err", "");
            Process process = builder(dir, command)
                    .redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
                fail(command + " did not exit; its output: " + Files.readString(out)
                        + Files.readString(err));
            }
            Result result = new Result(
                    process.exitValue(),
                    new String(Files.readAllBytes(out), StandardCharsets.UTF_8),
                    new String(Files.readAllBytes(err), StandardCharsets.UTF_8));
            for (Path file : List.of(in, out, err)) {
                Files.delete(file);
            }
            return result;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Runs a command, which may need root, and fails the test if the command fails. */
    public static void runOrFail(Path dir, String... command) {
        Result result = run(dir, "", command);
        if (result.exitCode() != 0) {
            fail(String.join(" ", command) + ": " + result.err()
                    + "this test needs root, and the tools that .ci/run installs");
        }
    }

    /** @param which {@code -STOP} or {@code -CONT} */
    public static void signal(Path dir, String which, Process process) {
        runOrFail(dir, "kill", which, Long.toString(process.pid()));
    }

    public static void delete(Path tree) throws IOException {
        try (Stream<Path> walk = Files.walk(tree)) {
            for (Path path : walk.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
