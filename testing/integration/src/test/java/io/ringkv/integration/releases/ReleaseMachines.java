package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Machines on which each server runs a release of its own, or this build. */
final class ReleaseMachines implements RealCluster.Machines {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Release first;
    private Path dir = Path.of("");

    ReleaseMachines(Release first) {
        this.first = first;
    }

    @Override
    public void prepare(Path cluster, List<String> processes) throws IOException {
        dir = cluster;
        for (String process : processes) {
            install(process, first);
        }
    }

    /** The link is relative to the cluster's directory, which is not known yet when the commands are built. */
    @Override
    public List<String> launcher(String process) {
        return List.of(
                "sh", "-c", "kv=$(readlink " + process + ".kv) || kv=$0; exec \"$kv\" \"$@\"");
    }

    /** Chooses the release for the next start; null for this build. */
    void install(String process, @Nullable Release release) throws IOException {
        Path link = dir.resolve(process + ".kv");
        Files.deleteIfExists(link);
        if (release != null) {
            Files.createSymbolicLink(link, kvOf(release));
        }
    }

    Path kvOf(Release release) throws IOException {
        Path home = dir.resolve(release.version());
        return Files.exists(home) ? home.resolve("bin/kv") : release.install(home);
    }

    void restart(RealServer server, @Nullable Release release) throws IOException {
        assertThat(server.stop(TIMEOUT)).isZero();
        install(server.name(), release);
        server.start();
    }

    /** Replaces the servers one by one, and checks that no write of a client is lost or repeated meanwhile. */
    void roll(RealCluster cluster, List<RealServer> servers, @Nullable Release release)
            throws IOException {
        try (Writers writers = new Writers(cluster.nodes(), 4, 400);
                RedisCounter counter = new RedisCounter(cluster.nodes())) {
            writers.awaitMore(500);
            for (RealServer server : servers) {
                String before = version(server);
                restart(server, release);
                cluster.awaitHealthy();
                assertThat(Await.result("the server is back", TIMEOUT, () -> version(server)))
                        .isNotEqualTo(before);
                counter.awaitMore(100);
                writers.awaitMore(300);
            }
            counter.check();
            writers.close();
            assertThat(writers.check()).isEqualTo(400);
        }
    }

    static void awaitLog(RealServer server, String text) {
        Await.until(
                server.name() + " logs " + text, TIMEOUT, () -> server.logText().contains(text));
    }

    private static String version(RealServer server) throws IOException {
        try (Wire wire = server.wire()) {
            return wire.call("INFO process").items().stream()
                    .filter(item -> item.word(0).equals("version"))
                    .map(item -> item.word(1))
                    .findFirst()
                    .orElse("");
        }
    }
}
