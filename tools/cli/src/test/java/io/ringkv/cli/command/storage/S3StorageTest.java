package io.ringkv.cli.command.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** One server on loopback plays the store, the token service and the proxy. */
class S3StorageTest {
    private static final String ROLE = "arn:aws:iam::123456789012:role/backups";

    private record Received(String target, String authorization, String body) {}

    private final HttpServer server =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String address = "http://127.0.0.1:" + server.getAddress().getPort();
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private volatile int status = 200;
    private volatile String code = "";

    @TempDir
    private Path home = Path.of("");

    S3StorageTest() throws IOException {}

    @BeforeEach
    void start() {
        server.createContext("/", this::reply);
        server.start();
        environment.putAll(Map.of("HOME", home.toString(), "AWS_ENDPOINT_URL", address));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void reply(HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            received.add(new Received(
                    exchange.getRequestURI().toString(),
                    String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")),
                    body));
            String error = "<Error><Code>" + code + "</Code></Error>";
            String action = body.replaceFirst("(?s)Action=(\\w+).*", "$1");
            String token =
                    "<%1$sResponse><%1$sResult><Credentials><AccessKeyId>ofTheRole</AccessKeyId>"
                            + "<SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>"
                            + "<Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></%1$sResult></%1$sResponse>";
            String text = action.isEmpty()
                    ? status == 200 ? "<ListBucketResult/>" : error
                    : status == 200
                            ? token.replace("%1$s", action)
                            : "<ErrorResponse>" + error + "</ErrorResponse>";
            exchange.sendResponseHeaders(status, text.length());
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    private void useKeys() {
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret"));
    }

    private void list() {
        try (S3Storage storage = new S3Storage("s3://bucket", environment)) {
            assertThat(storage.folders()).isEmpty();
        }
    }

    private void replyWith(int errorStatus, String errorCode) {
        status = errorStatus;
        code = errorCode;
    }

    @Test
    void deleting_a_missing_object_succeeds_also_if_the_store_says_404() {
        useKeys();
        try (S3Storage storage = new S3Storage("s3://bucket", environment)) {
            replyWith(404, "NoSuchKey");
            storage.delete("folder", "marker");
            assertThat(received).hasSize(1);

            replyWith(404, "NoSuchBucket");
            assertThatThrownBy(() -> storage.delete("folder", "marker"))
                    .hasMessageContaining("NoSuchBucket");
        }
    }

    @Test
    void a_web_identity_is_exchanged_for_the_keys_of_its_role() throws IOException {
        environment.put("AWS_ROLE_ARN", ROLE);
        environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", home.resolve("token").toString());
        assertThatThrownBy(this::list).hasMessageContaining("token cannot be read");
        Files.writeString(home.resolve("token"), "of-the-pod");

        list();

        assertThat(received.get(0).body)
                .contains("Action=AssumeRoleWithWebIdentity", "WebIdentityToken=of-the-pod");
        assertThat(received.get(1).authorization).contains("Credential=ofTheRole/");
        replyWith(403, "AccessDenied");
        assertThatThrownBy(this::list)
                .hasMessageContaining("the token service answers 403 AccessDenied")
                .hasMessageNotContaining("of-the-pod");
    }

    @Test
    void a_profile_assumes_its_role_with_the_keys_of_its_source() throws IOException {
        Path aws = Files.createDirectory(home.resolve(".aws"));
        Files.writeString(
                aws.resolve("credentials"),
                "[default]\naws_access_key_id=ofTheUser\naws_secret_access_key=s\n");
        Files.writeString(
                aws.resolve("config"),
                "[profile backups]\nrole_arn=" + ROLE + "\nsource_profile=default\n"
                        + "[profile loop]\nrole_arn=" + ROLE + "\nsource_profile=loop\n"
                        + "[profile company]\nsso_session=company\n");
        environment.put("AWS_PROFILE", "backups");

        list();

        assertThat(received.get(0).authorization).contains("Credential=ofTheUser/");
        assertThat(received.get(1).authorization).contains("Credential=ofTheRole/");
        environment.put("AWS_PROFILE", "loop");
        assertThatThrownBy(this::list).hasMessageContaining("no credentials");
        environment.put("AWS_PROFILE", "company");
        assertThatThrownBy(this::list).hasMessageContaining("aws configure export-credentials");
    }

    @Test
    void a_store_that_refuses_path_style_is_addressed_by_the_name_of_its_bucket() {
        useKeys();
        environment.putAll(Map.of("AWS_ENDPOINT_URL", "http://store.test", "HTTP_PROXY", address));
        replyWith(403, "SecondLevelDomainForbidden");
        assertThatThrownBy(this::list).hasMessageContaining("RINGKV_S3_ADDRESSING_STYLE=virtual");
        replyWith(200, "");
        environment.put("RINGKV_S3_ADDRESSING_STYLE", "virtual");

        try (S3Storage storage = new S3Storage("s3://bucket", environment)) {
            storage.delete("folder", "file");
        }

        assertThat(received.get(0).target).startsWith("http://store.test/bucket?");
        assertThat(received.get(1).target).isEqualTo("http://bucket.store.test/folder/file");
    }

    @Test
    void each_scheme_has_its_own_proxy() {
        AwsEnvironment both = new AwsEnvironment(
                Map.of("HTTPS_PROXY", "user:pass@secure:3128", "http_proxy", "http://plain"));

        assertThat(Proxies.of(both, URI.create("https://store")))
                .extracting("host", "port", "username", "password")
                .containsExactly("secure", 3128, "user", "pass");
        assertThat(Proxies.of(both, URI.create("http://store")))
                .extracting("host", "port")
                .containsExactly("plain", 80);
        AwsEnvironment encrypted = new AwsEnvironment(Map.of("HTTPS_PROXY", "https://u:secret@p"));
        assertThatThrownBy(() -> Proxies.of(encrypted, URI.create("https://store")))
                .hasMessageContaining("write http://HOST:PORT")
                .hasMessageNotContaining("secret");
    }

    @Test
    void an_excepted_store_is_reached_directly() {
        useKeys();
        environment.putAll(Map.of("HTTP_PROXY", address, "NO_PROXY", "127.0.0.0/8"));

        list();

        assertThat(received.get(0).target).startsWith("/bucket?");
    }

    @ParameterizedTest
    @CsvSource({
        ".svc, http://minio.storage.svc:9000, true",
        "'other, *.SVC', http://minio.svc, true",
        "svc, http://minio.svc, true",
        "svc, http://miniosvc, false",
        "minio:9000, http://minio:9000, true",
        "minio:9000, http://minio:9001, false",
        "10.96.0.0/12, http://10.111.255.1, true",
        "10.96.0.0/12, http://10.112.0.1, false",
        "10.96.0.0/12, http://minio.svc, false",
        "fd00::/8, http://[fd12::1], true",
        "::1, http://[::1]:9000, true",
        "*, https://any, true",
        "'', https://any, false"
    })
    void no_proxy_takes_hosts_domains_and_subnets(String exceptions, URI target, boolean matches) {
        assertThat(Proxies.isExcepted(exceptions, target)).isEqualTo(matches);
    }
}
