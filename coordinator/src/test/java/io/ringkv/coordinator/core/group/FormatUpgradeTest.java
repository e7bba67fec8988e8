package io.ringkv.coordinator.core.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.ScriptedCoordinator;
import io.ringkv.coordinator.core.legacy.FullStopUpgrade;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.model.settings.Setting;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

/** A new format is enabled only once every member supports it. */
class FormatUpgradeTest {
    private final ScriptedCoordinator coordinator =
            ScriptedCoordinator.leading(Cluster.formed(3, 3, Formats.PREVIOUS));

    @BeforeEach
    void nodesOfThePreviousReleaseRegister() {
        for (int i = 1; i <= 3; i++) {
            coordinator.register(i, "n" + i, i, Formats.PREVIOUS);
        }
        coordinator.seconds(6);
    }

    private void upgradeNode(int node) {
        Request beat = ScriptedCoordinator.heartbeat("n" + node, node).toBuilder()
                .option(Option.FORMAT, Formats.CURRENT)
                .option(Option.CLUSTER_PORT, 15_000 + node)
                .build();
        coordinator.setHeartbeat(node, beat);
        coordinator.seconds(0.1);
    }

    private String status() {
        return coordinator.send(9, Request.of(Verb.STATUS)).toString();
    }

    @Test
    void the_format_is_raised_once_the_last_node_supports_it() {
        assertThat(status()).contains("not known to be upgraded: n1, n2, n3");
        upgradeNode(1);
        upgradeNode(3);
        assertThat(coordinator.view().format()).isEqualTo(Formats.PREVIOUS);
        assertThat(status()).contains("not known to be upgraded: n2");
        upgradeNode(2);
        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
        assertThat(status()).doesNotContain("not known to be upgraded");
    }

    @ParameterizedTest
    @CsvSource({"STRICT, strict, STRICT", "RELAXED, strict, RELAXED", "STRICT, relaxed, RELAXED"})
    void the_upgrade_stores_strict_unless_any_coordinator_is_relaxed(
            CrossSlot own, String ofOther, CrossSlot stored) {
        Cluster cluster = Cluster.formed(1, 1, Formats.PREVIOUS);
        cluster.apply(List.of(new MetadataRecord.CoordinatorsChanged(
                List.of(new Coordinator("c1", "h1", 5000), new Coordinator("c2", "h2", 5000)))));
        cluster.nodeStates.of("n1").format = Formats.CURRENT;
        ScriptedNetwork network = new ScriptedNetwork();
        FormatUpgrade upgrade = new FormatUpgrade(
                network,
                cluster.metadata,
                cluster.nodeStates,
                new FullStopUpgrade(cluster.metadata),
                () -> "c1",
                own);
        assertThat(cluster.metadata.catalog().settings().crossSlot()).isEqualTo(CrossSlot.RELAXED);

        upgrade.tickAsLeader(0);
        upgrade.reply(
                network.openedTo("h2:5000"),
                Reply.ok().with("format", Formats.CURRENT).with("default-cross-slot", ofOther));
        cluster.apply(upgrade.upgradeRecords(0));

        assertThat(cluster.metadata.catalog().settings().values())
                .containsEntry(Setting.CROSS_SLOT, stored.toString());
    }

    @Test
    void a_down_node_blocks_the_upgrade() {
        coordinator.disconnect(2);
        coordinator.seconds(4);
        assertThat(coordinator.member("n2").state()).isEqualTo(MemberState.DOWN);
        upgradeNode(1);
        upgradeNode(3);
        assertThat(coordinator.view().format()).isEqualTo(Formats.PREVIOUS);
    }

    @Test
    void an_older_coordinator_blocks_the_upgrade() {
        coordinator.log.group =
                new LogGroup("c1", "c1", ScriptedCoordinator.THREE.subList(0, 2), List.of());
        coordinator.setHelloReply("h2:5000", Optional.of(Reply.ok().with("role", "coordinator")));
        coordinator.seconds(3);
        upgradeNode(1);
        upgradeNode(2);
        upgradeNode(3);
        assertThat(coordinator.view().format()).isEqualTo(Formats.PREVIOUS);
        assertThat(status()).contains("not known to be upgraded: c2");
        coordinator.setHelloReply(
                "h2:5000", Optional.of(Reply.ok().with("format", Formats.CURRENT)));
        coordinator.seconds(3);
        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
    }

    @Test
    void coordinators_of_this_version_are_queried_without_a_pause() {
        Optional<Reply> newest = Optional.of(Reply.ok().with("format", Formats.CURRENT));
        coordinator.log.group = new LogGroup("c1", "c1", ScriptedCoordinator.THREE, List.of());
        coordinator.setHelloReply("h2:5000", newest);
        coordinator.setHelloReply("h3:5000", newest);
        upgradeNode(1);
        upgradeNode(2);
        upgradeNode(3);
        coordinator.seconds(0.1);

        assertThat(coordinator.view().format()).isEqualTo(Formats.CURRENT);
    }

    @Test
    void an_older_node_is_refused_after_the_upgrade() {
        upgradeNode(1);
        upgradeNode(2);
        upgradeNode(3);

        assertThat(coordinator.hello(4, "n4", Formats.PREVIOUS).text())
                .contains("data format 6", "Start it with the release");
        assertThat(coordinator.register(5, "n4", 4, Formats.PREVIOUS).isOk()).isFalse();
        assertThat(coordinator.view().member("n4")).isNull();
    }

    @Test
    void a_node_of_an_earlier_release_is_not_admitted_before_the_upgrade() {
        assertThat(coordinator.register(4, "n4", 4, Formats.PREVIOUS - 1).isOk())
                .isTrue();
        coordinator.seconds(3);

        assertThat(coordinator.member("n4").state()).isEqualTo(MemberState.JOINING);
        assertThat(status()).contains("it runs an older version", "0.5.0 first");
    }

    @Test
    void the_format_is_kept_in_a_snapshot_and_in_a_view() {
        upgradeNode(1);
        upgradeNode(2);
        upgradeNode(3);
        byte[] snapshot = coordinator.core.snapshot();
        ScriptedCoordinator other = ScriptedCoordinator.ofThree();
        other.core.restored(other.now(), snapshot);
        assertThat(other.view().format()).isEqualTo(Formats.CURRENT);
    }

    @Test
    void ports_for_cluster_clients_are_kept() {
        upgradeNode(1);
        upgradeNode(2);

        upgradeNode(3);
        coordinator.seconds(1);
        assertThat(coordinator.view().members())
                .extracting(Member::clusterPort)
                .containsExactly(15_001, 15_002, 15_003);
        long epoch = coordinator.view().epoch();
        coordinator.seconds(2);
        assertThat(coordinator.view().epoch())
                .as("further heartbeats cause no new epoch")
                .isEqualTo(epoch);
        assertThat(coordinator.register(4, "n1", 8).isOk()).isFalse();
        coordinator.disconnect(1);
        coordinator.seconds(4);
        assertThat(coordinator.register(4, "n1", 8).isOk()).isTrue();
        assertThat(coordinator.member("n1").clusterPort()).isEqualTo(15_001);
    }
}
