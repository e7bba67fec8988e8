package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.ringkv.protocol.Limits;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.runtime.tls.TestCertificate;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLException;

/** Clients with and without TLS on one port. */
@Timeout(60)
@Tag("thorough")
class TlsTest {
    private static final int VALUE_BYTES = 3 << 20;

    @TempDir
    private Path dir;

    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure::set);
    private @Nullable ServerTls tls;
    private Path certificate = Path.of("");
    private Path key = Path.of("");

    @BeforeEach
    void nameFiles() {
        certificate = dir.resolve("cert.pem");
        key = dir.resolve("key.pem");
    }

    @AfterEach
    void close() {
        loop.close();
        if (tls != null) {
            tls.close();
        }
        assertThat(failure.get()).isNull();
    }

    private void start() throws IOException {
        useTls(ServerTls.open(new Tls(certificate, key, false, null), ""));
        loop.bind("127.0.0.1", 0);
        loop.run(new TestActor(loop.network(), VALUE_BYTES));
    }

    private void useTls(ServerTls serverTls) {
        tls = serverTls;
        loop.useTls(serverTls);
    }

    private TestCertificate writeNewCertificate() throws Exception {
        TestCertificate testCertificate = TestCertificate.make();
        testCertificate.writeCertificate(certificate);
        testCertificate.writeKey(key);
        return testCertificate;
    }

    /** Sends lines and returns everything that comes until the other side closes. */
    private static String sendAndReadAll(Socket socket, String lines) throws IOException {
        try (socket) {
            socket.getOutputStream().write(lines.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    private Socket connectWithTls(TestCertificate trusted) throws Exception {
        return trusted.trusted().getSocketFactory().createSocket("127.0.0.1", loop.boundPort());
    }

    @Test
    void tls_is_detected_from_the_first_byte() throws Exception {
        TestCertificate testCertificate = writeNewCertificate();
        start();
        String requests = "PING\nGET a\nQUIT\n";
        String plain = sendAndReadAll(new Socket("127.0.0.1", loop.boundPort()), requests);
        assertThat(plain).hasSizeGreaterThan(VALUE_BYTES).startsWith("+PONG").contains("\nOK");
        // Reading to the end without an error shows that the server sent close_notify.
        assertThat(sendAndReadAll(connectWithTls(testCertificate), requests)).isEqualTo(plain);
    }

    @Test
    void a_changed_certificate_serves_new_connections_once_its_key_matches() throws Exception {
        TestCertificate first = writeNewCertificate();
        ServerTls reloadableTls = ServerTls.open(new Tls(certificate, key, false, null), "");
        useTls(reloadableTls);
        loop.bind("127.0.0.1", 0);
        loop.run(new TestActor(loop.network(), 1));
        TestCertificate second = TestCertificate.make();
        second.writeCertificate(certificate);
        reloadableTls.reload();
        assertThat(sendAndReadAll(connectWithTls(first), "QUIT\n")).startsWith("OK");
        second.writeKey(key);
        reloadableTls.reload();
        assertThat(sendAndReadAll(connectWithTls(second), "QUIT\n")).startsWith("OK");
        assertThatThrownBy(() -> sendAndReadAll(connectWithTls(first), "QUIT\n"))
                .isInstanceOf(SSLException.class);
    }

    @Test
    void an_ed25519_certificate_serves_connections() throws Exception {
        TestCertificate testCertificate = TestCertificate.ed25519();
        testCertificate.writeCertificate(certificate);
        testCertificate.writeKey(key);
        start();

        assertThat(sendAndReadAll(connectWithTls(testCertificate), "QUIT\n")).startsWith("OK");
    }

    @Test
    void a_changed_certificate_that_has_expired_does_not_replace_a_valid_one() throws Exception {
        TestCertificate first = writeNewCertificate();
        start();
        TestCertificate expired = first.sign("localhost", Duration.ofHours(2));
        expired.writeCertificate(certificate);
        expired.writeKey(key);
        requireNonNull(tls).reload();
        assertThat(sendAndReadAll(connectWithTls(first), "QUIT\n")).startsWith("OK");
        TestCertificate second = writeNewCertificate();
        requireNonNull(tls).reload();
        assertThat(sendAndReadAll(connectWithTls(second), "QUIT\n")).startsWith("OK");
    }

    @Test
    void mismatched_files_are_reported_at_startup() throws Exception {
        writeNewCertificate();
        TestCertificate.make().writeKey(key);
        assertThatThrownBy(this::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no TLS with " + certificate + " and " + key);
        Files.writeString(certificate, "-----BEGIN NOTHING-----\n");
        assertThatThrownBy(this::start).hasMessageContaining("give PEM files");
        loop.run(new TestActor(loop.network(), 1));
    }
}
