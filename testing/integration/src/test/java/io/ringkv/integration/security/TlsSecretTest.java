package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Servers with a wrong secret, or none, in a cluster that requires TLS. */
@Tag("process")
@Tag("full")
class TlsSecretTest {
    private static final Duration TIMEOUT = Tool.TIMEOUT;
    private static final String SECRET_MISMATCH = "the cluster secret does not match";

    @TempDir
    private Path dir;

    private RealCluster start(int coordinators) throws Exception {
        TestCertificate signer = TestCertificate.authority("an authority");
        TestCertificate server = signer.sign("localhost");
        return RealCluster.start(
                coordinators,
                1,
                new RealCluster.Options(
                        Map.of(),
                        List.of(
                                secretFile("right"),
                                "--tls-cert=" + server.writeCertificate(dir.resolve("cert.pem")),
                                "--tls-key=" + server.writeKey(dir.resolve("key.pem")),
                                "--tls-required"),
                        List.of(),
                        signer.trusted().getSocketFactory()),
                RealCluster.embeddedExcept());
    }

    /** Running servers have read the file before, so only those that start later have another secret. */
    private String secretFile(String secret) throws IOException {
        return "--secret-file=" + Files.writeString(dir.resolve("secret"), secret);
    }

    private static void assertExitsWith(RealServer server, String why) {
        server.awaitExit(TIMEOUT);
        assertThat(server.process().exitValue()).isEqualTo(1);
        assertThat(server.logText()).contains(why);
    }

    @Test
    void a_node_with_another_secret_exits_and_says_why() throws Exception {
        try (RealCluster cluster = start(1)) {
            RealServer stranger = cluster.node("n9", Tool.freePort(), secretFile("wrong"));
            stranger.start();
            assertExitsWith(stranger, SECRET_MISMATCH);
            RealServer withoutSecret = cluster.node("n8", Tool.freePort());
            withoutSecret.start();
            assertExitsWith(withoutSecret, SECRET_MISMATCH);
            RealServer member = cluster.nodes().get(0);
            member.stop(TIMEOUT);
            member.embedded(false).start();
            assertExitsWith(member, SECRET_MISMATCH);
            Await.until(
                    "the coordinator logs the reason",
                    TIMEOUT,
                    () -> cluster.coordinator().logText().contains(SECRET_MISMATCH));
        }
    }

    @Test
    void a_coordinator_with_another_secret_exits_and_says_why() throws Exception {
        try (RealCluster cluster = start(3)) {
            RealServer third = cluster.coordinators().get(2);
            third.stop(TIMEOUT);
            secretFile("wrong");
            third.embedded(false).start();
            assertExitsWith(third, SECRET_MISMATCH);
        }
    }
}
