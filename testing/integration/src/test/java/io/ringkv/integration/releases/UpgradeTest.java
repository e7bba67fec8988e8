package io.ringkv.integration.releases;

import static io.ringkv.integration.releases.ReleaseMachines.TIMEOUT;
import static io.ringkv.integration.releases.ReleaseMachines.awaitLog;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Bank;
import io.ringkv.integration.harness.HotCounterLoad;
import io.ringkv.integration.harness.LargeCommandWriter;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespTable;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A rolling upgrade from the previous release to this build, while clients write. */
@Tag("process")
class UpgradeTest {
    private static final String AS_SERVER = "HELLO --role=coordinator 1";

    private final ReleaseMachines machines = new ReleaseMachines(Release.V0_5_0);

    @Test
    void
            servers_of_0_5_0_without_a_secret_go_back_until_the_last_is_upgraded_and_are_then_strict_and_closed()
                    throws Exception {
        try (RealCluster cluster = RealCluster.start(3, 3, RealCluster.Options.NONE, machines);
                Bank bank = new Bank(cluster.nodes());
                HotCounterLoad counter = new HotCounterLoad(cluster.nodes())) {
            RealServer first = cluster.nodes().get(0);
            assertThat(ask(first, "SET_USER earlier on +@read").isOk()).isTrue();
            List<RealServer> trial = List.of(cluster.coordinator(), first);
            machines.roll(cluster, trial, null);
            machines.roll(cluster, List.of(first, cluster.coordinator()), Release.V0_5_0);
            bank.awaitMore();
            machines.roll(cluster, cluster.all().subList(0, 5), null);
            assertThat(cluster.status().field("cross-slot")).isEqualTo("relaxed");
            assertReplies(first, "ACL DRYRUN earlier SELECT 1 => +OK");

            try (Wire withoutSecret = first.wire()) {
                assertThat(withoutSecret.call(AS_SERVER).isOk()).isTrue();
                machines.roll(cluster, cluster.nodes().subList(2, 3), null);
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
            counter.awaitMore();
            counter.audit(first);
            bank.stop();
            bank.audit(cluster.dir(), first, List.of());
            assertCannotGoBack(first);
        }
    }

    @Test
    void a_server_of_0_5_0_that_was_open_to_other_machines_is_not_upgraded_without_a_decision()
            throws Exception {
        try (RealCluster cluster = RealCluster.start(1, RealCluster.Options.NONE, machines)) {
            awaitLog(cluster.coordinator(), "data format " + Formats.PREVIOUS + " enabled");
            assertThat(ask(cluster.nodes().get(0), "PUT k v").isOk()).isTrue();
            RealServer.abort(cluster.all());
            for (RealServer server : cluster.all()) {
                machines.install(server.name(), null);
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

    @Test
    @Tag("full")
    void servers_with_shards_are_upgraded_one_by_one_under_transactions() throws Exception {
        RealCluster.Options twoShards =
                new RealCluster.Options(Map.of(), List.of(), List.of("--shards=2"));
        try (RealCluster cluster = RealCluster.start(3, twoShards, machines)) {
            RealServer first = cluster.nodes().get(0);
            awaitLog(cluster.coordinator(), "data format " + Formats.PREVIOUS + " enabled");
            machines.roll(cluster, List.of(cluster.coordinator(), first), null);
            // Old and new nodes forward commands to each other. The table deletes all keys.
            RespTable.check(first.port(), "commands|collections", 2);

            Bank bank = new Bank(cluster.nodes());
            LargeCommandWriter collection = new LargeCommandWriter(cluster.nodes());
            try (collection) {
                collection.awaitMore();
            }
            String backup;
            try (bank) {
                bank.awaitMore();
                backup = Bank.backUp(cluster.dir(), first);
                machines.roll(cluster, cluster.nodes().subList(1, 3), null);
                bank.awaitMore();
            }

            assertThat(ask(first, "ZCARD " + LargeCommandWriter.KEY).toString()).contains("3000");
            awaitLog(cluster.coordinator(), "data format " + Formats.CURRENT + " enabled");
            bank.audit(cluster.dir(), first, List.of(backup));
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

    private void assertCannotGoBack(RealServer node) throws IOException {
        machines.restart(node, Release.V0_5_0);
        awaitLog(node, "has format " + Formats.CURRENT);
    }

    private static Reply ask(RealServer node, String line) throws IOException {
        try (Wire wire = node.wire()) {
            return wire.call(line);
        }
    }
}
