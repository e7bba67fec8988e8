package io.ringkv.integration.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Bank;
import io.ringkv.integration.harness.LargeCommandWriter;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespTable;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Sentinels;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A rolling upgrade from a released version to this build, while clients write. */
@Tag("process")
class UpgradeTest {
    private static final String EXPIRING = "PUT --ttl=1m expires soon";
    private static final String AS_SERVER = "HELLO --role=coordinator 1";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Starts each server with the old jars, until a marker file with its name says that it is upgraded. */
    private static final class Machines implements RealCluster.Machines {
        private final Release release;
        private final Sentinels sentinels = new Sentinels();
        private Path dir = Path.of("");

        Machines(Release release) {
            this.release = release;
        }

        @Override
        public void prepare(Path cluster, List<String> processes) throws IOException {
            dir = cluster;
            release.install(cluster.resolve("old"));
            Path versionScript = Files.writeString(script(), """
                    #!/bin/sh
                    name=$1
                    new=$2
                    shift 2
                    [ -e "%1$s/upgraded-$name" ] || new=%1$s/old/bin/kv
                    exec "$new" "$@"
                    """.formatted(cluster));
            assertThat(versionScript.toFile().setExecutable(true)).isTrue();
        }

        private Path script() {
            return dir.resolve("version");
        }

        @Override
        public List<String> launcher(String process) {
            // The directory is not known yet when the commands are built.
            return List.of("sh", "-c", "exec ./version " + process + " \"$0\" \"$@\"");
        }

        void upgrade(RealServer server) throws IOException {
            Files.createFile(dir.resolve("upgraded-" + server.name()));
            assertThat(server.stop(TIMEOUT)).isZero();
            if (server.name().startsWith("c")) {
                server.start();
            } else {
                server.start("--sentinel-port=" + sentinels.portOf(server.name()));
            }
        }

        void downgrade(RealServer server) throws IOException {
            Files.delete(dir.resolve("upgraded-" + server.name()));
            assertThat(server.stop(TIMEOUT)).isZero();
            server.start();
        }
    }

    /** A check through the node that is upgraded first. */
    private interface Check {
        void run(RealServer node) throws IOException;
    }

    @Test
    void
            servers_of_0_5_0_without_a_secret_go_back_until_the_last_is_upgraded_and_are_then_strict_and_closed()
                    throws Exception {
        Machines machines = new Machines(Release.V0_5_0);
        try (RealCluster cluster = RealCluster.start(3, 3, RealCluster.Options.NONE, machines);
                Bank bank = new Bank(cluster.nodes())) {
            RealServer first = cluster.nodes().get(0);
            assertThat(ask(first, "SET_USER earlier on +@read").isOk()).isTrue();
            List<RealServer> trial = List.of(cluster.coordinator(), first);
            upgradeUnderLoad(cluster, machines, trial);
            for (RealServer server : List.of(first, cluster.coordinator())) {
                machines.downgrade(server);
                cluster.awaitHealthy();
                assertThat(Await.result("the server is back", TIMEOUT, () -> version(server)))
                        .isEqualTo("0.5.0");
                bank.awaitMore();
            }
            upgradeUnderLoad(cluster, machines, cluster.all().subList(0, 5));
            assertThat(cluster.status().field("cross-slot")).isEqualTo("relaxed");
            assertReplies(first, "ACL DRYRUN earlier SELECT 1 => +OK");

            try (Wire withoutSecret = first.wire()) {
                assertThat(withoutSecret.call(AS_SERVER).isOk()).isTrue();
                upgradeUnderLoad(cluster, machines, cluster.nodes().subList(2, 3));
                assertThat(withoutSecret.readToEnd()).isEmpty();
            }
            for (RealServer server : cluster.all()) {
                Await.until(
                        server.name() + " requires the secret",
                        TIMEOUT,
                        () -> ask(server, AS_SERVER).isError(ErrorCode.NOT_AUTHORIZED));
            }
            awaitRestartAndElection(cluster.coordinators());
            Await.until(
                    "a change of the metadata",
                    TIMEOUT,
                    () -> ask(first, "SET_CONFIG timeout 1000").isOk());
            assertThat(cluster.status().field("cross-slot")).isEqualTo("strict");
            assertThat(ask(first, "SET_USER later on +@read").isOk()).isTrue();
            assertReplies(
                    first,
                    "ACL DRYRUN earlier SELECT 1 => +OK",
                    "ACL DRYRUN later SELECT 1 => no permissions");
            bank.awaitMore();
            bank.stop();
            bank.audit(cluster.dir(), first, List.of());
            assertCannotGoBack(cluster, first);
        }
    }

