package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Sentinels;
import io.ringkv.integration.harness.Tool;
import io.ringkv.runtime.tls.TestCertificate;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

/** The Sentinel port, and what Redis clients see of a node that stops or is isolated. */
@Tag("process")
@Tag("full")
class SentinelTest {

    private static final String OK = "+OK\r\n";

    private final Sentinels sentinels = new Sentinels();

    private final Map<String, Integer> replicaPorts = new TreeMap<>();

    private RealCluster start(int nodes, String... options) throws IOException {
        return RealCluster.start(
                nodes,
                new RealCluster.Options(Map.of(), List.of(), List.of(options)),
                new RealCluster.Machines() {
                    @Override
                    public List<String> launcher(String process) {
                        return List.of(
                                "KV_SENTINEL_PORT=" + sentinels.portOf(process),
                                "KV_REPLICA_PORT=" + replicaPorts.getOrDefault(process, 0));
                    }

                    @Override
                    public boolean embeds(String process) {
                        return true;
                    }
                });
    }

    private RespWire sentinelOf(RealServer node) throws IOException {
        return new RespWire(sentinels.portOf(node.name()));
    }

    /** Returns the strings and numbers of a reply, separated by spaces. */
    private static String words(String reply) {
        return reply.lines()
                .filter(line -> !line.matches("[*$%>][0-9]+"))
                .collect(Collectors.joining(" "));
    }

