package io.ringkv.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tests the cluster's web dashboard in a real browser. */
@Tag("process")
@Tag("machine")
class DashboardTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(
                3, new RealCluster.Options(Map.of("KV_SLOW_AFTER", "0"), List.of(), List.of()));
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    /** Returns the page's DOM after a few seconds, and saves a screenshot in {@code target}. */
    private static String page(RealServer server, String screenshot, String... browserOptions) {
        List<String> command = new ArrayList<>(List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + cluster.dir().resolve("browser-" + server.name()),
                "--virtual-time-budget=8000",
                "--screenshot=" + Tool.ROOT.resolve("distribution/target/" + screenshot + ".png"),
                "--dump-dom"));
        command.addAll(List.of(browserOptions));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox");
        }
        command.add("http://127.0.0.1:" + server.httpPort() + "/");
        return Tool.run(cluster.dir(), "", TIMEOUT, command).out();
    }

    @Test
    void it_shows_health_nodes_moves_and_events_and_escapes_keys() {
        RealServer node = cluster.nodes().get(0);
        String key = "<img/src=x/onerror=document.title=1>";
        String server = "127.0.0.1:" + node.port();
        assertThat(Tool.kv(cluster.dir(), server, "", "put", key, "v").exitCode())
                .isZero();
        assertThat(page(node, "dashboard-wide", "--window-size=1200,1700"))
                .contains("Healthy: every key is served", "● up", "reads/s", "RingKV: healthy")
                .contains("&lt;img/src=x/onerror=document.title=1&gt;")
                .doesNotContain("<img");
        assertThat(Tool.kv(cluster.dir(), server, "", "rebalance", "pause").exitCode())
                .isZero();
        RealServer newNode = cluster.join();
        Await.until(
                "moves are pending",
                TIMEOUT,
                () -> !HttpTest.send(cluster.coordinator(), "GET", "/v1/moves", "")
                        .body()
                        .contains("\"copies\":0"));
        assertThat(page(
                        cluster.coordinator(),
                        "dashboard-phone",
                        "--window-size=400,2200",
                        "--force-dark-mode"))
                .contains(newNode.name(), "are pending; moves are paused")
                .doesNotContain("<table id=\"events\"><tbody></tbody>");
    }
}
