package io.ringkv.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.client.Credentials;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScriptedServer;
import io.ringkv.client.Tls;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.model.access.Catalog;
import io.ringkv.protocol.Reply;
import io.ringkv.runtime.process.ListenOptions;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.runtime.tls.TestCertificate;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Tests both clients, {@code kv} and the Java library, against TLS servers. */
@Tag("thorough")
class KvTlsTest extends InProcessKv {
    private static final String LARGE = "v".repeat(300_000);

    @TempDir
    private Path dir;

    private @Nullable ServerTls tls;
    private Path caFile = Path.of("");
    private TestCertificate signer;
    private volatile String reply = LARGE;

    @BeforeEach
    void createCa() throws Exception {
        signer = TestCertificate.authority("an authority");
        caFile = signer.writeCertificate(dir.resolve("ca.pem"));
    }

    private ScriptedServer serverWith(TestCertificate certificate) throws Exception {
        return serverWith(new ListenOptions.Tls(
                certificate.writeCertificate(dir.resolve("cert.pem")),
                certificate.writeKey(dir.resolve("key.pem")),
                true,
                caFile));
    }

    private ScriptedServer serverWith(ListenOptions.@Nullable Tls options) throws Exception {
        tls = ServerTls.open(options, "");
        ScriptedServer created = ScriptedServer.node(request -> Reply.value(reply.getBytes(UTF_8)))
                .with(tls);
        server = created.address().toString();
        return created;
    }

    @AfterEach
    void close() {
        if (tls != null) {
            tls.close();
        }
    }

    /** Sends a GET with both clients. Returns each one's value or error message. */
    private List<String> getWithBothClients(
            ScriptedServer target, @Nullable Tls trust, String... options) {
        HostAndPort address = HostAndPort.parse(target.address().toString());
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

    private List<String> getTrustingCa(ScriptedServer target) throws IOException {
        return getWithBothClients(target, Tls.trusting(caFile), "--tls-ca=" + caFile);
    }

    @Test
    void large_values_are_transferred() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            assertThat(getTrustingCa(secure)).containsExactly(LARGE, LARGE);
        }
    }

    @Test
    void the_connection_of_a_blocking_command_uses_tls_and_logs_in() throws Exception {
        Catalog catalog = Catalog.NONE
                .with("app", List.of("on", "nopass", "~*", "+@all"))
                .with("default", List.of("-@all"));
        try (ScriptedServer secure = serverWith(signer.sign("localhost")).withUsers(catalog);
                RingKvClient client = RingKvClient.connect(
                        "test",
                        List.of(HostAndPort.parse(secure.address().toString())),
                        new Credentials("app", "any"),
                        Tls.trusting(caFile))) {
            reply = "$3\r\njob\r\n";
            assertThat(client.call("BRPOPLPUSH", "{q}a", "{q}b", "0").join().text())
                    .isEqualTo("job");
            environment.putAll(Map.of("RINGKV_USER", "app", "RINGKV_PASSWORD", "any"));
            assertThat(kv("--tls-ca=" + caFile, "BRPOPLPUSH", "{q}a", "{q}b", "0"))
                    .as(err())
                    .isZero();
        }
    }

    @Test
    void the_ca_can_be_set_in_the_environment() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            environment.put("RINGKV_TLS_CA", caFile.toString());
            assertThat(kv("get", "k")).as(err()).isZero();
            assertThat(secure.requests()).hasSize(1);
            environment.clear();
            environment.put("RINGKV_TLS", "maybe");
            assertThat(kv("get", "k")).isEqualTo(2);
            assertThat(err()).contains("RINGKV_TLS=maybe is neither true nor false");
        }
    }

    @Test
    void an_unknown_ca_is_reported_as_the_reason() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            assertThat(getWithBothClients(secure, Tls.system(), "--tls"))
                    .allMatch(text -> text.contains("not signed by a trusted CA"))
                    .allMatch(text -> text.contains("--tls-ca"));
        }
    }

    @Test
    void a_certificate_has_to_name_the_server() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("db.example"))) {
            assertThat(getTrustingCa(secure))
                    .allMatch(text -> text.contains("its certificate does not name 127.0.0.1"));
        }
    }

    @Test
    void an_expired_certificate_is_named_as_the_reason() throws Exception {
        try (ScriptedServer secure = serverWith(signer.sign("localhost", Duration.ofHours(2)))) {
            assertThat(getTrustingCa(secure))
                    .allMatch(text -> text.contains("its certificate has expired"));
            assertThat(kv("--tls-ca=" + caFile, "doctor")).isNotZero();
            assertThat(out()).contains("renew the certificate").doesNotContain("paused");
        }
    }

    @Test
    void a_server_without_a_certificate_and_one_that_requires_tls_give_different_errors()
            throws Exception {
        try (ScriptedServer plain = serverWith((ListenOptions.Tls) null)) {
            assertThat(getTrustingCa(plain))
                    .allMatch(text -> text.contains("it has no certificate for clients"));
        }
        try (ScriptedServer secure = serverWith(signer.sign("localhost"))) {
            assertThat(getWithBothClients(secure, null))
                    .allMatch(text -> text.contains("TLS is required here"))
                    .allMatch(text -> text.contains("change it"));
        }
    }

    @Test
    void a_certificate_logs_in_the_user_that_it_names() throws Exception {
        Catalog catalog = Catalog.NONE
                .with("app", List.of("on", "~*", "+@all"))
                .with("idle", List.of("off", "~*", "+@all"))
                .with("default", List.of("-@all"));
        try (ScriptedServer secure = serverWith(signer.sign("localhost")).withUsers(catalog)) {
            assertThat(getAs("app", secure)).containsExactly(LARGE, LARGE);
            for (String invalidUser : List.of("idle", "ghost")) {
                assertThat(getAs(invalidUser, secure))
                        .allMatch(text -> text.contains("user default lacks the permission +get"));
            }
            assertThat(getTrustingCa(secure))
                    .allMatch(text -> text.contains("user default lacks the permission +get"));
        }
    }

    private List<String> getAs(String user, ScriptedServer target) throws Exception {
        TestCertificate created = signer.sign(user);
        Path certificate = created.writeCertificate(dir.resolve(user + ".pem"));
        Path key = created.writeKey(dir.resolve(user + ".key"));
        return getWithBothClients(
                target,
                Tls.trusting(caFile).with(certificate, key),
                "--tls-ca=" + caFile,
                "--tls-cert=" + certificate,
                "--tls-key=" + key);
    }

    @Test
    void files_without_certificates_are_refused() throws Exception {
        Path empty = Files.writeString(dir.resolve("empty"), "");
        assertThat(kv("--tls-ca=" + empty, "get", "k")).isEqualTo(2);
        assertThat(err()).contains("--tls-ca=" + empty, "no certificate", "give a PEM file");
        assertThatThrownBy(() -> Tls.system().with(caFile, empty))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no private key");
    }
}
