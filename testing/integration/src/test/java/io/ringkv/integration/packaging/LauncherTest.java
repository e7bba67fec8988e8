package io.ringkv.integration.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.OperatingSystemMXBean;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tests how bin/kv handles its environment: variables, locales, limits and signals. */
@Tag("process")
@Tag("full")
class LauncherTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    @TempDir
    private Path dir;

    private Tool.Result kvWith(String variable, String... words) {
        String[] command = new String[words.length + 3];
        command[0] = "env";
        command[1] = variable;
        command[2] = Tool.KV;
        System.arraycopy(words, 0, command, 3, words.length);
        return Tool.run(dir, "", command);
    }

    private RealServer server(String... variables) {
        int port = Tool.freePort();
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(List.of(variables));
        command.addAll(List.of(
                Tool.KV,
                "coordinator",
                "--port=" + port,
                "--log-port=" + Tool.freePort(),
                "--data-dir=" + dir.resolve("c")));
        RealServer server = new RealServer("c", port, dir, command);
        server.start();
        Await.until(
                "it is ready",
                TIMEOUT,
                () -> server.logText().contains("ready ") || !server.isRunning());
        return server;
    }

    // ---- the options of bin/jvm.options

    /** Returns the value of a JVM flag in a command that is started with these user options. */
    private long flag(String name, String command, String options) {
        Tool.Result result =
                kvWith("KV_JAVA_OPTS=-XX:+PrintFlagsFinal " + options, command, "--help");
        Matcher flag = Pattern.compile(" " + name + " += ([0-9]+) ").matcher(result.err());
        assertThat(flag.find()).as(result.err()).isTrue();
        return Long.parseLong(flag.group(1));
    }

    @ParameterizedTest
    @CsvSource({"server, 4", "node, 4", "grpc, 4", "bench, 4", "coordinator, 1", "get, 1"})
    void serversAndBenchUseTheOptimizingCompiler(String command, int level) {
        assertThat(flag("TieredStopAtLevel", command, "")).isEqualTo(level);
    }

    @Test
    void theHeapOfAServerIsAQuarterOfTheMemoryUpToALimit() {
        long memory = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                .getTotalMemorySize();
        assertThat(flag("MaxHeapSize", "server", ""))
                .isCloseTo(Math.min(memory / 4, 4L << 30), withinPercentage(5));
        assertThat(flag("MaxHeapSize", "node", "-XX:MaxRAM=2g")).isEqualTo(512L << 20);
    }

    @Test
    void theUserMayExceedThatLimit() {
        assertThat(flag("MaxHeapSize", "node", "-Xmx6g")).isEqualTo(6L << 30);
        assertThat(flag("MaxHeapSize", "node", "-XX:MaxRAM=16g -XX:MaxRAMPercentage=50"))
                .isEqualTo(8L << 30);
    }

    /** The machine seems to have 16 cores. With few, the launcher sets a threshold for the serial collector. */
    @ParameterizedTest
    @CsvSource({
        "echo max 100000 >cpu.max, false",
        "echo 150000 100000 >cpu.max, true",
        "echo 250000 100000 >cpu.max, false",
        "echo -1 >cpu/cpu.cfs_quota_us, false",
        "echo 200000 >cpu/cpu.cfs_quota_us, true"
    })
    @Tag("machine")
    void theCpuLimitOfAContainerCounts(String limit, boolean isFew) {
        String script = """
        mount -t tmpfs limits /sys/fs/cgroup && cd /sys/fs/cgroup && mkdir cpu && echo 100000 >cpu/cpu.cfs_period_us &&
        echo 'echo 16' >nproc && chmod +x nproc && eval "$1" &&
        PATH=$PWD:$PATH KV_JAVA_OPTS=-XX:+PrintCommandLineFlags exec "$0" node --help
        """;
        Tool.Result result = Tool.run(
                        dir, "", "unshare", "--mount", "sh", "-c", script, Tool.KV, limit)
                .assertSucceeded();

        assertThat(result.err().contains("PretenureSizeThreshold"))
                .as(result.err())
                .isEqualTo(isFew);
    }

    @Test
    void theUserMayStateTheNumberOfCores() {
        assertThat(flag("PretenureSizeThreshold", "node", "-XX:ActiveProcessorCount=2"))
                .isPositive();
        assertThat(flag("PretenureSizeThreshold", "node", "-XX:ActiveProcessorCount=16"))
                .isZero();
    }

    // ---- options for every JVM of the machine

    @Test
    void aServerKeepsTheLogsOfTheJvm() {
        kvWith("JAVA_TOOL_OPTIONS=-Xlog:gc*:file=gc.log", "node", "--help").assertSucceeded();

        assertThat(dir.resolve("gc.log")).content().contains("Heap");
    }

    @ParameterizedTest
    @CsvSource({
        "JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "JAVA_TOOL_OPTIONS, -Xms2g",
        "JDK_JAVA_OPTIONS, -XX:+UseParallelGC -Xms2g",
        "_JAVA_OPTIONS, -Xms2g",
    })
    void globalJvmOptionsDoNotAffectACommand(String name, String options) {
        Tool.Result result = kvWith(name + "=" + options, "ring", "--simulate", "3");
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        assertThat(result.out()).contains("placement");
        assertThat(result.err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseG1GC", "-Xms1g", "-XX:+UseParallelGC -Xms1g"})
    void aServerStartsWithGlobalJvmOptions(String options) {
        RealServer server = server("JAVA_TOOL_OPTIONS=" + options);
        assertThat(server.isRunning()).as(server.logText()).isTrue();
        assertThat(server.stop(TIMEOUT)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xms2g", "-XX:+UseG1GC -XX:+UseSerialGC", "-XX:NoSuchOption"})
    void aJvmThatDoesNotStartIsNotReportedAsAMissingKey(String options) {
        Tool.Result result = kvWith("KV_JAVA_OPTS=" + options, "get", "k");
        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("kv: the JVM does not start with KV_JAVA_OPTS=");
    }

    // ---- locales

    @ParameterizedTest
    @ValueSource(strings = {"LANG=de_DE.UTF-8", "LC_ALL=nowhere", "LC_CTYPE=C", "LANG="})
    void nonAsciiArgumentsSurviveAnyLocale(String locale) {
        Tool.Result result = kvWith(locale, "help", "Zürich-北京");
        assertThat(result.err()).contains("'Zürich-北京'");
    }

    // ---- limits

    @Test
    void aLowFileLimitIsReportedAndNotAsAMissingKey() {
        for (int files : List.of(12, 20, 40, 99)) {
            String line = "ulimit -n " + files + " && exec '" + Tool.KV
                    + "' get k --server 127.0.0.1:1 --timeout 100ms";
            Tool.Result result = Tool.run(dir, "", "sh", "-c", line);
            assertThat(result.exitCode()).as(files + ": " + result.err()).isEqualTo(2);
            assertThat(result.out()).isEmpty();
            assertThat(result.err())
                    .startsWith("kv: only " + files + " files may be open")
                    .contains("ulimit -n")
                    .hasLineCount(1);
        }
    }

    // ---- users

    @Test
    void filesOwnedByRootAreExplainedToTheServiceUser() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can switch users");
        RealServer first = server();
        assertThat(first.stop(TIMEOUT)).isZero();
        Tool.runOrFail(dir, "chmod", "755", dir.toString());
        Path data = dir.resolve("c");
        Path state = Files.createDirectory(dir.resolve("state"));
        Tool.runOrFail(dir, "chown", "nobody", state.toString());
        for (String given : List.of("", data.toString(), data + "/lock")) {
            // The user owns the directory, but not all of its contents.
            Tool.runOrFail(dir, "chown", "nobody", given.isEmpty() ? data + "/log" : given);
            Tool.Result result = Tool.run(
                    dir,
                    "",
                    "setpriv",
                    "--reuid=nobody",
                    "--clear-groups",
                    "env",
                    "XDG_STATE_HOME=" + state,
                    Tool.KV,
                    "coordinator",
                    "--port=" + Tool.freePort(),
                    "--log-port=" + Tool.freePort(),
                    "--data-dir=" + data);
            assertThat(result.exitCode()).isEqualTo(1);
            assertThat(result.errLines())
                    .as(result.err())
                    .filteredOn(line -> line.startsWith("kv coordinator: "))
                    .singleElement()
                    .asString()
                    .contains(" belongs to root, and this process runs as nobody", "chown");
        }
    }

    // ---- signals

    @Test
    void aServerOutlivesTheTerminalThatItWasStartedFrom() throws IOException {
        RealServer server = server();
        Tool.signal(dir, "-HUP", server.process());
        try (Wire wire = server.wire()) {
            assertThat(wire.call("HELLO 1").isError()).isFalse();
        }
        assertThat(server.stop(TIMEOUT)).isZero();
    }

    // ---- config files from other editors

    @Test
    void trailingWhiteSpaceInTheDataDirectoryIsIgnored() throws IOException {
        int port = Tool.freePort();
        Path config = dir.resolve("kv.properties");
        for (String trailing : List.of("", " ", "\t", "\u00A0")) {
            Files.writeString(
                    config,
                    "\uFEFFport=" + port + "\r\nlog-port=" + Tool.freePort() + "\r\ndata-dir="
                            + dir.resolve("data") + trailing + "\r\n");
            RealServer server = new RealServer(
                            "s", port, dir, List.of(Tool.KV, "coordinator", "--config=" + config))
                    .embedded(true);
            server.start();
            Await.until(
                    "it is ready",
                    TIMEOUT,
                    () -> server.logText().contains("ready ") || !server.isRunning());
            assertThat(server.stop(TIMEOUT)).as(server.logText()).isZero();
            Files.delete(server.log());
        }
        assertThat(dir.toFile().list()).containsExactlyInAnyOrder("kv.properties", "data");
    }
}
