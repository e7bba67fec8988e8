package io.ringkv.coordinator.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.ScriptedCoordinator;
import io.ringkv.coordinator.core.ScriptedLog;
import io.ringkv.coordinator.core.legacy.FullStopUpgrade;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.Probing;
import io.ringkv.coordinator.core.liveness.UnconnectedPeers;
import io.ringkv.coordinator.core.metadata.EpochJump;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.move.Colocator;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

/** Node n9 has registered on connection 9 as incarnation 9, and is not UP yet. */
class HeartbeatsTest {
    private final Cluster cluster = Cluster.formed(3, 3);
    private final ScriptedNetwork network = new ScriptedNetwork();
    private final ScriptedLog log = new ScriptedLog();
    private final Proposals proposals = new Proposals(
            cluster.metadata,
            log,
            new EpochJump(0),
            new FullStopUpgrade(cluster.metadata)::refusal);
    private final Probing probing = new Probing(network, "", View::none);
    private final Heartbeats heartbeats = new Heartbeats(
            cluster.metadata,
            cluster.nodeStates,
            cluster.membership,
            proposals,
            probing,
            new Colocator(cluster.metadata, cluster.nodeStates, cluster.moves, event -> {}),
            () -> 1_700_000_000_000L,
            3_000_000_000L);

    @BeforeEach
    void a_node_that_registered() {
        proposals.leading(true);
        register(9);
    }

    private void register(long incarnation) {
        cluster.register(Cluster.registration("n9", incarnation, "d9").build(), false);
        NodeStates.Node node = cluster.nodeStates.of("n9");
        node.connection = 9;
        node.incarnation = incarnation;
        node.pingInFlight = false;
        node.reachableAtAddress = false;
    }

    private static Request.Builder heartbeat(long incarnation) {
        return ScriptedCoordinator.heartbeat("n9", incarnation).toBuilder();
    }

    private Reply sendHeartbeat(long now, Request.Builder heartbeat) {
        heartbeats.heartbeat(
                now, 9, Heartbeat.of(heartbeat.build()), sent -> network.sendReply(9, 0, sent));
        return network.lastReplyOn(9);
    }

    private void completePing(long connection, boolean succeeds) {
        probing.connected(connection);
        if (succeeds) {
            Request ping = network.requestsOn(connection).get(1);
            probing.reply(connection, Reply.pong().withTag(ping.tag()));
        } else {
            probing.disconnected(connection);
        }
    }

    @Test
    void a_heartbeat_is_answered_with_the_newest_epoch_and_remembered() {
        Reply reply = sendHeartbeat(
                77,
                heartbeat(9)
                        .option(Option.EPOCH, 3)
                        .option(Option.WRITES, 0)
                        .option(Option.SICK, "disk-full")
                        .value("4-7".getBytes(StandardCharsets.US_ASCII)));
        assertThat(reply.longField("epoch", 0)).isEqualTo(cluster.view().epoch());
        assertThat(reply.longField("clock", 0)).isEqualTo(1_700_000_000_000L);
        NodeStates.Node node = cluster.nodeStates.of("n9");
        assertThat(node.lastHeartbeatAt).isEqualTo(77);
        assertThat(node.epoch).isEqualTo(3);
        assertThat(node.unhealthyReason).isEqualTo("disk-full");
        assertThat(node.laggingSlots).isEqualTo(SlotSet.parse("4-7"));
    }

    @Test
    void only_a_connection_that_is_missing_in_two_heartbeats_counts() {
        UnconnectedPeers unconnectedPeers = cluster.nodeStates.of("n9").unconnectedPeers;
        sendHeartbeat(77, heartbeat(9).option(Option.UNCONNECTED, "n1,n2"));
        assertThat(unconnectedPeers.isKnown()).isFalse();
        sendHeartbeat(78, heartbeat(9).option(Option.UNCONNECTED, "n2,n3"));
        assertThat(unconnectedPeers.isKnown()).isTrue();
        assertThat(unconnectedPeers).hasToString("n2");
        sendHeartbeat(79, heartbeat(9));
        assertThat(unconnectedPeers.hasAny()).isFalse();
        assertThat(unconnectedPeers.isKnown()).isTrue();
    }

    @Test
    void a_pulse_reports_how_long_the_event_loop_is_stalled_and_changes_nothing_else() {
        sendHeartbeat(77, heartbeat(9).option(Option.SICK, "disk-full"));
        heartbeats.heartbeat(
                99,
                10,
                Heartbeat.of(heartbeat(9).option(Option.TURN_AGE, "3500ms").build()),
                sent -> network.sendReply(10, 0, sent));
        Reply reply = network.lastReplyOn(10);
        assertThat(reply.isOk()).isTrue();
        NodeStates.Node node = cluster.nodeStates.of("n9");
        assertThat(node.lastHeartbeatAt).isEqualTo(99);
        assertThat(node.stalled).isTrue();
        assertThat(node.unhealthyReason).isEqualTo("disk-full");
    }

    @Test
    void a_pulse_does_not_keep_a_node_alive_whose_registered_connection_broke() {
        cluster.nodeStates.of("n9").connection = -1;
        Reply reply = sendHeartbeat(99, heartbeat(9).option(Option.TURN_AGE, "5ms"));
        assertThat(reply.isError()).isTrue();
        assertThat(cluster.nodeStates.of("n9").lastHeartbeatAt).isZero();
    }

    @Test
    void a_heartbeat_of_another_incarnation_is_not_remembered() {
        assertThat(sendHeartbeat(77, heartbeat(8)).isError()).isTrue();
        assertThat(cluster.nodeStates.of("n9").lastHeartbeatAt).isZero();
    }

    @Test
    void a_node_is_up_once_it_responds_at_its_advertised_address() {
        sendHeartbeat(1, heartbeat(9));
        assertThat(network.connects().values()).containsExactly("host-n9:5000");
        sendHeartbeat(2, heartbeat(9));
        assertThat(network.connects()).hasSize(1);
        assertThat(log.appended).isEmpty();
        completePing(network.opened(), true);
        assertThat(log.newest().records())
                .contains(new MetadataRecord.MemberStateChanged("n9", MemberState.UP));
    }

    @Test
    void an_unreachable_node_is_pinged_again_and_the_reason_is_recorded() {
        sendHeartbeat(1, heartbeat(9));
        completePing(network.opened(), false);
        assertThat(cluster.nodeStates.of("n9").notAdmittedReason).contains("--advertise");
        sendHeartbeat(2, heartbeat(9));
        assertThat(network.connects()).hasSize(2);
        completePing(network.opened(), true);
        assertThat(cluster.nodeStates.of("n9").notAdmittedReason).isNull();
        assertThat(log.appended).hasSize(1);
    }

    @Test
    void a_ping_reply_for_an_earlier_incarnation_marks_no_node_up() {
        sendHeartbeat(1, heartbeat(9));
        long earlier = network.opened();
        register(10);
        completePing(earlier, true);
        assertThat(log.appended).isEmpty();
        sendHeartbeat(2, heartbeat(10));
        completePing(network.opened(), true);
        assertThat(log.appended).hasSize(1);
    }
}
