package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Node.js Redis clients, gRPC clients and libraries built on them keep working while a node is killed. */
@Tag("process")
@Tag("machine")
class JavaScriptClientsTest extends SharedClusterTestBase {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @BeforeAll
    static void install() throws IOException {
        NodeScripts.install();
    }

    @Test
    void allClientsContinueAfterAKill() throws Exception {
        int port = Tool.freePort();
        String servers = cluster.nodes().stream()
                .map(each -> "127.0.0.1:" + each.port())
                .collect(Collectors.joining(","));
        RealServer service = new RealServer(
                "grpc",
                port,
                cluster.dir(),
                List.of(Tool.KV, "grpc", "--port=" + port, "--server=" + servers));
        service.start();
        try {
            Await.until("it serves", TIMEOUT, () -> service.logText().contains("ready grpc"));
            List<ScriptRounds> all = new ArrayList<>(List.of(rounds("grpc", List.of(port))));
            for (String client : List.of(
                    "ioredis",
                    "node-redis",
                    "express-rate-limit",
                    "rate-limiter-flexible",
                    "redlock")) {
                all.add(rounds(client, ports()));
            }
            for (int offset : List.of(0, CLUSTER_PORT_OFFSET)) {
                List<Integer> seeds =
                        ports().stream().map(each -> each + offset).toList();
                all.add(rounds("ioredis-cluster", List.of(node.port() + offset)));
                // It ignores replicas, so it cannot learn of other nodes from the only primary.
                all.add(rounds("node-redis-cluster", seeds));
            }
            ScriptRounds.surviveAKill(node, all, List.of());
            assertThat(service.stop(TIMEOUT)).as(service.logText()).isZero();
        } finally {
            service.kill9();
        }
    }

    private static ScriptRounds rounds(String client, List<Integer> ports) throws IOException {
        return new ScriptRounds(cluster.dir(), NodeScripts.command("rounds.js", client), ports);
    }

    @Test
    void aSessionSurvivesTheLossOfItsPrimary() throws Exception {
        Path out = cluster.dir().resolve("sessions.out");
        List<String> command = new ArrayList<>(NodeScripts.command("sessions.js"));
        cluster.nodes()
                .forEach(each -> command.add(Integer.toString(each.port() + CLUSTER_PORT_OFFSET)));
        Process application = Tool.builder(cluster.dir(), command)
                .redirectErrorStream(true)
                .redirectOutput(out.toFile())
                .start();
        try {
            Await.until(
                    "the application serves",
                    TIMEOUT,
                    () -> !Files.readString(out).isBlank());
            Browser browser = new Browser(Files.readString(out).strip());
            assertThat(browser.get()).isEqualTo("nobody");
            browser.post("login/alice");
            assertThat(browser.get()).isEqualTo("alice");
            String key = sessions().get(0);
            cluster.primaryOf(key).kill9();
            assertThat(Await.result(
                            "the application has found the new primary", TIMEOUT, browser::get))
                    .isEqualTo("alice");
            browser.post("logout");
            assertThat(browser.get()).isEqualTo("nobody");
            assertThat(sessions()).isEmpty();
        } finally {
            application.destroyForcibly();
        }
    }

    private static List<String> sessions() throws IOException {
        RealServer running = cluster.nodes().stream()
                .filter(RealServer::isRunning)
                .findFirst()
                .orElseThrow();
        try (RespWire wire = new RespWire(running.port())) {
            return wire.call("KEYS", "sess:*")
                    .lines()
                    .filter(line -> line.startsWith("sess:"))
                    .toList();
        }
    }

    /** An HTTP client that keeps cookies. */
    private record Browser(HttpClient client, String port) {
        Browser(String port) {
            this(HttpClient.newBuilder().cookieHandler(new CookieManager()).build(), port);
        }

        String get() throws IOException, InterruptedException {
            return ask("", HttpRequest.newBuilder().GET());
        }

        void post(String path) throws IOException, InterruptedException {
            ask(path, HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()));
        }

        private String ask(String path, HttpRequest.Builder request)
                throws IOException, InterruptedException {
            HttpRequest built = request.uri(URI.create("http://127.0.0.1:" + port + "/" + path))
                    .timeout(TIMEOUT)
                    .build();
            HttpResponse<String> answer = client.send(built, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() != 200) {
                throw new IOException(answer.body());
            }
            return answer.body();
        }
    }
}
