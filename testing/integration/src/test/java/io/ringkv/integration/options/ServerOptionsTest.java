package io.ringkv.integration.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Tests the server options that other tests do not use, on processes that were started with them. */
@Tag("process")
@Tag("full")
class ServerOptionsTest {
    private static final int VALUE_MAX = 8 << 20;
    private static final Duration TIMEOUT = Tool.TIMEOUT;

    private static Path files;
    private static Path secret;
    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        files = Files.createTempDirectory("ringkv-options");
        secret = Files.writeString(files.resolve("secret"), "open-sesame\n");
        cluster = RealCluster.embedded(
                3,
                new RealCluster.Options(
                        Map.of(),
                        List.of("--secret-file=" + secret),
                        List.of("--max-value-bytes=" + VALUE_MAX)),
                "n1",
                "n2",
                "n3");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
        Tool.delete(files);
    }

    private static RealServer node(int i) {
        return cluster.nodes().get(i);
    }

    private static void awaitReady(RealServer server, String line) {
        Await.until(line, TIMEOUT, () -> server.logText().contains(line));
    }

    // ---- --secret-file

    private static void assertNotAdmitted(String id, String... options) throws IOException {
        RealServer stranger = cluster.node(id, Tool.freePort(), options);
        stranger.start();
        stranger.awaitExit(TIMEOUT);
        assertThat(stranger.process().exitValue()).isEqualTo(1);
        assertThat(stranger.logText().lines().filter(line -> line.startsWith("kv node: ")))
                .singleElement()
                .asString()
                .contains("--secret-file");
        assertThat(stranger.logText()).doesNotContain("\tat ").doesNotContain("Exception");
    }

    @Test
    void aNodeWithoutTheSecretIsRefusedAndClientsNeedNone() throws IOException {
        assertNotAdmitted("n7");
        Path wrong = Files.writeString(files.resolve("wrong"), "open-barley");
        assertNotAdmitted("n8", "--secret-file=" + wrong);
        try (Wire wire = cluster.coordinator().wire()) {
            assertThat(wire.call("LIST_NODES").longField("nodes", 0)).isEqualTo(3);
        }
        try (Wire wire = node(0).wire()) {
            assertThat(wire.call("PUT --level=all secret kept").isOk()).isTrue();
        }
    }

    // ---- --max-value-bytes

    @Test
    void aLargerValueLimitAppliesEverywhereAndHelloReportsIt() throws IOException {
        byte[] value = new byte[5 << 20];
        new Random(5).nextBytes(value);
        Request put = Request.builder(Verb.PUT)
                .option(io.ringkv.protocol.Option.LEVEL, "all")
                .key("large".getBytes(StandardCharsets.US_ASCII))
                .value(value)
                .build();
        try (Wire wire = node(0).wire()) {
            assertThat(wire.call("HELLO 1").longField("value", 0)).isEqualTo(VALUE_MAX);
            assertThat(wire.call(put).field("acks")).isEqualTo("3/3");
        }
        for (RealServer each : cluster.nodes()) {
            try (Wire wire = each.wire()) {
                assertThat(wire.call("GET large").block()).isEqualTo(value);
                assertThat(wire.call("GET --level=one large").block()).isEqualTo(value);
            }
        }
        try (Wire wire = node(0).wire()) {
            int over = VALUE_MAX + 1;
            wire.send("PUT --length=" + over + " large\n").send(new byte[over]).send("\n");
            Reply refused = wire.reply();
            assertThat(refused.errorCode()).isEqualTo("TOO_LARGE");
            assertThat(refused.longField("max", 0)).isEqualTo(VALUE_MAX);
        }
    }

    @Test
    void aLargeHeapAllowsValuesOf16MibAndTransactionsOfTwiceThat(@TempDir Path dir)
            throws IOException {
        int port = Tool.freePort();
        RealServer server = new RealServer(
                "s1",
                port,
                dir,
                List.of(
                        "env",
                        "KV_MAX_VALUE_BYTES=",
                        "KV_JAVA_OPTS=-Xmx1g -XX:TieredStopAtLevel=1",
                        Tool.KV,
                        "server",
                        "--data-dir=" + dir.resolve("data"),
                        "--port=" + port,
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort(),
                        "--cluster-port=0"));
        server.start();
        try {
            Await.until("it serves", Tool.TIMEOUT, () -> {
                try (Wire wire = server.wire()) {
                    return wire.call("COUNT").isOk();
                }
            });
            try (RespWire wire = new RespWire(port, Tool.TIMEOUT)) {
                String largest = "x".repeat(16 << 20);
                assertThat(wire.call("SET", "{k}0", largest + "x"))
                        .startsWith("-ERR string exceeds");
                assertThat(wire.call("SET", "{k}0", largest)).isEqualTo("+OK\r\n");
                wire.call("MULTI");
                wire.call("SET", "{k}1", largest);
                wire.call("SET", "{k}2", largest.substring(1 << 20));
                wire.call("GET", "{k}0");
                wire.call("GET", "{k}2");
                assertThat(wire.call("EXEC").length()).isBetween(31 << 20, 32 << 20);
            }
        } finally {
            server.kill9();
        }
    }

    @Test
    void bytesFromAPipeComeBackAsTheyWere() throws IOException {
        byte[] value = new byte[5 << 20];
        new Random(6).nextBytes(value);
        Path given = Files.write(files.resolve("given"), value);
        Path got = files.resolve("got");
        String kv = "'" + Tool.KV + "' --timeout=60s --server 127.0.0.1:" + node(1).port();
        Tool.Result put =
                Tool.run(files, "", "sh", "-c", "cat '" + given + "' | " + kv + " put piped -");
        assertThat(put.err()).isEmpty();
        assertThat(put.out()).startsWith("OK v=");
        assertThat(Tool.run(files, "", "sh", "-c", kv + " get piped > '" + got + "'")
                        .exitCode())
                .isZero();
        assertThat(got).hasBinaryContent(value);
        assertThat(Tool.run(
                                files,
                                "",
                                "sh",
                                "-c",
                                "printf 'GET piped\\n' | " + kv + " > '" + got + "'")
                        .exitCode())
                .isZero();
        assertThat(Files.size(got)).isEqualTo(value.length + 1L);

        String small = "printf 'a\\000\\377\\n' | " + kv + " put small - && " + kv + " get small";
        Tool.Result both = Tool.run(files, "", "sh", "-c", small + " | od -An -tx1");
        assertThat(both.out()).endsWith(" 61 00 ff 0a\n");
    }

    // ---- --config and variables

    private static RealServer started(String name, String... command) {
        RealServer server = new RealServer(name, 0, files, List.of(command));
        server.start();
        return server;
    }

    @Test
    void theCommandLineOverridesTheVariableWhichOverridesTheFile() throws IOException {
        int inFile = Tool.freePort();
        int inVariable = Tool.freePort();
        int inCommand = Tool.freePort();
        Path config = Files.writeString(
                files.resolve("node.properties"),
                "# a node\nid=filed\nport=" + inFile + "\ndata-dir=" + files.resolve("filed")
                        + "\ncoordinator=127.0.0.1:1\n");
        String option = "--config=" + config;
        RealServer byFile = started("by-file", Tool.KV, "node", option);
        awaitReady(byFile, "ready node filed on 127.0.0.1:" + inFile);
        assertThat(byFile.stop(TIMEOUT)).isZero();
        RealServer byVariable = started(
                "by-variable",
                "env",
                "KV_PORT=" + inVariable,
                "KV_CONFIG=" + config,
                Tool.KV,
                "node");
        awaitReady(byVariable, "ready node filed on 127.0.0.1:" + inVariable);
        assertThat(byVariable.stop(TIMEOUT)).isZero();
        RealServer byCommand = started(
                "by-command",
                "env",
                "KV_PORT=" + inVariable,
                Tool.KV,
                "node",
                option,
                "--port=" + inCommand);
        awaitReady(byCommand, "ready node filed on 127.0.0.1:" + inCommand);
        assertThat(byCommand.stop(TIMEOUT)).isZero();

        Files.writeString(config, "prot=5001\n");
        RealServer misspelt = started("misspelt", Tool.KV, "node", option, "--data-dir=x");
        misspelt.awaitExit(TIMEOUT);
        assertThat(misspelt.process().exitValue()).isEqualTo(2);
        assertThat(misspelt.logText()).contains("has the key 'prot'", "--coordinator is missing");
        RealServer missing = started("missing", Tool.KV, "node", "--config=/nowhere");
        missing.awaitExit(TIMEOUT);
        assertThat(missing.logText())
                .contains("--config=/nowhere cannot be read: there is no such")
                .as("options that the unreadable file may contain are not reported as missing")
                .doesNotContain("is missing");
    }

    // ---- limits

    @Test
    void aConnectionOverTheLimitGetsAnErrorAndTheOthersContinue() throws IOException {
        int clientsMax;
        try (Wire wire = node(2).wire()) {
            clientsMax = wire.call("INFO process").items().stream()
                    .filter(item -> item.word(0).equals("clients-max"))
                    .mapToInt(item -> Integer.parseInt(item.word(1)))
                    .sum();
        }
        assertThat(clientsMax).isGreaterThan(10_240);
        List<Socket> all = new ArrayList<>();
        try {
            for (int i = 0; i <= clientsMax; i++) {
                all.add(new Socket("127.0.0.1", node(2).port()));
            }

            Socket last = all.get(all.size() - 1);
            BufferedReader response = new BufferedReader(
                    new InputStreamReader(last.getInputStream(), StandardCharsets.UTF_8));
            assertThat(response.readLine())
                    .startsWith("ERR BUSY OVERLOADED retry-after=1s")
                    .contains("max number of clients reached", "close some", "maxclients");
            assertThat(response.readLine()).isNull();
            Socket first = all.get(0);
            first.getOutputStream().write("GET absent\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(new BufferedReader(new InputStreamReader(
                                    first.getInputStream(), StandardCharsets.UTF_8))
                            .readLine())
                    .isEqualTo("NOT_FOUND");
        } finally {
            for (Socket one : all) {
                one.close();
            }
        }
        Await.until("new connections are accepted again", TIMEOUT, () -> {
            try (Wire wire = node(2).wire()) {
                return !wire.call("GET absent").isError();
            }
        });
    }

    @Test
    void valuesInUnconfirmedRepliesAreBounded() throws Exception {
        Request put = Request.builder(Verb.PUT)
                .key("held".getBytes(StandardCharsets.US_ASCII))
                .value("v".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII))
                .build();
        RealServer primary = cluster.primaryOf("held");
        // Each read has its own connection, because backpressure would pause a pipeline before the
        // limit is reached.
        List<Wire> readers = new ArrayList<>();
        try (Wire another = primary.wire()) {
            assertThat(another.call(put).isOk()).isTrue();
            for (int i = 0; i < 128; i++) {
                readers.add(primary.wire());
            }
            cluster.others(primary).forEach(RealServer::pause);
            // No read can be confirmed now, so the replies are held in memory.
            for (Wire reader : readers) {
                reader.send("GET --timeout=60s held\n");
            }
            Await.until("a further read is refused as OVERLOADED", TIMEOUT, () -> {
                Reply reply = another.call("GET --timeout=100ms held");
                return "OVERLOADED".equals(reply.errorCode());
            });
            cluster.others(primary).forEach(RealServer::resume);
            int values = 0;
            for (Wire reader : readers) {
                values += reader.reply().isError() ? 0 : 1;
            }
            assertThat(values).isBetween(16, readers.size() - 1);
        } finally {
            cluster.others(primary).forEach(RealServer::resume);
            for (Wire reader : readers) {
                reader.close();
            }
        }
        cluster.awaitHealthy();
    }

    // ---- requests that any server handles

    @Test
    void aNodeExplainsAKeyAsTheCoordinatorDoes() throws IOException {
        List<String> walks = new ArrayList<>();
        for (int port : List.of(cluster.coordinator().port(), node(0).port())) {
            Tool.Result explained =
                    Tool.run(files, "", Tool.KV, "explain", "k", "--server=127.0.0.1:" + port);
            assertThat(explained.exitCode()).isZero();
            assertThat(explained.err()).isEmpty();
            walks.add(explained.out().lines().findFirst().orElseThrow());
        }
        assertThat(walks.get(0)).contains("walk=n").contains(" > ");
        assertThat(walks.get(1)).isEqualTo(walks.get(0));
    }
}
