package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Redis clients with and without TLS on the same port. */
@Tag("process")
@Tag("machine")
class TlsClientsTest {
    private static final char[] PASSWORD = "changeit".toCharArray();

    private static Path certificate = Path.of("");
    private static RealCluster cluster;
    private static int port;

    @BeforeAll
    static void start() throws IOException {
        Path dir = Files.createTempDirectory("ringkv-tls");
        certificate = dir.resolve("cert.pem");
        Path key = dir.resolve("key.pem");
        Tool.Result made = Tool.run(
                dir,
                "",
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/CN=localhost",
                "-addext",
                "subjectAltName=DNS:localhost,IP:127.0.0.1",
                "-keyout",
                key.toString(),
                "-out",
                certificate.toString());
        assertThat(made.exitCode()).as(made.err()).isZero();
        cluster = RealCluster.embedded(
                3,
                new RealCluster.Options(
                        Map.of(
                                "KV_TLS_CERT", certificate.toString(),
                                "KV_TLS_KEY", key.toString()),
                        List.of(),
                        List.of()));
        port = cluster.nodes().get(0).port();
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static String redisCli(String... words) {
        List<String> command = new ArrayList<>(List.of("redis-cli", "-p", "" + port));
        command.addAll(List.of(words));
        return Tool.run(cluster.dir(), "", command.toArray(String[]::new)).out();
    }

    /** This Redis reuses the nodes' certificate. */
    @Test
    void a_redis_with_tls_is_copied() throws IOException {
        int securePort = Tool.freePort();
        String from = "--from-redis=rediss://localhost:" + securePort;
        try (RealRedis redis = new RealRedis(
                        "--tls-port",
                        "" + securePort,
                        "--tls-cert-file",
                        certificate.toString(),
                        "--tls-key-file",
                        certificate.resolveSibling("key.pem").toString(),
                        "--tls-auth-clients",
                        "no");
                RespWire source = new RespWire(redis.port())) {
            assertThat(source.call("SET", "moved", "there")).isEqualTo("+OK\r\n");
            Tool.Result refused = kv("load", from);
            assertThat(refused.exitCode()).as("%s", refused).isEqualTo(3);
            assertThat(refused.err())
                    .contains("not signed by a trusted CA; specify the CA with --redis-tls-ca");
            Tool.Result copied = kv("load", from, "--redis-tls-ca=" + certificate);
            assertThat(copied.exitCode()).as("%s", copied).isZero();
            assertThat(redisCli("GET", "moved")).isEqualTo("there\n");
        }
    }

    private static Tool.Result kv(String... words) {
        return Tool.kv(cluster.dir(), "127.0.0.1:" + port, "", words);
    }

    @Test
    void redis_cli_works_with_and_without_tls_on_one_port() {
        assertThat(redisCli("--tls", "--cacert", certificate.toString(), "SET", "cli", "secret"))
                .isEqualTo("OK\n");
        assertThat(redisCli("GET", "cli")).isEqualTo("secret\n");
    }

    @Test
    void kv_bench_sends_its_load_over_tls() {
        Tool.Result result = Tool.run(
                cluster.dir(),
                "",
                Tool.KV,
                "bench",
                "--server=127.0.0.1:" + port,
                "--tls-ca=" + certificate,
                "--duration=1s",
                "--keys=300",
                // Some are longer than a TLS record. Java encrypts slowly at first.
                "--value-bytes=1..20000",
                "--connections=6",
                "--pipeline=4");
        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(result.out()).contains("errors=0").contains("read").contains("write");
    }

    /** Writes a trust store with the certificate, and returns its path. */
    private static Path writeTrustStore() throws Exception {
        KeyStore trustStore = KeyStore.getInstance("PKCS12");
        trustStore.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            trustStore.setCertificateEntry(
                    "ours", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        Path file = cluster.dir().resolve("trusted.p12");
        try (OutputStream out = Files.newOutputStream(file)) {
            trustStore.store(out, PASSWORD);
        }
        return file;
    }

    @Test
    void jedis_sends_and_gets_large_values() throws Exception {
        String value = "v".repeat(900_000);
        var config = DefaultJedisClientConfig.builder()
                .timeoutMillis(60_000)
                .sslOptions(redis.clients.jedis.SslOptions.builder()
                        .truststore(writeTrustStore().toFile(), PASSWORD)
                        .trustStoreType("PKCS12")
                        .build())
                .build();
        try (Jedis jedis = new Jedis(new HostAndPort("localhost", port), config)) {
            assertThat(jedis.set("jedis", value)).isEqualTo("OK");
            assertThat(jedis.get("jedis")).isEqualTo(value);
        }
    }

    @Test
    void lettuce_checks_the_name_of_the_node() {
        RedisClient client = RedisClient.create(RedisURI.builder()
                .withHost("localhost")
                .withPort(port)
                .withSsl(true)
                .build());
        try {
            client.setOptions(ClientOptions.builder()
                    .sslOptions(SslOptions.builder()
                            .trustManager(certificate.toFile())
                            .build())
                    .build());
            var connection = client.connect();
            assertThat(connection.sync().set("lettuce", "1")).isEqualTo("OK");
            assertThat(connection.sync().incr("lettuce")).isEqualTo(2);
        } finally {
            client.shutdown();
        }
    }
}
