package io.ringkv.integration.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Tests single commands and piped lines, without a terminal: their exit codes, stdout and stderr. */
@Tag("process")
@Tag("full")
class ShellInPipesTest {
    /** The state of a connected socket in the kernel's tables. */
    private static final String ESTABLISHED = "01";

    private static RealCluster cluster;
    private static String server;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(1, "n1");
        server = "127.0.0.1:" + cluster.nodes().get(0).port();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @Test
    void controlCEndsASingleCommandWith130() throws Exception {
        RealServer node = cluster.nodes().get(0);
        node.pause();
        try {
            Process get = Tool.builder(
                            cluster.dir(),
                            List.of(
                                    "sh",
                                    "-c",
                                    "exec " + Tool.INTERRUPTIBLE + " \"$0\" put k v --server "
                                            + server,
                                    Tool.KV))
                    .start();
            Await.until("the JVM has started", Tool.TIMEOUT, () -> java(get).isPresent());
            long pid = java(get).orElseThrow().pid();
            // Wait until it has connected, because there is nothing to interrupt before that.
            Await.until(
                    "the command has connected to the node",
                    Tool.TIMEOUT,
                    () -> isConnectedTo(node, pid));
            Tool.run(cluster.dir(), "", "kill", "-INT", Long.toString(pid));
            assertThat(get.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(get.exitValue()).isEqualTo(130);
            assertThat(new String(get.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("kv: interrupted; the write may have been applied\n");
        } finally {
            node.resume();
        }
    }

    /** Java opens other sockets while it starts, so the node's port has to be at the other end. */
    private static boolean isConnectedTo(RealServer node, long pid) throws IOException {
        String remotePort = String.format(":%04X", node.port());
        Set<String> sockets = new HashSet<>();
        for (String table : List.of("tcp", "tcp6")) {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/net/" + table))) {
                String[] columns = line.trim().split(" +", -1);
                if (columns[2].endsWith(remotePort) && columns[3].equals(ESTABLISHED)) {
                    sockets.add("socket:[" + columns[9] + "]");
                }
            }
        }
        try (Stream<Path> open = Files.list(Path.of("/proc/" + pid + "/fd"))) {
            for (Path file : open.toList()) {
                if (Files.isSymbolicLink(file)
                        && sockets.contains(Files.readSymbolicLink(file).toString())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Finds the JVM. The launcher script execs Java, or runs it as a child while it creates the class archive. */
    private static Optional<ProcessHandle> java(Process script) {
        return Stream.concat(Stream.of(script.toHandle()), script.descendants())
                .filter(process -> process.info().command().orElse("").endsWith("java"))
                .findFirst();
    }

    private static Tool.Result kv(String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Tool.KV, "--server=" + server));
        command.addAll(List.of(arguments));
        return Tool.run(cluster.dir(), input, Tool.TIMEOUT, command);
    }

    @Test
    void linesFromAPipe() {
        Tool.Result result = kv("PUT a b\nGET a\n");
        assertThat(result.err()).isEmpty();
        assertThat(result.exitCode()).isZero();
        assertThat(result.out()).matches("OK v=[0-9.]+ acks=1/1[^\n]*\nb\n");

        // The last line needs no line ending. The first failure determines the exit code, and the
        // remaining lines still run.
        Tool.Result failing = kv("GET absent\nFROBNICATE\nPUT later done\nGET later");
        assertThat(failing.exitCode()).isEqualTo(1);
        assertThat(failing.out()).matches("OK v=[0-9.]+ acks=1/1[^\n]*\ndone\n");
        assertThat(failing.err())
                .startsWith("kv: line 1: there is no absent\n")
                .contains("FROBNICATE");

        Tool.Result stopped = kv("FROBNICATE\nPUT never done\n", "--on-error", "stop");
        assertThat(stopped.exitCode()).isNotZero();
        assertThat(kv("", "exists", "never").exitCode()).isEqualTo(1);
    }

    @Test
    void singleCommandsAndTheirExitCodes() {
        assertThat(kv("", "put", "single", "v 1").exitCode()).isZero();
        Tool.Result get = kv("", "get", "single");
        assertThat(get.exitCode()).isZero();
        assertThat(get.out().strip()).isEqualTo("v 1");
        assertThat(kv("", "get", "absent").exitCode()).isEqualTo(1);
        assertThat(kv("", "put", "single", "x", "--if", "absent").exitCode()).isEqualTo(1);
        assertThat(kv("from stdin", "put", "single", "-").exitCode()).isZero();
        assertThat(kv("", "--command", "GET single").out()).isEqualTo("from stdin\n");
        assertThat(kv("", "delete", "single").exitCode()).isZero();
        assertThat(kv("", "exists", "single").exitCode()).isEqualTo(1);
        assertThat(kv("", "status").exitCode()).as("a node answers as well").isZero();
        String coordinator = "127.0.0.1:" + cluster.coordinator().port();
        assertThat(Tool.run(cluster.dir(), "", Tool.KV, "status", "--server", coordinator)
                        .exitCode())
                .isZero();
    }

    @Test
    void outputGoesThroughAShellPipe() {
        assertThat(kv("", "put", "piped", "through").exitCode()).isZero();
        String line = "'" + Tool.KV + "' get piped --server " + server + " | cat";
        Tool.Result result = Tool.run(cluster.dir(), "", "sh", "-c", line);
        assertThat(result.out().strip()).isEqualTo("through");
        assertThat(result.err()).isEmpty();
    }

    /** Uses the C locale, as cron and bare containers do, and a locale that is not installed. */
    @Test
    void nonAsciiKeysStayDistinctInAnyLocale() {
        String kv = "'" + Tool.KV + "' --server " + server;
        String script = "export LC_ALL=C\n" + kv + " put 北京 a\n" + kv + " put 東京 b\n" + kv
                + " get 北京\nLC_ALL=nowhere " + kv + " put 東京 c\n" + kv + " get 東京\n";
        Tool.Result result = Tool.run(cluster.dir(), script, "sh");
        assertThat(result.err()).isEmpty();
        assertThat(result.out()).containsPattern("\naOK v=.*\nc$");
    }
}
