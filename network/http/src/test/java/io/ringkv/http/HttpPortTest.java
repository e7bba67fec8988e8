package io.ringkv.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.http.metrics.LoopMetrics;
import io.ringkv.http.metrics.RequestMetrics;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.memory.Purpose;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.TestPorts;
import io.ringkv.runtime.process.ListenOptions.Http;
import io.ringkv.runtime.process.ListenOptions.Listen;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.runtime.process.LogFormat;
import io.ringkv.runtime.process.ServerSecret;
import io.ringkv.runtime.tls.ServerTls;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import javax.net.ssl.SSLContext;

/** The HTTP port on real sockets, in front of an actor that stores a few values. */
@Timeout(30)
@Tag("thorough")
class HttpPortTest {
    private static final int VALUE_BYTES_MAX = 1 << 20;

    private final ServerTls plain = withoutTls();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final HttpClient client = HttpClient.newHttpClient();
    private final ServerLoop loop = ServerLoop.create("test", Limits.DEFAULT, failure::set);
    private int port;
    private HttpPort http = open(0);

    @BeforeEach
    void start() throws IOException {
        loop.bind("127.0.0.1", 0);
        loop.run(new MapActor(loop.network()));
        port = TestPorts.next();
        http = open(port);
    }

    @AfterEach
    void close() {
        http.close();
        loop.close();
        plain.close();
        assertThat(failure.get()).isNull();
    }

