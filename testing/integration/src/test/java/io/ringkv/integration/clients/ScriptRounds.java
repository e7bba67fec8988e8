package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespRounds;
import io.ringkv.integration.harness.Tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs a client written in another language as a process. The client prints a line for each round, until a stop file
 * appears. It exits on any error, unless the stop file's name with the suffix {@code .fault} exists.
 */
final class ScriptRounds implements AutoCloseable {
    static final Path SCRIPTS = Tool.ROOT.resolve("testing/integration/src/test/resources/resp");
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private final List<String> command;
    private final Path out;
    private final Path err;
    private final Path stop;
    private final Process process;

    /** @param program the command, to which the stop file and the ports are appended */
    ScriptRounds(Path dir, List<String> program, List<Integer> ports) throws IOException {
        out = Files.createTempFile(dir, "rounds", ".out");
        err = Path.of(out + ".err");
        stop = Path.of(out + ".stop");
        command = new ArrayList<>(program);
        command.add(stop.toString());
        ports.forEach(port -> command.add(Integer.toString(port)));
        process = Tool.builder(dir, command)
                .redirectError(err.toFile())
                .redirectOutput(out.toFile())
                .start();
    }

    static List<String> python(String script, String... arguments) {
        List<String> command = new ArrayList<>(
                List.of("/usr/bin/python3", "-B", SCRIPTS.resolve(script).toString()));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Kills the node while all clients are working, and then lets them finish. */
    static void surviveAKill(RealServer node, List<ScriptRounds> all, List<RespRounds> inThisJvm)
            throws Exception {
        try {
            for (ScriptRounds rounds : all) {
                rounds.awaitMore(10);
            }
            inThisJvm.forEach(rounds -> rounds.awaitMore(10));
            for (ScriptRounds rounds : all) {
                rounds.expectErrors();
            }
            node.kill9();
            inThisJvm.forEach(rounds -> rounds.awaitMore(10));
            for (ScriptRounds rounds : all) {
                rounds.awaitMore(10);
            }
            for (ScriptRounds rounds : all) {
                rounds.finish();
            }
        } finally {
            all.forEach(ScriptRounds::close);
        }
    }

    /** Lets the client continue after the errors that a failover can cause. */
    void expectErrors() throws IOException {
        Files.createFile(Path.of(stop + ".fault"));
    }

    void awaitMore(int rounds) throws IOException {
        int before = Files.readAllLines(out).size();
        boolean progressed = Await.holdsWithin(
                TIMEOUT,
                () -> !process.isAlive() || Files.readAllLines(out).size() >= before + rounds);
        assertThat(progressed && process.isAlive()).as(output()).isTrue();
    }

    /** Stops the client, which exits with 0 only if every acknowledged value is present. */
    void finish() throws IOException, InterruptedException {
        Files.createFile(stop);
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as(output())
                .isTrue();
        assertThat(process.exitValue()).as(output()).isZero();
    }

    private String output() throws IOException {
        return "%s, after %d rounds, %s:%n%s"
                .formatted(
                        command,
                        Files.readAllLines(out).size(),
                        process.isAlive() ? "still runs" : "has exited",
                        Files.readString(err));
    }

    @Override
    public void close() {
        List<ProcessHandle> workers = process.descendants().toList();
        process.destroyForcibly();
        workers.forEach(ProcessHandle::destroyForcibly);
    }
}
