package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.Credentials;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.Tls;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Writers;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The servers of a cluster start to require TLS, one after the other, while clients write. */
@Tag("process")
@Tag("machine")
@Tag("full")
class TlsRequiredTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SECRET = "open-sesame";
    private static final String REQUIRED = "--tls-required";

    @TempDir
    private Path dir;

    private Path caFile = Path.of("");

    private RealCluster start(TestCertificate signer) throws Exception {
        caFile = signer.writeCertificate(dir.resolve("ca.pem"));
        TestCertificate server = signer.sign("localhost");
        Path certificate = server.writeCertificate(dir.resolve("cert.pem"));
        Path key = server.writeKey(dir.resolve("key.pem"));
        Path secret = Files.writeString(dir.resolve("secret"), SECRET);
        return RealCluster.embedded(
                3,
                new RealCluster.Options(
                        Map.of(),
                        List.of(
                                "--secret-file=" + secret,
                                "--tls-cert=" + certificate,
                                "--tls-key=" + key,
                                "--tls-client-ca=" + caFile),
                        List.of(),
                        signer.trusted().getSocketFactory()),
                "n2");
    }

    @Test
    void tls_is_required_server_by_server_and_then_everywhere() throws Exception {
        TestCertificate signer = TestCertificate.authority("an authority");
        try (RealCluster cluster = start(signer)) {
            RealServer first = cluster.nodes().get(0);
            List<RealServer> order = new ArrayList<>(cluster.nodes());
            order.add(1, cluster.coordinator());
            try (Writers writers = new Writers(cluster.nodes(), 4, 400)) {
                writers.awaitMore(300);
                for (RealServer server : order) {
                    assertThat(server.stop(TIMEOUT)).isZero();
                    server.start(REQUIRED);
                    cluster.awaitHealthy();
                    writers.awaitMore(300);
                }
                writers.close();
                assertThat(writers.check()).isEqualTo(400);
            }
            clientsWithoutTlsAreRefused(cluster, first);
            certificatesNameUsers(cluster, first, signer.sign("app"));
            theJavaLibraryContinuesWhileANodeIsDown(cluster);
            for (RealServer server : cluster.all()) {
                assertThat(server.logText()).doesNotContain(SECRET);
            }
        }
    }

    private static void clientsWithoutTlsAreRefused(RealCluster cluster, RealServer node) {
        Tool.Result refused = Tool.kv(cluster.dir(), address(node), "", "get", "k");
        assertThat(refused.exitCode()).isEqualTo(3);
        assertThat(refused.err()).contains("TLS is required here");
        assertThat(redisCli(cluster, node, "GET", "k")).contains("ERR TLS is required here");
    }

    private void certificatesNameUsers(RealCluster cluster, RealServer node, TestCertificate app)
            throws Exception {
        Path certificate = app.writeCertificate(dir.resolve("app.pem"));
        Path key = app.writeKey(dir.resolve("app.key"));
        String trust = "--tls-ca=" + caFile;
        List<String[]> commands = List.of(
                new String[] {trust, "users", "set", "app", "on", "~*", "+@all"},
                new String[] {trust, "users", "set", "default", "resetkeys", "~serves"},
                new String[] {
                    trust, "--tls-cert=" + certificate, "--tls-key=" + key, "put", "closed", "1"
                });
        for (String[] command : commands) {
            Tool.kv(cluster.dir(), address(node), "", command).assertEveryNodeConfirmed();
        }
        String[] tls = {"--tls", "--cacert", caFile.toString(), "GET", "closed"};
        assertThat(redisCli(cluster, node, tls)).startsWith("NOPERM");
        String[] withClientCertificate = {
            "--tls",
            "--cacert",
            caFile.toString(),
            "--cert",
            certificate.toString(),
            "--key",
            key.toString(),
            "GET",
            "closed"
        };
        assertThat(redisCli(cluster, node, withClientCertificate)).isEqualTo("1\n");
    }

    private void theJavaLibraryContinuesWhileANodeIsDown(RealCluster cluster) throws Exception {
        RealServer lost = cluster.nodes().get(1);
        List<HostAndPort> servers =
                List.of(HostAndPort.parse(address(cluster.nodes().get(2))));
        Tls tls = Tls.trusting(caFile).with(dir.resolve("app.pem"), dir.resolve("app.key"));
        Credentials noCredentials = null;
        try (RingKvClient client = RingKvClient.connect("test", servers, noCredentials, tls)) {
            client.put("java", "1").get(10, TimeUnit.SECONDS);
            lost.kill9();
            Await.until(
                    "keys of the lost node are served by others",
                    TIMEOUT,
                    () -> writes(client, 100));
            lost.embedded(true).start(REQUIRED);
            cluster.awaitHealthy();
            assertThat(writes(client, 100)).isTrue();
        }
    }

    private static boolean writes(RingKvClient client, int keys) throws Exception {
        for (int i = 0; i < keys; i++) {
            client.put("java:" + i, "1").get(10, TimeUnit.SECONDS);
        }
        return true;
    }

    private static String address(RealServer server) {
        return server.host() + ":" + server.port();
    }

    private static String redisCli(RealCluster cluster, RealServer node, String... words) {
        List<String> command = new ArrayList<>(List.of("redis-cli", "-p", "" + node.port()));
        command.addAll(List.of(words));
        Tool.Result result = Tool.run(cluster.dir(), "", command.toArray(String[]::new));
        return result.out() + result.err();
    }
}
