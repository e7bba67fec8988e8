package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.ringkv.grpc.GrpcCommand;
import io.ringkv.grpc.v1.Entry;
import io.ringkv.grpc.v1.RangeRequest;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.runtime.process.ServerMain;
import io.ringkv.runtime.tls.TestCertificate;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.net.SocketFactory;

/**
 * Sends every kind of user through every route to a server. The server listens on loopback. A client of "another machine"
 * connects to it from an address of a network interface.
 */
@Tag("process")
@Tag("machine")
class AdmissionTest {
    private static final String VALUE = "the-private-value";
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    /** @param password empty to send no login */
    private record Client(String user, String password) {
        static final Client ANONYMOUS = new Client("default", "");
        static final Client GUESSING = new Client("default", "guess");
        static final Client APP = new Client("app", "of-app");
        static final Client DISABLED = new Client("former", "of-former");
        static final Client OF_OTHER_KEYS = new Client("other", "of-other");
    }

    private interface Exchange {
        String response(InetAddress from, Client client) throws IOException;
    }

    /** @param proof what the response contains only if the client was admitted */
    private record Route(String name, int port, Exchange exchange, String proof) {
        Route(String name, int port, Function<Client, String> request, String proof) {
            this(name, port, (from, client) -> send(from, port, request.apply(client)), proof);
        }
    }

    private final int mainPort = Tool.freePort();
    private final int coordinatorPort = Tool.freePort();
    private final int redisPort = Tool.freePort();
    private final int clusterPort = Tool.freePort();
    private final int replicaPort = Tool.freePort();
    private final int httpPort = Tool.freePort();
    private final int grpcPort = Tool.freePort();
    private final List<RealServer> servers = new ArrayList<>();
    private final List<ServerCommand.Running> gateways = new ArrayList<>();

    @TempDir
    private Path dir;

    @AfterEach
    void stop() {
        gateways.forEach(ServerCommand.Running::stop);
        RealServer.abort(servers);
    }

    private List<Route> routes() {
        return List.of(
                new Route("text", mainPort, client -> text(client, "GET k"), VALUE),
                new Route(
                        "a command as text",
                        mainPort,
                        client -> text(client, "CALL MGET k"),
                        VALUE),
                new Route("RESP on the main port", mainPort, AdmissionTest::resp, VALUE),
                new Route("the Redis port", redisPort, AdmissionTest::resp, VALUE),
                new Route("the cluster port", clusterPort, AdmissionTest::resp, VALUE),
                new Route("the replica port", replicaPort, AdmissionTest::resp, VALUE),
                new Route(
                        "HELLO",
                        redisPort,
                        client -> "HELLO 3"
                                + (client.password.isEmpty()
                                        ? ""
                                        : " AUTH " + client.user + " " + client.password)
                                + "\r\nGET k\r\nQUIT\r\n",
                        VALUE),
                new Route(
                        "the coordinator",
                        coordinatorPort,
                        client -> text(client, "LIST_USERS"),
                        "former"),
                new Route(
                        "HTTP",
                        httpPort,
                        client -> http(client, "GET /v1/keys/k", "localhost", ""),
                        VALUE),
                new Route(
                        "the console",
                        httpPort,
                        client -> http(client, "POST /v1/commands", "localhost", "GET k\n"),
                        VALUE),
                new Route(
                        "gRPC",
                        grpcPort,
                        (from, client) ->
                                grpc(from, client, channel -> RuleEnforcementTest.get(channel, 0)),
                        VALUE),
                new Route(
                        "a gRPC stream",
                        grpcPort,
                        (from, client) -> grpc(from, client, AdmissionTest::range),
                        VALUE));
    }

