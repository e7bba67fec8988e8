package io.ringkv.client.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScriptedServer;
import io.ringkv.client.Tls;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.access.Users;
import io.ringkv.transport.process.ListenOptions;
import io.ringkv.transport.tls.ServerTls;
import io.ringkv.transport.tls.TestCertificate;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Tests both clients, {@code kv} and the Java library, against TLS servers. */
class KvTlsTest extends InProcessKv {
    private static final String LARGE = "v".repeat(300_000);

    @TempDir
    private Path dir;

    private @Nullable ServerTls tls;
    private Path authority = Path.of("");
    private TestCertificate signer;

    @BeforeEach
    void makeAuthority() throws Exception {
        signer = TestCertificate.authority("an authority");
        authority = signer.writeCertificate(dir.resolve("ca.pem"));
    }

    private ScriptedServer serverWith(TestCertificate certificate) throws Exception {
        return serverWith(new ListenOptions.Tls(
                certificate.writeCertificate(dir.resolve("cert.pem")),
                certificate.writeKey(dir.resolve("key.pem")),
                true,
                authority));
    }

    private ScriptedServer serverWith(ListenOptions.@Nullable Tls options) throws Exception {
        tls = ServerTls.open(options, "");
        ScriptedServer made = ScriptedServer.node(request -> Reply.value(LARGE.getBytes(UTF_8)))
                .with(tls);
        server = made.address().toString();
        return made;
    }

    @AfterEach
    void close() {
        if (tls != null) {
            tls.close();
        }
    }

    /** Sends a GET with both clients. Returns each one's value or error message. */
    private List<String> ask(ScriptedServer asked, @Nullable Tls trust, String... options) {
        HostAndPort address = asked.address();
        String library;
        try (RingKvClient client = RingKvClient.connect("test", List.of(address), null, trust)) {
            library = client.get("k").join().orElseThrow().text();
        } catch (RuntimeException e) {
            library = String.valueOf(e.getMessage());
        }
        String[] words = new String[options.length + 2];
        System.arraycopy(options, 0, words, 0, options.length);
        words[options.length] = "get";
        words[options.length + 1] = "k";
        out.reset();
        err.reset();
        int exitCode = kv(words);
        return List.of(library, exitCode == 0 ? out().strip() : err());
    }

    private List<String> askTrusting(ScriptedServer asked) throws IOException {
        return ask(asked, Tls.trusting(authority), "--tls-ca=" + authority);
    }

    @Test
    void values_of_any_size_come_through() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            assertThat(askTrusting(secure)).containsExactly(LARGE, LARGE);
        }
    }

    @Test
    void the_environment_names_authorities_too() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            environment.put("RINGKV_TLS_CA", authority.toString());
            assertThat(kv("get", "k")).as(err()).isZero();
            assertThat(secure.requests()).hasSize(1);
            environment.clear();
            environment.put("RINGKV_TLS", "maybe");
            assertThat(kv("get", "k")).isEqualTo(2);
            assertThat(err()).contains("RINGKV_TLS=maybe is neither true nor false");
        }
    }

    @Test
    void an_unknown_authority_is_named_as_the_reason() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            assertThat(ask(secure, Tls.system(), "--tls"))
                    .allMatch(text -> text.contains("not signed by a trusted CA"))
                    .allMatch(text -> text.contains("--tls-ca"));
        }
    }

    @Test
    void a_certificate_has_to_name_the_server() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("db.example"))) {
            assertThat(askTrusting(secure))
                    .allMatch(text -> text.contains("its certificate does not name 127.0.0.1"));
        }
    }

    @Test
    void an_expired_certificate_is_named_as_the_reason() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost", Duration.ofHours(2)))) {
            assertThat(askTrusting(secure))
                    .allMatch(text -> text.contains("its certificate has expired"));
            assertThat(kv("--tls-ca=" + authority, "doctor")).isNotZero();
            assertThat(out()).contains("renew the certificate").doesNotContain("paused");
        }
    }

    @Test
    void a_server_without_a_certificate_is_told_from_one_that_requires_tls() throws Exception {
        try (ScriptedServer plain = serverWith((ListenOptions.Tls) null)) {
            assertThat(askTrusting(plain))
                    .allMatch(text -> text.contains("it has no certificate for clients"));
        }
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            assertThat(ask(secure, null))
                    .allMatch(text -> text.contains("TLS is required here"))
                    .allMatch(text -> text.contains("change it"));
        }
    }

    @Test
    void a_certificate_logs_in_the_user_that_it_names() throws Exception {
        Users users = Users.NONE
                .with("app", List.of("on", "~*", "+@all"))
                .with("idle", List.of("off", "~*", "+@all"))
                .with("default", List.of("-@all"));
        try (ScriptedServer secure = serverWith(signer.sign("localhost")).withUsers(users)) {
            assertThat(askAs("app", secure)).containsExactly(LARGE, LARGE);
            for (String nobody : List.of("idle", "ghost")) {
                assertThat(askAs(nobody, secure))
                        .allMatch(text -> text.contains("user default lacks the permission +get"));
            }
            assertThat(askTrusting(secure))
                    .allMatch(text -> text.contains("user default lacks the permission +get"));
        }
    }

    private List<String> askAs(String user, ScriptedServer asked) throws Exception {
        TestCertificate made = signer.sign(user);
        Path certificate = made.writeCertificate(dir.resolve(user + ".pem"));
        Path key = made.writeKey(dir.resolve(user + ".key"));
        return ask(
                asked,
                Tls.trusting(authority).with(certificate, key),
                "--tls-ca=" + authority,
                "--tls-cert=" + certificate,
                "--tls-key=" + key);
    }

    @Test
    void files_without_certificates_are_refused() throws Exception {
        Path empty = Files.writeString(dir.resolve("empty"), "");
        assertThat(kv("--tls-ca=" + empty, "get", "k")).isEqualTo(2);
        assertThat(err()).contains("--tls-ca=" + empty, "no certificate", "give a PEM file");
        assertThatThrownBy(() -> Tls.system().with(authority, empty))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no private key");
    }
}