    @Test
    void a_server_of_0_5_0_that_was_open_to_other_machines_is_not_upgraded_without_a_decision()
            throws Exception {
        Machines machines = new Machines(Release.V0_5_0);
        try (RealCluster cluster = RealCluster.start(1, RealCluster.Options.NONE, machines)) {
            assertThat(ask(cluster.nodes().get(0), "PUT k v").isOk()).isTrue();
            RealServer.abort(cluster.all());
            for (RealServer server : cluster.all()) {
                Files.createFile(cluster.dir().resolve("upgraded-" + server.name()));
                // With port 0, nothing listens there.
                server.start("--http-host=0.0.0.0", "--http-port=0");
                server.awaitExit(TIMEOUT);
                assertThat(server.logText())
                        .contains(
                                "without a password",
                                "CONFIG SET requirepass",
                                "--anonymous anybody");
            }
            cluster.all()
                    .forEach(server -> server.start(
                            "--http-host=0.0.0.0", "--http-port=0", "--anonymous=anybody"));
            cluster.awaitHealthy();
            assertThat(ask(cluster.nodes().get(0), "GET k").block()).asString().isEqualTo("v");
        }
    }

    @Test
    @Tag("full")
    void servers_of_0_4_0_with_shards_are_upgraded_one_by_one_under_transactions()
            throws Exception {
        upgradeUnderTransactions(
                Release.V0_4_0,
                node -> assertReplies(
                        node,
                        "JSON.SET #:large $ [" + "1234,".repeat(20_000) + "0] => +OK",
                        "JSON.ARRAPPEND #:large . 1 => :20002",
                        "ZADD #:scores 1 " + "a".repeat(900) + " 2 " + "b".repeat(900)
                                + " 3 c 4 d => :",
                        "ZREM #:scores c => :1",
                        "ZSCORE #:scores d => 4",
                        "EXISTS #:large #:scores #:none => :2",
                        "RANDOMKEY => $",
                        "JSON.SET # $ [3] => +OK",
                        "JSON.NUMPOWBY # [0] 2 => -TRYAGAIN",
                        "EVAL redis.call('JSON.NUMPOWBY',KEYS[1],'[0]',2) 1 # => -ERR",
                        "ACL SETUSER app +json.numpowby => once every member runs this version",
                        "BF.ADD #:seen a => :1",
                        "HSETEX #:tokens EX 3600 FIELDS 1 f v => :1"),
                node -> assertReplies(
                        node,
                        "JSON.NUMPOWBY # $[0] 2 => [9]",
                        "JSON.ARRAPPEND #:large . 2 => :20003",
                        "JSON.GET #:large $[-3:] => [0,1,2]",
                        "ZINCRBY #:scores 1 d => 5",
                        "DEL #:large #:scores #:none => :2",
                        "ACL SETUSER app +json.numpowby => +OK",
                        "BF.EXISTS #:seen a => :1",
                        "HPERSIST #:tokens FIELDS 1 f => :1"));
    }

    @Test
    @Tag("full")
    void servers_of_0_3_0_with_shards_are_upgraded_one_by_one_under_transactions()
            throws Exception {
        upgradeUnderTransactions(
                Release.V0_3_0,
                node -> {
                    assertThat(ask(node, "SET_USER app db=1").text())
                            .contains("once every member runs this version");
                    assertRefusesNewValues(node);
                },
                node -> assertThat(ask(node, "SET_USER app db=1").isOk()).isTrue());
    }

