package io.ringkv.integration.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The alerts and the dashboard, with a Prometheus that scrapes a cluster. */
@Tag("process")
@Tag("machine")
@Tag("full")
class MonitoringTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Path FILES = Tool.ROOT.resolve("distribution/src/package/monitoring");
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private static RealCluster cluster;
    private static Process prometheus;
    private static int port;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(3);
        port = Tool.freePort();
        String targets = cluster.all().stream()
                .map(server -> "127.0.0.1:" + server.httpPort())
                .collect(Collectors.joining(", "));
        String config = Files.readString(FILES.resolve("prometheus.yml"))
                .replace("scrape_interval: 15s", "scrape_interval: 1s\n  evaluation_interval: 1s")
                .replaceAll("targets: .*", "targets: [" + targets + "]")
                .replace("alerts.yml", FILES.resolve("alerts.yml").toString());
        Path file = Files.writeString(cluster.dir().resolve("prometheus.yml"), config);
        prometheus = Tool.builder(
                        cluster.dir(),
                        List.of(
                                "prometheus",
                                "--config.file=" + file,
                                "--storage.tsdb.path=" + cluster.dir().resolve("prometheus"),
                                "--web.listen-address=127.0.0.1:" + port))
                .redirectErrorStream(true)
                .redirectOutput(cluster.dir().resolve("prometheus.log").toFile())
                .start();
        String all = "\"" + cluster.all().size() + "\"]";
        Await.until("each process is scraped", TIMEOUT, () -> query("sum(up)").contains(all));
    }

    @AfterAll
    static void stop() throws IOException {
        prometheus.destroy();
        cluster.close();
    }

    /** Returns the response body from Prometheus; empty while it is not listening yet. */
    private static String get(String path) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .build();
        try {
            return CLIENT.send(request, BodyHandlers.ofString()).body();
        } catch (ConnectException notYet) {
            return "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String query(String expression) {
        return get("/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
    }

    @Test
    void each_alert_fires_for_the_state_that_it_is_about() {
        Path tests = Tool.ROOT.resolve(
                "testing/integration/src/test/resources/monitoring/alerts-test.yml");
        Tool.Result result =
                Tool.run(cluster.dir(), "", "promtool", "test", "rules", tests.toString());
        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    }

    @Test
    void each_alert_can_be_evaluated_and_none_fires_for_a_healthy_cluster() {
        Await.until(
                "the alerts are evaluated",
                TIMEOUT,
                () -> !get("/api/v1/rules").contains("\"health\":\"unknown\""));
        assertThat(get("/api/v1/rules"))
                .contains("\"health\":\"ok\"")
                .doesNotContain("\"health\":\"err\"", "\"state\":\"firing\"");
    }

    @Test
    void each_panel_of_the_dashboard_shows_something() throws IOException {
        String server = "127.0.0.1:" + cluster.coordinator().port();
        assertThat(Tool.kv(cluster.dir(), server, "", "put", "a", "b").exitCode())
                .isZero();
        List<String> expressions = new ArrayList<>();
        try (JsonParser json =
                new JsonFactory().createParser(FILES.resolve("grafana.json").toFile())) {
            while (json.nextToken() != null) {
                if (json.currentToken() == JsonToken.FIELD_NAME
                        && "expr".equals(json.currentName())) {
                    expressions.add(json.nextTextValue().replace("$__rate_interval", "1m"));
                }
            }
        }
        assertThat(expressions).hasSizeGreaterThan(20);
        for (String expression : expressions) {
            Await.until(
                    "a value of " + expression,
                    TIMEOUT,
                    () -> query(expression).contains("\"value\":["));
        }
    }
}