    private static ServerTls withoutTls() {
        try {
            return ServerTls.open(null, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpPort open(int at) {
        return open(at, plain);
    }

    private HttpPort open(int at, ServerTls tls) {
        Listen listen = new Listen(
                "127.0.0.1",
                5001,
                null,
                Path.of(""),
                ServerSecret.random(),
                null,
                LogFormat.TEXT,
                Duration.ZERO,
                new Http("127.0.0.1", at, List.of("RingKV.shop")),
                null);
        try {
            return HttpPort.open(
                    listen,
                    tls,
                    5001,
                    VALUE_BYTES_MAX,
                    loop.memory(),
                    new HealthEndpoint(
                            loop,
                            Request.of(Verb.STATS),
                            reply -> reply.isError() ? "it is a test" : ""),
                    List.of(new LoopMetrics("node", loop), new RequestMetrics(loop)),
                    List.of(
                            new KeyEndpoint(loop, 20),
                            new FollowEndpoint(loop),
                            new ClusterEndpoint(loop)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<byte[]> send(String method, String path, byte[] body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url("http", path)))
                .method(method, BodyPublishers.ofByteArray(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return client.send(request.build(), BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> get(String path, String... headers) throws Exception {
        return send("GET", path, new byte[0], headers);
    }

    private static String tag(HttpResponse<?> response) {
        return response.headers().firstValue("ETag").orElse("");
    }

    private static String text(HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    @Test
    void values_come_back_byte_for_byte_under_keys_with_any_bytes() throws Exception {
        byte[] value = new byte[VALUE_BYTES_MAX];
        Arrays.fill(value, (byte) 0xfe);
        for (String key : List.of("a", "a%2F..%2F%25", "a//b/../", "%FF", "%3F%23")) {
            assertThat(send("PUT", "/v1/keys/" + key, value).statusCode())
                    .as(key)
                    .isEqualTo(204);
            HttpResponse<byte[]> read = get("/v1/keys/" + key);
            assertThat(read.body()).as(key).isEqualTo(value);
            assertThat(tag(read)).as(key).startsWith("\"1.");
        }
        assertThat(get("/v1/keys64/YQ").body()).isEqualTo(value);
    }

    private String url(String scheme, String path) {
        return scheme + "://127.0.0.1:" + port + path;
    }

    @Test
    void when_tls_is_required_only_probes_may_use_plaintext(@TempDir Path dir) throws Exception {
        TestCertificate certificate = TestCertificate.make();
        Tls required = new Tls(
                certificate.writeCertificate(dir.resolve("cert.pem")),
                certificate.writeKey(dir.resolve("key.pem")),
                true,
                null);
        http.close();
        try (ServerTls tls = ServerTls.open(required, "")) {
            port = TestPorts.next();
            http = open(port, tls);
            assertThat(get("/livez").statusCode()).isEqualTo(200);
            assertThat(get("/readyz").statusCode()).isIn(200, 503);
            for (String path : List.of("/", "/metrics", "/v1/keys/k", "/nothing")) {
                HttpResponse<byte[]> refused = get(path);
                assertThat(refused.statusCode()).as(path).isEqualTo(403);
                assertThat(text(refused)).contains("TLS_REQUIRED", "use https");
            }
            HttpClient secure =
                    HttpClient.newBuilder().sslContext(certificate.trusted()).build();
            byte[] value = new byte[300_000];
            HttpRequest put = HttpRequest.newBuilder(URI.create(url("https", "/v1/keys/k")))
                    .PUT(BodyPublishers.ofByteArray(value))
                    .build();
            assertThat(secure.send(put, BodyHandlers.discarding()).statusCode()).isEqualTo(204);
            HttpRequest read = HttpRequest.newBuilder(put.uri()).build();
            assertThat(secure.send(read, BodyHandlers.ofByteArray()).body()).isEqualTo(value);
        }
    }

    @Test
    void a_certificate_logs_its_client_in(@TempDir Path dir) throws Exception {
        TestCertificate certificate = TestCertificate.make();
        Path caFile = certificate.writeCertificate(dir.resolve("cert.pem"));
        Tls withClientCa =
                new Tls(caFile, certificate.writeKey(dir.resolve("key.pem")), false, caFile);
        Catalog catalog = Catalog.NONE
                .with("app", List.of("on", "~*", "+@all"))
                .with("default", List.of("-@all"));
        loop.execute(actor -> loop.network().enforceCatalog(catalog));
        http.close();
        try (ServerTls tls = ServerTls.open(withClientCa, "")) {
            port = TestPorts.next();
            http = open(port, tls);
            assertThat(statusFor(certificate.trusted(certificate.sign("app")))).isEqualTo(404);
            assertThat(statusFor(certificate.trusted(certificate.sign("ghost"))))
                    .isEqualTo(403);
            assertThat(statusFor(certificate.trusted())).isEqualTo(403);
        }
    }

    private int statusFor(SSLContext clientContext) throws Exception {
        HttpClient secure = HttpClient.newBuilder().sslContext(clientContext).build();
        HttpRequest read =
                HttpRequest.newBuilder(URI.create(url("https", "/v1/keys/no"))).build();
        return secure.send(read, BodyHandlers.discarding()).statusCode();
    }

    @Test
    void requests_can_be_conditional_on_the_etag() throws Exception {
        byte[] value = {1};
        HttpResponse<byte[]> first = send("PUT", "/v1/keys/k", value, "If-None-Match", "*");
        assertThat(first.statusCode()).isEqualTo(201);
        HttpResponse<byte[]> again = send("PUT", "/v1/keys/k", value, "If-None-Match", "*");
        assertThat(again.statusCode()).isEqualTo(412);
        assertThat(tag(again)).isEqualTo(tag(first));
        assertThat(send("PUT", "/v1/keys/k", value, "If-Match", tag(first)).statusCode())
                .isEqualTo(204);
        assertThat(send("DELETE", "/v1/keys/k", new byte[0], "If-Match", tag(first))
                        .statusCode())
                .isEqualTo(412);
        assertThat(get("/v1/keys/k", "If-None-Match", tag(get("/v1/keys/k"))).statusCode())
                .isEqualTo(304);
        assertThat(get("/v1/keys/k", "If-None-Match", tag(first)).statusCode()).isEqualTo(200);
        String two = "\"9.9\", W/" + tag(get("/v1/keys/k"));
        assertThat(get("/v1/keys/k", "If-None-Match", two).statusCode()).isEqualTo(304);
    }

    @Test
    void if_match_may_list_several_etags() throws Exception {
        byte[] value = {1};
        String tags = "\"9.9\", " + tag(send("PUT", "/v1/keys/k", value));

        assertThat(send("PUT", "/v1/keys/k", value, "If-Match", tags).statusCode())
                .isEqualTo(204);
        assertThat(send("PUT", "/v1/keys/k", value, "If-Match", tags).statusCode())
                .isEqualTo(412);
    }

    @Test
    void an_event_source_is_told_to_retry_after_a_temporary_error() throws Exception {
        String[] browser = {"Accept", "text/event-stream"};

        HttpResponse<byte[]> busy = get("/v1/follow?prefix=busy", browser);

        assertThat(busy.statusCode()).isEqualTo(200);
        assertThat(busy.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        assertThat(text(busy)).startsWith("retry: 1000\n").contains("event: end", "too much to do");
        assertThat(get("/v1/follow?prefix=busy").statusCode()).isEqualTo(429);
        assertThat(get("/v1/follow?prefix=unsupported", browser).statusCode()).isEqualTo(400);
    }

    @Test
    void an_error_says_whether_anything_was_applied() throws Exception {
        assertThat(text(get("/v1/keys/none"))).contains("\"status\":404", "\"applied\":false");
        HttpResponse<byte[]> busy = send("PUT", "/v1/keys/busy", new byte[1]);
        assertThat(busy.statusCode()).isEqualTo(429);
        assertThat(busy.headers().firstValue("Retry-After")).hasValue("1");
        HttpResponse<byte[]> lost = send("PUT", "/v1/keys/lost", new byte[1]);
        assertThat(lost.statusCode()).isEqualTo(504);
        assertThat(text(lost)).contains("\"code\":\"TERM_ENDED\"", "\"applied\":\"unknown\"");
        assertThat(lost.headers().firstValue("Content-Type")).hasValue("application/problem+json");
    }

    @Test
    void bad_requests_are_refused_before_a_node_sees_them() throws Exception {
        assertThat(get("/v1/keys/").statusCode()).isEqualTo(404);
        assertThat(get("/v1/keys/" + "k".repeat(21)).statusCode()).isEqualTo(400);
        assertThat(get("/v1/keys/k?level=most").statusCode()).isEqualTo(400);
        HttpResponse<byte[]> patch = send("PATCH", "/v1/keys/k", new byte[1]);
        assertThat(patch.statusCode()).isEqualTo(405);
        assertThat(patch.headers().firstValue("Allow")).hasValue("GET, HEAD, PUT, DELETE");
        assertThat(patch.headers().firstValue("Date").orElseThrow()).endsWith(" GMT");
        assertThat(send("PUT", "/v1/keys/k", new byte[1], "If-Match", "old").statusCode())
                .isEqualTo(400);
        assertThat(send("PUT", "/v1/keys/k", new byte[VALUE_BYTES_MAX + 1]).statusCode())
                .isEqualTo(413);
        // A client that forgets the key must not get a success status.
        assertThat(send("PUT", "/v1/keys", new byte[1]).statusCode()).isEqualTo(405);
        assertThat(send("DELETE", "/v1/keys?prefix=a", new byte[0]).statusCode())
                .isEqualTo(405);
        assertThat(send("PUT", "/v1/keys/k", new byte[1], "Content-Range", "bytes 0-0/2")
                        .statusCode())
                .isEqualTo(400);
        assertThat(get("/v1/keys?limit=many").statusCode()).isEqualTo(400);
        assertThat(get("/v1/other").statusCode()).isEqualTo(404);
        assertThat(get("/v1/keys/k").statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PUT    | keys/k?if=absent         | 'if' is not a parameter    | header: If-None-Match: *
            PUT    | keys/k?db=1              | 'db' is not a parameter    | write database=1
            PUT    | keys/k?TTL=1s            | 'TTL' is not a parameter   | accepts level, database, ttl
            PUT    | keys/k?database=1&x      | 'x' is not a parameter     | nothing was applied
            PUT    | keys/k?ttl=0s            | ttl must be at least 1ms     | DELETE to remove a key
            PUT    | keys/k?database=16       | database needs a number | from 0 to 15, not '16'
            DELETE | keys/k?ttl=1s            | 'ttl' is not a parameter   | accepts level, database
            GET    | keys/k?ttl=1s            | 'ttl' is not a parameter   | accepts level, database
            GET    | keys?prefx=t             | 'prefx' is not a parameter | accepts prefix, limit, cursor, database
            GET    | follow?cursor=t          | 'cursor' is not a parameter| accepts prefix, database
            GET    | slot?key=k&database=1    | 'database' is not a param  | accepts key
            GET    | status?verbose=true      | 'verbose' is not a param   | accepts none
            """)
    void a_parameter_that_is_unknown_or_malformed_is_refused(
            String method, String path, String problem, String advice) throws Exception {
        HttpResponse<byte[]> refused = send(method, "/v1/" + path, new byte[0]);
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.headers().firstValue("Content-Type"))
                .hasValue("application/problem+json");
        assertThat(text(refused)).contains(problem, advice, "\"applied\":false");
        assertThat(get("/v1/keys/k").statusCode()).isEqualTo(404);
    }

    @Test
    void an_unlisted_public_host_name_is_rejected() throws Exception {
        assertThat(livez("evil.example.com"))
                .startsWith("HTTP/1.1 421 ")
                .contains("application/problem+json", "\"applied\":false");
        for (String host : List.of(
                "localhost:1",
                "127.0.0.1",
                "[::1]:7001",
                "n1",
                "n1.kv.internal",
                "ringkv.shop.svc:7000",
                "ringkv.shop:7000")) {
            assertThat(livez(host)).as(host).startsWith("HTTP/1.1 200 ");
        }
    }

    /** Returns the whole response to a request with this Host header. */
    private String livez(String host) throws IOException {
        String request = "GET /livez HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void pipelined_requests_get_their_responses_in_order() throws IOException {
        String put = "PUT /v1/keys/p HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\n";
        String get = "GET /v1/keys/p HTTP/1.1\r\nHost: localhost\r\n\r\n";
        String last = "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write((put + "1" + get + put + "2" + get + last)
                            .getBytes(StandardCharsets.ISO_8859_1));
            String responses =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            assertThat(Pattern.compile("HTTP/1.1 ([0-9]+)").matcher(responses).results())
                    .extracting(status -> status.group(1))
                    .containsExactly("204", "200", "204", "200", "200");
            assertThat(responses).containsSubsequence("\r\n\r\n1", "\r\n\r\n2", "\r\n\r\nlive");
        }
    }

    @Test
    void a_request_over_the_body_budget_is_rejected_after_the_earlier_responses()
            throws IOException {
        loop.memory()
                .reservation(Purpose.INPUT)
                .add(loop.memory().budget().limit(Purpose.INPUT) - 3L * VALUE_BYTES_MAX);
        List<Socket> slow = new ArrayList<>();
        byte[] almostWholeBody = new byte[VALUE_BYTES_MAX - 1];
        String head = "PUT /v1/keys/slow HTTP/1.1\r\nHost: localhost\r\nContent-Length: "
                + VALUE_BYTES_MAX + "\r\n\r\n";
        try {
            String first =
                    "PUT /v1/keys/first HTTP/1.1\r\nHost: localhost\r\nContent-Length: 1\r\n\r\n1";
            String responses = "";
            while (!responses.contains(" 503 ")) {
                Socket upload = new Socket("127.0.0.1", port);
                slow.add(upload);
                upload.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
                upload.getOutputStream().write(almostWholeBody);
                responses = pipelined(first + head.replace("slow", "none"), almostWholeBody);
                assertThat(responses).startsWith("HTTP/1.1 204 ");
            }
            assertThat(responses).contains("\"applied\":false");
        } finally {
            for (Socket upload : slow) {
                upload.close();
            }
        }
    }

    /** Sends the requests, one more body, and a final request that closes the connection. Returns all responses. */
    private String pipelined(String requests, byte[] body) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            OutputStream out = socket.getOutputStream();
            out.write(requests.getBytes(StandardCharsets.ISO_8859_1));
            out.write(body);
            out.write("xGET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void idle_connections_are_closed_to_admit_new_ones() throws Exception {
        List<Socket> idle = new ArrayList<>();
        try {
            for (int i = 0; i < 1_100; i++) {
                idle.add(new Socket("127.0.0.1", port));
            }
            assertThat(get("/livez").statusCode()).isEqualTo(200);
            assertThat(idle.get(0).getInputStream().read()).isEqualTo(-1);
        } finally {
            for (Socket one : idle) {
                one.close();
            }
        }
    }

    @Test
    void a_scraper_that_prefers_protobuf_gets_text() throws Exception {
        String protobuf =
                "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";

        HttpResponse<byte[]> plain =
                get("/metrics", "Accept", protobuf + ";q=0.7,text/plain;version=0.0.4;q=0.3");
        HttpResponse<byte[]> open = get(
                "/metrics",
                "Accept",
                protobuf + ",application/openmetrics-text;version=1.0.0;q=0.8");

        assertThat(text(plain)).contains("jvm_memory_used_bytes").doesNotContain("# EOF");
        assertThat(text(open)).endsWith("# EOF\n");
    }

    @Test
    void metrics_count_requests_by_outcome() throws Exception {
        send("PUT", "/v1/keys/a", new byte[1]);
        get("/v1/keys/a");
        get("/v1/keys/b");
        get("/v1/keys/busy");
        assertThat(text(get("/metrics")))
                .contains(
                        "ringkv_requests_total{command=\"get\",outcome=\"ok\"} 1.0\n",
                        "ringkv_requests_total{command=\"get\",outcome=\"not_found\"} 1.0\n",
                        "ringkv_requests_total{command=\"get\",outcome=\"busy\"} 1.0\n",
                        "ringkv_request_duration_seconds_count{command=\"put\"} 1\n",
                        "jvm_memory_used_bytes");
        HttpResponse<byte[]> open =
                get("/metrics", "Accept", "application/openmetrics-text; version=1.0.0");
        assertThat(text(open)).endsWith("# EOF\n");
    }

    @Test
    void readiness_reflects_the_health_check_and_shutdown() throws Exception {
        assertThat(get("/livez").statusCode()).isEqualTo(200);
        HttpResponse<byte[]> notReady = get("/readyz");
        assertThat(notReady.statusCode()).isEqualTo(503);
        assertThat(text(notReady)).isEqualTo("not ready: it is a test\n");
        http.stopping();
        assertThat(text(get("/readyz"))).isEqualTo("this process is stopping\n");
        assertThat(get("/livez").statusCode()).isEqualTo(200);
    }

    @Test
    void an_explicit_port_must_be_free() {
        assertThatThrownBy(() -> open(port))
                .hasRootCauseInstanceOf(IOException.class)
                .hasMessageContaining("cannot listen for HTTP on 127.0.0.1:" + port)
                .hasMessageContaining("choose another --http-port");
    }

    @Test
    void a_body_with_a_broken_chunk_stores_nothing() throws Exception {
        String put =
                "PUT /v1/keys/part HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";
        assertThat(pipelined(put + "5\r\nhello\r\nworld\r\n", new byte[0]))
                .startsWith("HTTP/1.1 400");
        assertThat(get("/v1/keys/part").statusCode()).isEqualTo(404);
    }

    @Test
    void a_body_that_is_too_long_is_refused_before_its_end() throws IOException {
        String put = "PUT /v1/keys/big HTTP/1.1\r\nHost: localhost\r\n";
        String chunk = "x".repeat(VALUE_BYTES_MAX + 1);
        for (String start : List.of(
                put + "Content-Length: 5000000000\r\n\r\n",
                put + "Transfer-Encoding: chunked\r\n\r\nfffffff\r\n" + chunk)) {
            try (Socket socket = new Socket("127.0.0.1", port)) {
                socket.setSoTimeout(20_000);
                socket.getOutputStream().write(start.getBytes(StandardCharsets.ISO_8859_1));
                assertThat(socket.getInputStream().readNBytes(12))
                        .asString(StandardCharsets.ISO_8859_1)
                        .isEqualTo("HTTP/1.1 413");
            }
        }
    }

    @Test
    void a_client_that_sends_all_before_it_reads_gets_its_413() throws IOException {
        byte[] body = new byte[8 * VALUE_BYTES_MAX];
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(
                            ("PUT /v1/keys/big HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: "
                                            + body.length + "\r\n\r\n")
                                    .getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().write(body);
            assertThat(socket.getInputStream().readAllBytes())
                    .asString(StandardCharsets.ISO_8859_1)
                    .startsWith("HTTP/1.1 413");
        }
    }
}