    /** Sends each "command => part of its reply" with keys in place of #, so that old and new primaries get it. */
    private static void assertReplies(RealServer node, String... rows) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            for (int i = 0; i < 12; i++) {
                for (String row : rows) {
                    String[] parts = row.replace("#", "value" + i).split(" => ");
                    assertThat(wire.call(parts[0].split(" "))).as(row).contains(parts[1]);
                }
            }
        }
    }

    private static void upgradeUnderTransactions(
            Release release, Check whileMixed, Check afterwards) throws Exception {
        Machines machines = new Machines(release);
        RealCluster.Options twoShards =
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=2"));
        try (RealCluster cluster = RealCluster.start(3, twoShards, machines)) {
            RealServer first = cluster.nodes().get(0);
            upgradeUnderLoad(cluster, machines, List.of(cluster.coordinator(), first));
            // Old and new nodes forward commands to each other. The table deletes all keys.
            for (RealServer node : cluster.nodes().subList(0, 2)) {
                RespTable.check(node.port(), "commands|collections", 2);
            }
            whileMixed.run(first);
            Bank bank = new Bank(cluster.nodes());
            LargeCommandWriter collection = new LargeCommandWriter(cluster.nodes());
            try (collection) {
                collection.awaitMore();
            }
            String backup;
            try (bank) {
                bank.awaitMore();
                backup = Bank.backUp(cluster.dir(), first);
                upgradeUnderLoad(cluster, machines, cluster.nodes().subList(1, 3));
                bank.awaitMore();
            }
            assertThat(ask(first, "ZCARD " + LargeCommandWriter.KEY).toString()).contains("3000");
            Await.until(
                    "the newest format is enabled",
                    TIMEOUT,
                    () -> cluster.coordinator()
                            .logText()
                            .contains("data format " + Formats.NEWEST + " enabled"));
            bank.audit(cluster.dir(), first, List.of(backup));
            afterwards.run(first);
            machines.sentinels.awaitAgreement(cluster.nodes());
            // The released client reads a view that lists Sentinels.
            Tool.runOrFail(
                    cluster.dir(),
                    cluster.dir().resolve("old/bin/kv").toString(),
                    "put",
                    "k",
                    "v",
                    "--server=" + first.address());
            assertCannotGoBack(cluster, first);
        }
    }

    @Test
    @Tag("full")
    void servers_of_0_2_0_are_upgraded_one_by_one_while_clients_write() throws IOException {
        Machines machines = new Machines(Release.V0_2_0);
        try (RealCluster cluster = RealCluster.start(3, RealCluster.Options.NONE, machines)) {
            RealServer first = cluster.nodes().get(0);
            upgradeUnderLoad(cluster, machines, List.of(cluster.coordinator(), first));
            // Two thirds of the keys still have a primary that cannot execute a forwarded command.
            RespTable.check(first.port(), "commands", 2);
            assertThat(ask(first, "PUT typed 1").isOk()).isTrue();
            assertThat(ask(first, "SCAN --type=string typed").toString()).contains("KEY typed");
            assertThat(ask(first, "SCAN --type=hash typed").toString()).isEqualTo("OK");
            upgradeUnderLoad(cluster, machines, cluster.nodes().subList(1, 3));

            Await.until(
                    "collections are accepted",
                    TIMEOUT,
                    () -> ask(first, "SADD s m").isOk());
            assertCannotGoBack(cluster, first);
        }
    }

    /** The keys have old and new primaries. */
    private static void assertRefusesNewValues(RealServer node) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            assertThat(wire.call("INFO", "server")).contains("redis_version:7.2");
            for (int i = 0; i < 6; i++) {
                String key = "new" + i;
                for (String command :
                        List.of("JSON.SET # $ 1", "BF.ADD # a", "HSETEX # EX 9 FIELDS 1 f v")) {
                    String[] words = command.replace("#", key).split(" ");
                    assertThat(wire.call(words)).as(command).startsWith("-");
                    assertThat(wire.call(
                                    "EVAL",
                                    "return redis.call('" + String.join("','", words) + "')",
                                    "1",
                                    key))
                            .as(command)
                            .startsWith("-ERR");
                }
                assertThat(wire.call("EXISTS", key)).isEqualTo(":0\r\n");
            }
        }
    }

    /** Each coordinator restarts its log on its own, up to a second after the format is enabled. */
    private static void awaitRestartAndElection(List<RealServer> coordinators) {
        for (RealServer each : coordinators) {
            Await.until(
                    each.name() + " has started again",
                    TIMEOUT,
                    () -> each.logText().contains("has started again"));
        }
        for (RealServer each : coordinators) {
            Await.until(
                    each.name() + " reaches the leader",
                    TIMEOUT,
                    () -> "HEALTHY".equals(RealCluster.status(each).field("health")));
        }
    }

    private static void assertCannotGoBack(RealCluster cluster, RealServer node)
            throws IOException {
        assertThat(node.stop(TIMEOUT)).isZero();
        Files.delete(cluster.dir().resolve("upgraded-" + node.name()));
        node.start();
        Await.until(
                "the old version refuses the data directory by its format",
                TIMEOUT,
                () -> node.logText().contains("has format " + Formats.NEWEST));
    }

    private static void upgradeUnderLoad(
            RealCluster cluster, Machines machines, List<RealServer> servers) throws IOException {
        try (Writers writers = new Writers(cluster.nodes(), 4, 400);
                RedisCounter counter = new RedisCounter(cluster.nodes())) {
            writers.awaitMore(500);
            for (RealServer server : servers) {
                assertThat(version(server)).isEqualTo(machines.release.version());
                machines.upgrade(server);
                cluster.awaitHealthy();
                assertThat(Await.result("the server is back", TIMEOUT, () -> version(server)))
                        .isNotEqualTo(machines.release.version());
                counter.awaitMore(100);
                writers.awaitMore(300);
            }
            counter.check();
            writers.close();
            assertThat(writers.check()).isEqualTo(400);
        }
    }

    @Test
    @Tag("full")
    void servers_of_0_1_0_get_new_features_once_all_are_upgraded() throws IOException {
        Machines machines = new Machines(Release.V0_1_0);
        try (RealCluster cluster = RealCluster.start(3, RealCluster.Options.NONE, machines)) {
            RealServer first = cluster.nodes().get(0);
            assertThat(version(first)).isEqualTo("0.1.0");
            try (Writers writers = new Writers(cluster.nodes(), 4, 400)) {
                writers.awaitMore(500);
                machines.upgrade(cluster.coordinator());
                Await.until(
                        "the status names the older nodes",
                        TIMEOUT,
                        () -> cluster.status().toString().contains("n1, n2, n3"));
                for (RealServer node : cluster.nodes()) {
                    machines.upgrade(node);
                    cluster.awaitHealthy();
                    writers.awaitMore(300);
                    if (node == first) {
                        assertThat(ask(node, EXPIRING).errorCode())
                                .as("two nodes do not support expiry yet")
                                .isEqualTo("STARTING");
                        assertServesForOldNodes(first);
                    }
                }
                Await.until(
                        "a TTL is accepted once every member supports expiry",
                        TIMEOUT,
                        () -> ask(first, EXPIRING).isOk());
                Await.until(
                        "databases 1–15 are available",
                        TIMEOUT,
                        () -> ask(first, "PUT --db=15 k of-15").isOk());
                Await.until(
                        "clients in cluster mode find every node",
                        TIMEOUT,
                        () -> clusterNodes(first) == 3);
                writers.awaitMore(300);
                writers.close();
                assertThat(writers.check()).isEqualTo(400);
            }
            assertThat(cluster.status().toString()).doesNotContain("every member runs");
            assertOldNodesAreRefused(cluster);
        }
    }

    /** Redis Cluster clients cannot talk to the old nodes, so this node serves all keys. */
    private static void assertServesForOldNodes(RealServer node) throws IOException {
        assertThat(clusterNodes(node)).isEqualTo(1);
        try (RespWire wire = new RespWire(node.port() + 10_000)) {
            for (int i = 0; i < 20; i++) {
                assertThat(wire.call("SET", "cluster:" + i, "1")).isEqualTo("+OK\r\n");
            }
        }
    }

    private static long clusterNodes(RealServer node) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            return wire.call("CLUSTER", "NODES")
                    .lines()
                    .filter(line -> line.contains(" connected "))
                    .count();
        }
    }

    private static void assertOldNodesAreRefused(RealCluster cluster) {
        RealServer old = cluster.join();
        Await.until(
                "the node is refused without the secret",
                TIMEOUT,
                () -> old.logText().contains("--secret-file"));
        old.kill9();
        old.start("--secret-file=" + Wire.sharedSecret());
        Await.until(
                "the status reports the refused node of the old version",
                TIMEOUT,
                () -> cluster.status().toString().contains("it runs an older version"));
        old.kill9();
    }

    private static Reply ask(RealServer node, String line) throws IOException {
        try (Wire wire = node.wire()) {
            return wire.call(line);
        }
    }

    private static String version(RealServer server) throws IOException {
        try (Wire wire = server.wire()) {
            return wire.call("INFO process").items().stream()
                    .filter(item -> item.word(0).equals("version"))
                    .map(item -> item.word(1))
                    .findFirst()
                    .orElse("");
        }
    }
}
