package io.ringkv.integration.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests the HTTP API of a cluster, while one of its nodes dies. */
@Tag("process")
class HttpTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(3, "n2");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static String get(RealServer from, String path) {
        return Http.send(from, "GET", path, "").body();
    }

    @Test
    void any_node_serves_all_keys_and_continues_when_another_dies() {
        RealServer contacted = cluster.nodes().get(0);
        RealServer victim = cluster.nodes().get(1);
        for (int i = 0; i < 50; i++) {
            assertThat(Http.send(contacted, "PUT", "/v1/keys/http:" + i, "v" + i)
                            .statusCode())
                    .isEqualTo(204);
        }
        assertThat(get(contacted, "/v1/keys?prefix=http:&limit=2"))
                .isEqualTo("{\"keys\":[\"http:0\",\"http:1\"],\"next\":\"http:1\"}");
        assertThat(get(contacted, "/v1/keys?prefix=http:&limit=9&cursor=http:9"))
                .isEqualTo("{\"keys\":[],\"next\":null}");
        assertThat(get(cluster.coordinator(), "/metrics"))
                .contains("ringkv_nodes{state=\"up\"} 3.0", "ringkv_slots_unavailable 0.0");

        victim.kill9();
        // A request that arrives now waits for the new primary of its key.
        assertThat(IntStream.range(0, 50).mapToObj(i -> get(contacted, "/v1/keys/http:" + i)))
                .containsExactlyElementsOf(
                        IntStream.range(0, 50).mapToObj(i -> "v" + i).toList());
        Await.until(
                "the dead node is counted",
                TIMEOUT,
                () -> get(cluster.coordinator(), "/metrics")
                        .contains("ringkv_nodes{state=\"down\"} 1.0"));
        assertThat(get(cluster.coordinator(), "/v1/events"))
                .contains("\"at-ms\":", victim.name(), "DOWN", "failover of");
        assertThat(get(cluster.coordinator(), "/v1/moves")).contains("\"moves\":\"running\"");
        assertThat(Http.send(cluster.coordinator(), "GET", "/v1/keys/k", "").body())
                .contains("Use a node's HTTP port");
        Await.until("the node is ready", TIMEOUT, () -> isReady(contacted));
        assertThat(get(contacted, "/metrics"))
                .contains(
                        "ringkv_requests_total{command=\"put\",outcome=\"ok\"} 50.0",
                        "ringkv_build_info{role=\"node\"");

        victim.start();
        Await.until("the node is ready again", TIMEOUT, () -> isReady(victim));
    }

    @Test
    void a_cursor_can_be_passed_back_verbatim_for_any_keys() {
        RealServer contacted = cluster.nodes().get(2);
        List<String> keys = List.of(
                "%20", "%23", "%2541", "%26", "%2B", "%3B", "%3D", "A", "~41", "%FF", "%FF%FF");
        keys.forEach(key -> Http.send(contacted, "PUT", "/v1/keys/p;" + key, "v"));
        Http.send(contacted, "PUT", "/v1/keys/p2", "v");
        Set<String> pages = new LinkedHashSet<>();
        for (String cursor = "a"; !cursor.equals("null"); ) {
            String[] page = get(contacted, "/v1/keys?prefix=p;&limit=1&cursor=" + cursor)
                    .split(",\"next\":");
            assertThat(pages.add(page[0])).as("a new page after %s", cursor).isTrue();
            cursor = page[1].replaceAll("[\"}]", "");
        }
        pages.remove("{\"keys\":[]");
        assertThat(pages).hasSameSizeAs(keys);
    }

    @Test
    void a_subscriber_gets_an_end_event_when_its_node_stops() throws Exception {
        RealServer stopping = cluster.nodes().get(2);
        URI uri = URI.create("http://127.0.0.1:" + stopping.httpPort() + "/v1/follow");
        HttpResponse<Stream<String>> events = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofLines());
        assertThat(stopping.stop(TIMEOUT)).isZero();
        try (Stream<String> lines = events.body()) {
            assertThat(lines).contains("event: end");
        } finally {
            stopping.start();
            Await.until("the node is ready again", TIMEOUT, () -> isReady(stopping));
        }
    }

    private static boolean isReady(RealServer node) {
        try {
            return Http.send(node, "GET", "/readyz", "").body().equals("ready\n");
        } catch (UncheckedIOException notListening) {
            return false;
        }
    }
}