    @Test
    void the_port_answers_discovery_without_a_login_and_nothing_else() throws IOException {
        try (RealCluster cluster = start(1, "--sentinel-name=mymaster,jobs")) {
            RealServer node = sentinels.awaitAgreement(cluster.nodes());
            try (RespWire data = new RespWire(node.port());
                    RespWire wire = sentinelOf(node)) {
                assertThat(data.call("ROLE")).isEqualTo("*3\r\n$6\r\nmaster\r\n:0\r\n*0\r\n");
                assertThat(data.call("SENTINEL", "MASTERS")).startsWith("-ERR unknown command");
                assertThat(data.call("ACL", "SETUSER", "default", ">secret")).isEqualTo(OK);

                assertThat(words(wire.call("ROLE"))).isEqualTo("sentinel mymaster jobs");
                assertThat(wire.call("INFO")).contains("redis_mode:sentinel");
                assertThat(words(wire.call("SENTINEL", "MASTERS")))
                        .startsWith("name mymaster ip 127.0.0.1 port " + node.port()
                                + " runid n1 flags master")
                        .contains("name jobs");
                assertThat(wire.call("SENTINEL", "REPLICAS", "jobs")).isEqualTo("*0\r\n");
                assertThat(wire.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "other"))
                        .isEqualTo("*-1\r\n");
                assertThat(wire.call("SENTINEL", "MASTER", "other"))
                        .startsWith("-ERR No such master");
                for (String line : List.of(
                        "GET k",
                        "PUBLISH +switch-master x",
                        "CLIENT KILL ID 1",
                        "ACL LIST",
                        "MULTI",
                        "STATUS",
                        "SENTINEL FAILOVER jobs")) {
                    assertThat(wire.send(line + "\r\n").readReply())
                            .as(line)
                            .startsWith("-ERR unknown");
                }
                assertThat(wire.call("AUTH", "any")).isEqualTo(OK);
                assertThat(words(wire.call("HELLO", "3", "AUTH", "any", "any")))
                        .contains("mode sentinel");
                assertThat(wire.call("SENTINEL", "MASTER", "jobs")).startsWith("%");
                assertSubscriptionsAreBounded(wire);
                assertThat(wire.call("QUIT")).isEqualTo(OK);
            }
        }
    }

    private static void assertSubscriptionsAreBounded(RespWire wire) throws IOException {
        assertThat(wire.call("SUBSCRIBE", "x".repeat(65))).startsWith("-ERR");
        for (int i = 1; i <= 64; i++) {
            assertThat(wire.call("SUBSCRIBE", "c" + i)).endsWith(":" + i + "\r\n");
        }
        assertThat(wire.call("PSUBSCRIBE", "*")).startsWith("-ERR");
        assertThat(words(wire.call("UNSUBSCRIBE", "c1"))).isEqualTo("unsubscribe c1 :63");
        assertThat(words(wire.call("PSUBSCRIBE", "*"))).isEqualTo("psubscribe * :64");
    }

    @Test
    void replicas_serve_reads_and_the_quorum_needs_a_coordinator() throws IOException {
        List.of("n1", "n2", "n3").forEach(node -> replicaPorts.put(node, Tool.freePort()));
        try (RealCluster cluster = start(3)) {
            RealServer master = sentinels.awaitAgreement(cluster.nodes());
            RealServer other = cluster.others(master).get(0);
            int port = replicaPorts.getOrDefault(other.name(), 0);
            try (RespWire data = new RespWire(master.port());
                    RespWire sentinel = sentinelOf(master);
                    RespWire events = sentinelOf(master);
                    RespWire replica = new RespWire(port)) {
                Await.until(
                        "three replicas are listed",
                        Tool.TIMEOUT,
                        () -> sentinel.call("SENTINEL", "REPLICAS", "mymaster").startsWith("*3\r"));
                assertThat(words(sentinel.call("SENTINEL", "SLAVES", "mymaster")))
                        .contains("ip 127.0.0.1 port " + port + " runid " + other.name()
                                + " flags slave");
                assertThat(words(replica.call("ROLE")))
                        .isEqualTo("slave 127.0.0.1 :" + master.port() + " connected :0");
                assertThat(replica.call("INFO", "replication"))
                        .contains("role:slave", "master_link_status:up");
                assertThat(data.call("SET", "k", "v")).isEqualTo(OK);
                assertThat(words(replica.call("GET", "k"))).isEqualTo("v");
                assertThat(readWithLettuce(master, "k")).isEqualTo("v");
                assertThat(sentinel.call("SENTINEL", "CKQUORUM", "mymaster"))
                        .startsWith("+OK 3 usable Sentinels.");

                events.call("SUBSCRIBE", "+sdown");
                assertThat(other.stop(Tool.TIMEOUT)).isZero();
                assertThat(words(events.readReply())).contains("slave 127.0.0.1:" + port);

                RealServer.abort(cluster.coordinators());
                Await.until(
                        "no failover is possible",
                        Tool.TIMEOUT,
                        () -> sentinel.call("SENTINEL", "CKQUORUM", "mymaster")
                                .startsWith("-NOQUORUM"));
            }
        }
    }

    private String readWithLettuce(RealServer sentinel, String key) {
        RedisURI uri = RedisURI.Builder.sentinel(
                        "127.0.0.1", sentinels.portOf(sentinel.name()), "mymaster")
                .build();
        try (RedisClient client = RedisClient.create();
                var connection = MasterReplica.connect(client, StringCodec.UTF8, uri)) {
            connection.setReadFrom(ReadFrom.REPLICA);
            return connection.sync().get(key);
        }
    }

    @Test
    void the_port_has_tls_and_can_require_a_login(@TempDir Path dir) throws Exception {
        TestCertificate certificate = TestCertificate.make();
        try (RealCluster cluster = start(
                1,
                "--sentinel-auth",
                "--tls-cert=" + certificate.writeCertificate(dir.resolve("cert")),
                "--tls-key=" + certificate.writeKey(dir.resolve("key")))) {
            RealServer node = sentinels.awaitAgreement(cluster.nodes());
            try (RespWire data = new RespWire(node.port());
                    RespWire wire = sentinelOf(node);
                    Socket tls = certificate
                            .trusted()
                            .getSocketFactory()
                            .createSocket("127.0.0.1", sentinels.portOf("n1"))) {
                assertThat(data.call("ACL", "SETUSER", "app", "on", ">pass", "-@all"))
                        .isEqualTo(OK);
                assertThat(data.call("ACL", "SETUSER", "default", ">secret")).isEqualTo(OK);
                Await.until(
                        "a login is required",
                        Tool.TIMEOUT,
                        () -> wire.call("SENTINEL", "MYID").startsWith("-NOAUTH"));
                assertThat(wire.call("AUTH", "app", "wrong")).startsWith("-WRONGPASS");

                tls.setSoTimeout((int) Tool.TIMEOUT.toMillis());
                tls.getOutputStream()
                        .write("AUTH app pass\r\nSENTINEL MYID\r\nQUIT\r\n"
                                .getBytes(StandardCharsets.UTF_8));
                assertThat(tls.getInputStream().readAllBytes())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo(OK + "$2\r\nn1\r\n" + OK);
            }
        }
    }

    @Test
    void a_stopping_node_moves_the_name_and_answers_all_that_it_has_applied() throws Exception {
        try (RealCluster cluster = start(3, "--shards=2")) {
            RealServer old = sentinels.awaitAgreement(cluster.nodes());
            RealServer other = cluster.others(old).get(0);
            try (RespWire events = sentinelOf(other);
                    RespWire late = sentinelOf(other);
                    RespWire blocked = new RespWire(old.port());
                    RespWire busy = new RespWire(old.port());
                    RespWire reader = new RespWire(other.port())) {
                events.call("PSUBSCRIBE", "*");
                late.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
                blocked.send(RespWire.command(List.of("BLPOP", "jobs", "0")));
                FutureTask<Long> increments = new FutureTask<>(() -> incrementUntilClosed(busy));
                new Thread(increments).start();
                Await.until(
                        "both clients are served",
                        Tool.TIMEOUT,
                        () -> old.stat("blocked-clients") == 1
                                && reader.call("EXISTS", "n").equals(":1\r\n"));

                assertThat(old.stop(Tool.TIMEOUT)).isZero();

                assertThat(increments.get()).hasToString(words(reader.call("GET", "n")));
                assertThat(blocked.readToEnd()).isEmpty();
                RealServer next = sentinels.awaitAgreement(cluster.others(old));
                String switched = "+switch-master mymaster 127.0.0.1 " + old.port() + " 127.0.0.1 "
                        + next.port();
                assertThat(words(events.readReply())).isEqualTo("pmessage * " + switched);
                assertThat(words(events.readReply())).contains("+sdown master mymaster");
                late.call("SUBSCRIBE", "+switch-master");
                assertThat(words(late.readReply())).isEqualTo("message " + switched);

                old.start();
                assertThat(sentinels.awaitAgreement(cluster.nodes())).isSameAs(next);
                assertThat(words(events.readReply())).contains("+sentinel sentinel " + old.name());
            }
        }
    }

    /** Keeps a pipeline full, and returns the number of replies. */
    private static long incrementUntilClosed(RespWire wire) throws IOException {
        String increment = RespWire.command(List.of("INCR", "n"));
        wire.send(increment.repeat(50));
        long replies = 0;
        try {
            while (true) {
                assertThat(wire.readReply()).isEqualTo(":" + (replies + 1) + "\r\n");
                replies++;
                wire.send(increment);
            }
        } catch (EOFException closed) {
            return replies;
        }
    }

    @Test
    void an_isolated_node_is_not_ready_and_closes_all_but_its_readonly_clients()
            throws IOException {
        try (RealCluster cluster = start(2)) {
            RealServer node = sentinels.awaitAgreement(cluster.nodes());
            try (RespWire sentinel = sentinelOf(node);
                    RespWire client = new RespWire(node.port());
                    RespWire stale = new RespWire(node.port())) {
                assertThat(client.call("SET", "k", "v")).isEqualTo(OK);
                assertThat(stale.call("READONLY")).isEqualTo(OK);
                node.expectFailure();
                RealServer.abort(cluster.coordinators());
                RealServer.abort(cluster.others(node));

                assertThat(client.readToEnd()).isEmpty();
                assertThat(sentinel.readToEnd()).isEmpty();
                assertThat(Http.send(node, "GET", "/readyz", "").body()).contains("isolated");
                assertThat(stale.call("PING")).isEqualTo("+PONG\r\n");
            }
            cluster.startAll();
            sentinels.awaitAgreement(cluster.nodes());
            Await.until(
                    "the node is ready",
                    Tool.TIMEOUT,
                    () -> Http.send(node, "GET", "/readyz", "").statusCode() == 200);
        }
    }
}
