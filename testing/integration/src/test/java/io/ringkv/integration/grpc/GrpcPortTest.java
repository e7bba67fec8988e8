package io.ringkv.integration.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Tests the port of {@code kv grpc}, without a cluster. */
@Tag("process")
@Tag("full")
class GrpcPortTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    @TempDir
    private Path dir;

    private RealServer service;

    private void start(String... options) {
        int port = Tool.freePort();
        List<String> command =
                new ArrayList<>(List.of(Tool.KV, "grpc", "--port=" + port, "--server=127.0.0.1:1"));
        command.addAll(List.of(options));
        service = new RealServer("grpc", port, dir, command);
        service.start();
        Await.until("it serves", TIMEOUT, () -> service.logText().contains("ready grpc"));
    }

    @AfterEach
    void stop() {
        service.kill9();
    }

    /** Whether the port presents this certificate in a TLS handshake. */
    private boolean presents(TestCertificate trusted) throws Exception {
        try (SSLSocket socket = (SSLSocket)
                trusted.trusted().getSocketFactory().createSocket("127.0.0.1", service.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return true;
        } catch (SSLException untrusted) {
            return false;
        }
    }

    @Test
    void a_changed_certificate_needs_no_restart() throws Exception {
        TestCertificate first = TestCertificate.make();
        Path certificate = first.writeCertificate(dir.resolve("cert.pem"));
        Path key = first.writeKey(dir.resolve("key.pem"));
        start("--grpc-cert=" + certificate, "--grpc-key=" + key);
        assertThat(presents(first)).isTrue();
        TestCertificate second = TestCertificate.make();
        second.writeCertificate(certificate);
        second.writeKey(key);
        Await.until("the port presents the new certificate", TIMEOUT, () -> presents(second));
        assertThat(presents(first)).isFalse();
    }

    @Test
    void a_client_without_http2_causes_one_log_line() throws IOException {
        start();
        long before = service.logText().lines().count();
        try (Socket socket = new Socket("127.0.0.1", service.port())) {
            socket.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: n\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readAllBytes()).isNotEmpty();
        }
        Await.until("it is logged", TIMEOUT, () -> service.logText().contains("HTTP/1.x"));
        assertThat(service.logText().lines().skip(before)).hasSize(1);
    }
}
