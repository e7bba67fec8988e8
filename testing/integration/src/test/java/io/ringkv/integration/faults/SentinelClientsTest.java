package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Sentinels;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.manual.Page;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Unmodified clients in Sentinel mode, and one behind the manual's HAProxy configuration, outlive their node. Each creates
 * its client once, writes numbered keys or jobs, and prints {@code done NUMBER} or the error. Nothing restarts a worker.
 */
class SentinelClientsTest extends FaultTestBase {

    private static final int SENTINEL_PORT = 26_379;
    private static final int ROUNDS = 10;
    private static final Pattern ERROR_REPLY =
            Pattern.compile("(TRYAGAIN|CLUSTERDOWN|UNKNOWN|LOADING) ");
    private static final String PYTHON = "/usr/bin/python3";
    private static final Path SCRIPTS =
            Tool.ROOT.resolve("testing/integration/src/test/resources/resp");

    private final Map<String, ClientProcess> writers = new TreeMap<>();
    private final Map<String, ClientProcess> workers = new TreeMap<>();
    private final List<ClientProcess> processes = new ArrayList<>();

    @AfterEach
    void stopClients() throws IOException {
        for (ClientProcess process : processes) {
            process.close();
        }
    }

    @Test
    void clientsOutliveARestartAKillAndAPartitionOfTheirNode() throws Exception {
        Tools.requireInstalled("haproxy", "sidekiq", "node");
        NodeScripts.install();
        Network isolated = new Network(Map.of());
        start(
                isolated,
                isolated,
                Network.options("--sentinel-port=" + SENTINEL_PORT, "--http-host=0.0.0.0"));
        RealServer first = named(cluster.nodes());
        startHaproxy();
        startClients();
        awaitProgress();
        for (ClientProcess writer : writers.values()) {
            assertThat(writer.output()).doesNotContain("failed:");
        }

        assertThat(first.stop(Tool.TIMEOUT)).isZero();
        RealServer second = outlive(first);
        second.kill9();
        RealServer third = outlive(second);
        network.cut(
                third,
                cluster.all().stream().filter(server -> !server.equals(third)).toList());
        outlive(third);

        // Each node has failed once, so the client of HAProxy has lost its node too.
        assertThat(List.of(first, second, third)).doesNotHaveDuplicates();
        assertAcknowledgedKeysExist();
        for (ClientProcess process : processes) {
            assertThat(process.output().lines().filter(ERROR_REPLY.asPredicate()))
                    .as("error replies")
                    .isEmpty();
        }
    }

    /** Waits until all clients work without the failed node, and repairs it. Returns its successor. */
    private RealServer outlive(RealServer failed) throws IOException {
        RealServer successor = named(cluster.others(failed));
        awaitProgress();
        for (var writer : writers.entrySet()) {
            System.out.println("after " + failed.name() + ", " + writer.getKey() + ": "
                    + writer.getValue()
                            .output()
                            .lines()
                            .filter(line -> line.startsWith("failed:"))
                            .distinct()
                            .toList());
        }
        network.heal();
        cluster.startAll();
        cluster.awaitHealthy();
        assertThat(named(cluster.nodes())).isSameAs(successor);
        awaitProgress();
        return successor;
    }

    private static RealServer named(List<RealServer> nodes) {
        return Sentinels.awaitAgreement(nodes, node -> SENTINEL_PORT);
    }

    private void awaitProgress() throws IOException {
        Map<ClientProcess, Long> targets = new LinkedHashMap<>();
        for (var writer : writers.entrySet()) {
            targets.put(
                    workers.getOrDefault(writer.getKey(), writer.getValue()),
                    writer.getValue().last("done") + ROUNDS);
        }
        for (var target : targets.entrySet()) {
            target.getKey().awaitAtLeast("done", target.getValue());
        }
    }

    private void assertAcknowledgedKeysExist() throws IOException {
        try (RespWire wire = new RespWire(node(0).host(), node(0).port(), Tool.TIMEOUT)) {
            for (var writer : writers.entrySet()) {
                long keys = workers.containsKey(writer.getKey())
                        ? 0
                        : writer.getValue().last("done");
                for (long number = 1; number <= keys; number++) {
                    assertThat(wire.call("GET", writer.getKey() + ":" + number))
                            .as(writer.getKey())
                            .endsWith("\n" + number + "\r\n");
                }
            }
        }
    }

    private void startHaproxy() throws IOException {
        String config =
                new Page("operating/load-balancers.md").codeBlocks("haproxy").get(0);
        for (int i = 0; i < 3; i++) {
            String example = "10.0.0." + (i + 1) + ":6379 port 7001";
            assertThat(config).contains(example);
            config = config.replace(example, node(i).address() + " port " + node(i).httpPort());
        }
        launch(List.of(
                "haproxy",
                "-db",
                "-f",
                Files.writeString(cluster.dir().resolve("haproxy.cfg"), config).toString()));
        Await.until("HAProxy serves", Tool.TIMEOUT, () -> {
            try (RespWire wire = new RespWire(6379)) {
                return wire.call("PING").equals("+PONG\r\n");
            }
        });
    }

    private void startClients() throws IOException {
        for (String name : List.of("jedis", "lettuce", "redisson")) {
            startWriter(name, ClientProcess.javaCommand(SentinelWriter.class, name));
        }
        for (String name : List.of("ioredis", "node-redis")) {
            startWriter(name, NodeScripts.command("sentinel.js", name));
        }
        for (String name : List.of("redis-py", "haproxy", "celery")) {
            startWriter(name, List.of(PYTHON, "-B", "-m", "sentinel_clients", name));
        }
        String sidekiq = SCRIPTS.resolve("sentinel_sidekiq.rb").toString();
        startWriter("sidekiq", List.of("/usr/bin/ruby", sidekiq));
        workers.put(
                "sidekiq", launch(List.of("sidekiq", "--require", sidekiq, "--concurrency", "1")));
        workers.put(
                "celery",
                launch(List.of(
                        PYTHON,
                        "-B",
                        "-m",
                        "celery",
                        "--app=sentinel_clients",
                        "--quiet",
                        "worker",
                        "--concurrency=1")));
    }

    /** One at a time, because starting takes most of a client's CPU. */
    private void startWriter(String name, List<String> command) throws IOException {
        ClientProcess writer = launch(command);
        writers.put(name, writer);
        writer.awaitAtLeast("done", 1);
    }

    private ClientProcess launch(List<String> program) throws IOException {
        String hosts =
                cluster.nodes().stream().map(RealServer::host).collect(Collectors.joining(","));
        List<String> command =
                new ArrayList<>(List.of("env", "SENTINEL_HOSTS=" + hosts, "PYTHONPATH=" + SCRIPTS));
        command.addAll(program);
        ClientProcess process = new ClientProcess(command);
        processes.add(process);
        return process;
    }
}
