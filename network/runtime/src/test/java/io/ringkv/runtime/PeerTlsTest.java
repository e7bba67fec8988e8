package io.ringkv.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Servers that dial each other, some of which require TLS. */
@Timeout(60)
@Tag("thorough")
class PeerTlsTest {
    @TempDir
    private Path dir;

    private final List<Server> open = new ArrayList<>();

    private static final class Server {
        private final ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure -> {});
        private final TestActor actor = new TestActor(loop.network(), 0);
        private final ServerTls tls;

        Server(ServerTls tls) throws IOException {
            this.tls = tls;
            loop.useTls(tls);
            loop.bind("127.0.0.1", 0);
            loop.run(actor);
        }

        void dial(Server other, Request request) throws InterruptedException {
            AtomicLong connection = new AtomicLong();
            long before = actor.connects.get();
            loop.execute(it ->
                    connection.set(loop.network().connect("127.0.0.1", other.loop.boundPort())));
            Wait.until(() -> actor.connects.get() > before || !actor.connectFailure.isEmpty());
            loop.execute(it -> loop.network().request(connection.get(), request));
        }
    }

    private Server plaintextServer() throws IOException {
        return add(new Server(ServerTls.open(null, "s3cret")));
    }

    private Server tlsOnlyServer(String secret) throws Exception {
        TestCertificate made = TestCertificate.make();
        Tls required = new Tls(
                made.writeCertificate(dir.resolve("cert.pem")),
                made.writeKey(dir.resolve("key.pem")),
                true,
                null);
        return add(new Server(ServerTls.open(required, secret)));
    }

    private Server add(Server made) {
        open.add(made);
        return made;
    }

    @AfterEach
    void close() {
        for (Server server : open) {
            server.loop.close();
            server.tls.close();
        }
    }

    private static Request get(String key) {
        return Request.builder(Verb.GET).argument(key).build();
    }

    /** Asserts that the dialing actor sees one connection, whose first request gets a reply. */
    private static void assertReaches(Server server, Server other) throws InterruptedException {
        long replies = server.actor.replies.get();
        server.dial(other, get("k"));
        Wait.until(() -> server.actor.replies.get() > replies);
        assertThat(server.actor.connectFailure).isEmpty();
    }

    @Test
    void servers_reach_each_other_whether_or_not_they_require_tls() throws Exception {
        Server plain = plaintextServer();
        Server secure = tlsOnlyServer("s3cret");
        assertReaches(plain, secure);
        assertReaches(plain, secure);
        assertThat(plain.actor.connects).hasValue(2);
        assertThat(secure.actor.requests).hasValue(2);
        assertReaches(secure, plain);
        assertReaches(secure, tlsOnlyServer("s3cret"));
        assertReaches(plain, plaintextServer());
    }

    @Test
    void a_server_with_another_secret_gets_the_same_error_as_without_tls() throws Exception {
        Server wrongSecretServer = tlsOnlyServer("guess");
        for (Server server : List.of(tlsOnlyServer("s3cret"), plaintextServer())) {
            server.actor.firstRequest = get("k");
            server.loop.execute(it ->
                    server.loop.network().connect("127.0.0.1", wrongSecretServer.loop.boundPort()));
            Wait.until(() -> server.actor.disconnects.get() > 0);
            assertThat(server.actor.error).contains("secret does not match", "--secret-file");
            assertThat(server.actor.connects).hasValue(1);
            assertThat(server.actor.replies).hasValue(1);
        }
        assertThat(wrongSecretServer.actor.requests).hasValue(0);
    }

    @Test
    void a_server_without_a_secret_is_told_that_it_needs_one() throws Exception {
        assertThat(sendAndReadAll(tlsOnlyServer("s3cret"), "HELLO --role=node --node=n9 1\n"))
                .startsWith("ERR AUTH TLS_REQUIRED : ")
                .contains("--secret-file")
                .doesNotContain("--tls");
    }

    private static String sendAndReadAll(Server server, String bytes) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.loop.boundPort())) {
            socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void plaintext_clients_get_an_error_in_their_own_protocol() throws Exception {
        Server secure = tlsOnlyServer("s3cret");
        assertThat(sendAndReadAll(secure, "\nAUTH app s3cret\nGET k\n"))
                .startsWith("ERR AUTH TLS_REQUIRED : TLS is required here")
                .contains("sent a password, change it")
                .hasLineCount(1);
        assertThat(sendAndReadAll(secure, "HELLO --role=client 1\n")).contains("(--tls)");
        assertThat(sendAndReadAll(secure, "*1\r\n$4\r\nPING\r\n"))
                .startsWith("-ERR TLS is required here")
                .endsWith("\r\n")
                .hasLineCount(1);
        assertThat(secure.actor.requests).hasValue(0);
    }
}