    private static String range(ManagedChannel channel) {
        MethodDescriptor<RangeRequest, Entry> range = MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(RangeRequest.getDefaultInstance()),
                        ProtoUtils.marshaller(Entry.getDefaultInstance()))
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName("ringkv.v1.KeyValue/Range")
                .build();
        StringBuilder entries = new StringBuilder();
        ClientCalls.blockingServerStreamingCall(
                        channel, range, CallOptions.DEFAULT, RangeRequest.getDefaultInstance())
                .forEachRemaining(entries::append);
        return entries.toString();
    }

    private String grpc(InetAddress from, Client client, Function<ManagedChannel, String> call) {
        Metadata headers = new Metadata();
        if (!client.password.isEmpty()) {
            headers.put(
                    Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                    basic(client));
        }
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        new InetSocketAddress(HERE, grpcPort))
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress to, Attributes any) {
                        return new InetSocketAddress(from, 0);
                    }
                })
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .usePlaintext()
                .build();
        try {
            return call.apply(channel);
        } catch (StatusRuntimeException refused) {
            assertThat(refused.getStatus().getCode())
                    .isIn(Status.Code.UNAUTHENTICATED, Status.Code.PERMISSION_DENIED);
            return refused.toString();
        } finally {
            channel.shutdownNow();
        }
    }

    private static String basic(Client client) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((client.user + ":" + client.password)
                                .getBytes(StandardCharsets.UTF_8));
    }

    private static String login(Client client) {
        return client.password.isEmpty()
                ? ""
                : "AUTH " + client.user + " " + client.password + "\n";
    }

    private static String text(Client client, String request) {
        return login(client) + request + "\nQUIT\n";
    }

    private static String respLogin(Client client) {
        return client.password.isEmpty()
                ? ""
                : RespWire.command(List.of("AUTH", client.user, client.password));
    }

    private static String resp(Client client) {
        return respLogin(client)
                + RespWire.command(List.of("GET", "k"))
                + RespWire.command(List.of("QUIT"));
    }

    private static String http(
            Client client, String line, String host, String body, String... headers) {
        List<String> lines = new ArrayList<>(List.of(
                line + " HTTP/1.1",
                "Host: " + host,
                "Connection: close",
                "Content-Type: application/x-ringkv",
                "Content-Length: " + body.length()));
        lines.addAll(List.of(headers));
        if (!client.password.isEmpty()) {
            lines.add("Authorization: " + basic(client));
        }
        return String.join("\r\n", lines) + "\r\n\r\n" + body;
    }

    private static String send(InetAddress from, int port, String request) throws IOException {
        return send(new Socket(HERE, port, from, 0), request);
    }

    private static String send(Socket socket, String request) throws IOException {
        try (socket) {
            return new String(responseTo(socket, request).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static InputStream responseTo(Socket socket, String request) throws IOException {
        socket.setSoTimeout((int) Tool.TIMEOUT.toMillis());
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        return socket.getInputStream();
    }

    private static InetAddress elsewhere() throws IOException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst()
                .orElseThrow();
    }

    private void start(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Tool.KV,
                "server",
                "--data-dir=" + dir.resolve("data"),
                "--host=127.0.0.1",
                "--port=" + mainPort,
                "--coordinator-port=" + coordinatorPort,
                "--log-port=" + Tool.freePort(),
                "--cluster-port=" + clusterPort,
                "--sentinel-port=" + Tool.freePort(),
                "--replica-port=" + replicaPort,
                "--http-port=" + httpPort));
        command.addAll(List.of(options));
        RealServer server = new RealServer("s1", mainPort, dir, command).embedded(true);
        servers.add(server);
        server.start();
        Await.until(
                "the server has the key",
                Tool.TIMEOUT,
                () -> asOwner("PUT k " + VALUE).contains("acks="));
        for (String user : List.of(
                "app on >of-app ~* +@all",
                "former off >of-former ~* +@all",
                "other on >of-other ~other:* +@read")) {
            assertThat(asOwner("SET_USER " + user)).contains("users=");
        }
        GrpcCommand gateway = new GrpcCommand();
        assertThat(ServerMain.problems(
                        gateway,
                        Map.of(),
                        "--port=" + grpcPort,
                        "--server=127.0.0.1:" + mainPort,
                        "--user=app",
                        "--password-file=" + Files.writeString(dir.resolve("password"), "of-app")))
                .isEmpty();
        gateways.add(gateway.start(failure -> {}));
    }

    private Client owner() throws IOException {
        return new Client(
                "default", Files.readString(dir.resolve("data/secret")).strip());
    }

    private String asOwner(String request) throws IOException {
        return send(HERE, mainPort, text(owner(), request));
    }

    /** Asserts that each route admits exactly these of all clients. */
    private void assertAdmitsOnly(InetAddress from, List<Route> routes, Client... admitted)
            throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (Client client : List.of(
                Client.ANONYMOUS,
                Client.GUESSING,
                Client.APP,
                Client.DISABLED,
                Client.OF_OTHER_KEYS,
                owner(),
                new Client("default", "pw"))) {
            for (Route route : routes) {
                String response = route.exchange.response(from, client);
                softly.assertThat(response.contains(route.proof))
                        .as("%s from %s through %s: %s", client, from, route.name, response)
                        .isEqualTo(List.of(admitted).contains(client));
            }
        }
        softly.assertAll();
    }

    @Test
    void other_machines_need_a_password_on_every_route_and_once_there_is_one_so_does_this_machine()
            throws IOException {
        start("--redis-port=" + redisPort);
        assertAdmitsOnly(elsewhere(), routes(), Client.APP, owner());
        for (Route route : routes()) {
            assertThat(route.exchange.response(elsewhere(), Client.ANONYMOUS))
                    .as(route.name)
                    .contains("DENIED", "--anonymous anybody");
            assertThat(route.exchange.response(HERE, Client.ANONYMOUS))
                    .as(route.name)
                    .contains(route.proof);
        }

        assertThat(send(HERE, redisPort, "CONFIG SET requirepass pw\r\nQUIT\r\n"))
                .startsWith("+OK");

        assertAdmitsOnly(HERE, routes(), Client.APP, new Client("default", "pw"));
        assertAdmitsOnly(elsewhere(), routes(), Client.APP, new Client("default", "pw"));
    }

    @Test
    @Tag("full")
    void streams_of_changes_and_the_tls_port_admit_the_same_users() throws Exception {
        TestCertificate certificate = TestCertificate.make();
        int tlsPort = Tool.freePort();
        start(
                "--redis-port=" + redisPort,
                "--redis-tls-port=" + tlsPort,
                "--redis-tls-cert=" + certificate.writeCertificate(dir.resolve("cert.pem")),
                "--redis-tls-key=" + certificate.writeKey(dir.resolve("key.pem")));
        SocketFactory tls = certificate.trusted().getSocketFactory();
        List<Route> routes = List.of(
                new Route(
                        "the TLS port",
                        tlsPort,
                        (from, client) ->
                                send(tls.createSocket(HERE, tlsPort, from, 0), resp(client)),
                        VALUE),
                new Route(
                        "the feed",
                        mainPort,
                        (from, client) -> startOfReply(from, mainPort, login(client), "FOLLOW\n"),
                        "OK"),
                new Route(
                        "a live copy",
                        redisPort,
                        (from, client) -> startOfReply(
                                from,
                                redisPort,
                                respLogin(client),
                                RespWire.command(List.of("PSYNC", "?", "-1"))),
                        "+FULLRESYNC"),
                new Route(
                        "the feed over HTTP",
                        httpPort,
                        (from, client) -> startOfReply(
                                from,
                                httpPort,
                                "",
                                http(client, "GET /v1/follow", "localhost", "")),
                        " 200 "));

        assertAdmitsOnly(elsewhere(), routes, Client.APP, owner());
    }

    /** Returns only the first line of the reply to the request, because a stream has no end. */
    private static String startOfReply(InetAddress from, int port, String login, String request)
            throws IOException {
        try (Socket socket = new Socket(HERE, port, from, 0)) {
            Iterator<String> lines = new BufferedReader(new InputStreamReader(
                            responseTo(socket, login), StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.isEmpty())
                    .iterator();
            String reply = login.isEmpty() ? "" : lines.next();
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return lines.hasNext() ? lines.next() : reply;
        }
    }

    @Test
    void a_user_of_another_machine_cannot_switch_to_the_default_user() throws IOException {
        start("--redis-port=" + redisPort);
        Client client = Client.OF_OTHER_KEYS;

        for (String change : List.of("RESET", "AUTH default x", "CALL HELLO 2 AUTH default x")) {
            String lines = change + "\nGET k\n";
            assertThat(List.of(
                            send(elsewhere(), mainPort, text(client, lines)),
                            send(
                                    elsewhere(),
                                    httpPort,
                                    http(client, "POST /v1/commands", "localhost", lines))))
                    .as(change)
                    .allSatisfy(
                            response -> assertThat(response).contains("ERR").doesNotContain(VALUE));
        }
    }

    @Test
    void no_route_remembers_a_password_that_has_been_removed() throws IOException {
        start("--redis-port=" + redisPort);
        assertAdmitsOnly(elsewhere(), routes(), Client.APP, owner());

        assertThat(asOwner("SET_USER app <of-app >another")).contains("users=");

        assertAdmitsOnly(elsewhere(), routes(), owner());
    }

    @Test
    void an_operator_can_open_every_route() throws IOException {
        start("--redis-port=" + redisPort, "--anonymous=anybody");

        for (Route route : routes()) {
            assertThat(route.exchange.response(elsewhere(), Client.ANONYMOUS))
                    .as(route.name)
                    .contains(route.proof);
        }
    }

    @Test
    void without_its_protected_mode_only_the_port_of_redis_is_open() throws IOException {
        start(configuration("port " + redisPort, "protected-mode no"));

        assertThat(send(elsewhere(), redisPort, resp(Client.ANONYMOUS))).contains(VALUE);
        assertAdmitsOnly(elsewhere(), ownRoutes(), Client.APP, owner());
    }

    @Test
    void no_port_is_a_way_around_the_permissions_of_a_unix_socket() throws IOException {
        start(configuration("port 0", "unixsocket " + dir.resolve("socket"), "unixsocketperm 700"));

        assertAdmitsOnly(HERE, ownRoutes(), Client.APP, owner());
        assertThat(Tool.run(dir, "", "redis-cli", "-s", "socket", "get", "k").out())
                .contains(VALUE);
        assertThat(Tool.kv(
                                dir,
                                "127.0.0.1:" + mainPort,
                                "",
                                "get",
                                "k",
                                "--password-file=" + dir.resolve("data/secret"))
                        .out())
                .contains(VALUE);
    }

    private String configuration(String... lines) throws IOException {
        return Files.writeString(
                        dir.resolve("redis.conf"),
                        "dir " + dir + "\nbind 127.0.0.1\n" + String.join("\n", lines))
                .toString();
    }

    private List<Route> ownRoutes() {
        return routes().stream().filter(route -> route.port != redisPort).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_program_cannot_pose_as_a_server_without_the_secret(boolean isOneOfSeveral)
            throws IOException {
        int port = Tool.freePort();
        int logPort = Tool.freePort();
        List<String> command = isOneOfSeveral
                ? List.of(
                        Tool.KV,
                        "server",
                        "--peers=s1=127.0.0.1:" + mainPort + "/" + port + "/" + logPort,
                        "--data-dir=" + dir.resolve("data"))
                : List.of(
                        Tool.KV,
                        "coordinator",
                        "--port=" + port,
                        "--log-port=" + logPort,
                        "--data-dir=" + dir.resolve("data"));
        servers.add(new RealServer("s1", port, dir, command).embedded(true));
        servers.add(new RealServer(
                        "n1",
                        redisPort,
                        dir,
                        List.of(
                                Tool.KV,
                                "node",
                                "--port=" + redisPort,
                                "--coordinator=127.0.0.1:" + port,
                                "--data-dir=" + dir.resolve("n1")))
                .embedded(true));
        servers.forEach(RealServer::start);
        Await.until(
                "the node has joined without any set-up",
                Tool.TIMEOUT,
                () -> send(HERE, redisPort, "PUT k v\nQUIT\n").contains("acks="));

        for (RealServer server : servers) {
            for (String token : List.of("", "--token=guess ")) {
                assertThat(send(
                                HERE,
                                server.port(),
                                "HELLO " + token + "--role=coordinator 1\nQUIT\n"))
                        .contains("NOT_AUTHORIZED");
            }
        }
        assertLogPortRefusesStrangers(logPort);
    }

    @Test
    @Tag("full")
    void a_coordinator_whose_first_start_has_failed_is_not_taken_for_an_older_one()
            throws IOException {
        int logPort = Tool.freePort();
        RealServer server = new RealServer(
                "c1",
                coordinatorPort,
                dir,
                List.of(
                        Tool.KV,
                        "coordinator",
                        "--port=" + coordinatorPort,
                        "--log-port=" + logPort,
                        "--data-dir=" + dir.resolve("data")));
        servers.add(server);
        try (ServerSocket taken = new ServerSocket(coordinatorPort, 1, HERE)) {
            server.start();
            server.awaitExit(Tool.TIMEOUT);
            assertThat(server.logText())
                    .contains(taken.getLocalPort() + ": another process listens");
        }

        server.start();

        assertThat(Await.result(
                        "the coordinator replies",
                        Tool.TIMEOUT,
                        () -> send(HERE, coordinatorPort, "HELLO --role=coordinator 1\nQUIT\n")))
                .contains("NOT_AUTHORIZED");
        assertLogPortRefusesStrangers(logPort);
    }

    /** A gRPC server that admits a caller answers an unknown method with UNIMPLEMENTED. */
    private static void assertLogPortRefusesStrangers(int logPort) {
        assertThatCode(() -> new Socket(HERE, logPort).close()).doesNotThrowAnyException();
        for (ChannelCredentials credentials : List.of(
                InsecureChannelCredentials.create(),
                TlsChannelCredentials.newBuilder()
                        .trustManager(InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                        .build())) {
            ManagedChannel channel = NettyChannelBuilder.forAddress(
                            new InetSocketAddress(HERE, logPort), credentials)
                    .build();
            try {
                assertThatThrownBy(() -> range(channel)).hasMessageStartingWith("UNAVAILABLE");
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Test
    void the_page_of_another_site_gets_nothing_through_a_browser() throws IOException {
        start();
        String key = "GET /v1/keys/k";

        for (String site : List.of("cross-site", "same-site")) {
            assertThat(send(
                            HERE,
                            httpPort,
                            http(Client.APP, key, "localhost", "", "Sec-Fetch-Site: " + site)))
                    .startsWith("HTTP/1.1 403");
        }
        assertThat(send(
                        HERE,
                        httpPort,
                        http(
                                Client.ANONYMOUS,
                                key,
                                "localhost",
                                "",
                                "Sec-Fetch-Site: same-origin")))
                .contains(VALUE, "Cross-Origin-Resource-Policy: same-origin");
        for (String rebound : List.of("printer.local", "printer.lan", "printer")) {
            assertThat(send(HERE, httpPort, http(Client.ANONYMOUS, key, rebound, "")))
                    .contains("DENIED");
            assertThat(send(HERE, httpPort, http(Client.APP, key, rebound, ""))).contains(VALUE);
        }
    }

    @Test
    void other_users_of_the_machine_cannot_enter_the_directories_with_data() throws IOException {
        for (String role : List.of("node", "coordinator")) {
            Files.createDirectories(dir.resolve("data").resolve(role));
        }
        Files.writeString(dir.resolve("data/secret"), "of-this-test");
        start();
        assertThat(asOwner("CALL FT.CREATE index SCHEMA t TAG")).contains("OK");
        Await.until(
                "the index has a directory",
                Tool.TIMEOUT,
                () -> Files.exists(dir.resolve("data/node/indexes")));

        try (Stream<Path> entries = Files.walk(dir.resolve("data"), 2)) {
            assertThat(entries.skip(1)
                            .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)))
                    .hasSizeGreaterThanOrEqualTo(5)
                    .allSatisfy(each -> assertThat(PosixFilePermissions.toString(
                                    Files.getPosixFilePermissions(each)))
                            .as("%s", each)
                            .isEqualTo("rwx------"));
        }
    }
}
