package io.ringkv.coordinator.core.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Three nodes that are UP, on connections 1, 2 and 3; the test decides when their heartbeats arrive. */
class FailureDetectorTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long TIMEOUT = 3 * SECOND;
    private static final long GRACE = TIMEOUT + 2 * SECOND;

    private final ScriptedNetwork network = new ScriptedNetwork();
    private final Probing probing = new Probing(network, "", View::none);
    private final Cluster cluster = Cluster.formed(3, 3);
    private final List<String> down = new ArrayList<>();
    private final FailureDetector detector = new FailureDetector(
            new CoordinatorConfig(
                    Cluster.ID,
                    "",
                    3,
                    20,
                    SECOND,
                    TIMEOUT,
                    SECOND,
                    SECOND,
                    false,
                    "",
                    0,
                    SlotSet.ALL,
                    Colocation.OFF,
                    CrossSlot.STRICT),
            cluster.nodeStates,
            probing,
            cluster::view,
            (id, why) -> down.add(id));

    FailureDetectorTest() {
        detector.becameLeader(0);
        for (int i = 1; i <= 3; i++) {
            cluster.nodeStates.of("n" + i).connection = i;
        }
    }

    private void heartbeatAt(long now, String... ids) {
        for (String id : ids) {
            cluster.nodeStates.of(id).lastHeartbeatAt = now;
        }
    }

    // ---- silence

    @Test
    void no_node_is_marked_down_for_the_node_timeout_plus_two_seconds_after_a_start() {
        detector.tick(GRACE - 1);
        assertThat(down).isEmpty();
    }

    @Test
    void a_node_without_any_heartbeat_is_down_after_the_grace_period() {
        heartbeatAt(GRACE, "n1", "n2");
        detector.tick(GRACE + 1);
        assertThat(down).containsExactly("n3");
    }

    @Test
    void a_new_leader_restarts_the_grace_period() {
        detector.becameLeader(10 * SECOND);
        detector.tick(10 * SECOND + GRACE - 1);
        assertThat(down).isEmpty();
    }

    @Test
    void a_node_is_down_after_the_node_timeout_and_not_before() {
        heartbeatAt(10 * SECOND, "n1");
        heartbeatAt(12 * SECOND, "n2", "n3");
        detector.tick(10 * SECOND + TIMEOUT);
        assertThat(down).isEmpty();
        detector.tick(10 * SECOND + TIMEOUT + 1);
        assertThat(down).containsExactly("n1");
    }

    @Test
    void a_lost_down_decision_is_repeated_at_the_next_tick() {
        heartbeatAt(GRACE, "n1", "n2");
        detector.tick(GRACE + 1);
        detector.tick(GRACE + 2);
        assertThat(down).containsExactly("n3", "n3");
    }

    @Test
    void a_down_node_is_not_marked_down_again() {
        cluster.apply(cluster.membership.down("n3"));
        heartbeatAt(GRACE, "n1", "n2");
        detector.tick(GRACE + 1);
        assertThat(down).isEmpty();
    }

    /** It may be the primary of its slots, and no other node gets them while it is JOINING. */
    @Test
    void a_joining_node_that_falls_silent_is_marked_down_too() {
        cluster.register(Cluster.registrationAt("elsewhere", "n3", 13, "d3").build(), false);
        assertThat(cluster.state("n3")).isEqualTo(MemberState.JOINING);
        assertThat(cluster.primariesOf("n3").isEmpty()).isFalse();
        heartbeatAt(GRACE, "n1", "n2");
        detector.tick(GRACE + 1);
        assertThat(down).containsExactly("n3");
    }

    private void ticksUntil(long from, long until) {
        for (long now = from; now <= until; now += SECOND / 10) {
            detector.tick(now);
        }
    }

    @Test
    void a_coordinator_without_any_heartbeats_is_isolated_and_marks_no_node_down() {
        heartbeatAt(10 * SECOND, "n1", "n2", "n3");
        heartbeatAt(9 * SECOND, "n1");
        ticksUntil(10 * SECOND, 60 * SECOND);
        assertThat(down).isEmpty();
        assertThat(cluster.nodeStates.isolated()).isTrue();
        assertThat(detector.isInGracePeriod(60 * SECOND)).isFalse();

        heartbeatAt(60 * SECOND, "n1");
        ticksUntil(60 * SECOND, 61 * SECOND);
        assertThat(down).as("the other nodes get time to reconnect").isEmpty();
        assertThat(cluster.nodeStates.isolated()).isFalse();
        for (long now = 62 * SECOND; now <= 70 * SECOND; now += SECOND) {
            heartbeatAt(now, "n1", "n2");
            detector.tick(now);
        }
        assertThat(down).contains("n3").doesNotContain("n1", "n2");
    }

    @Test
    void nodes_are_marked_down_even_if_all_connections_broke() {
        heartbeatAt(10 * SECOND, "n1", "n2", "n3");
        for (String id : List.of("n1", "n2", "n3")) {
            cluster.nodeStates.of(id).connection = -1;
        }
        ticksUntil(10 * SECOND, 14 * SECOND);
        assertThat(down).contains("n1", "n2", "n3");
    }

    // ---- reports of other nodes

    private void suspect(String id, String... by) {
        for (String node : by) {
            cluster.nodeStates.of(node).suspects = List.of(id);
        }
    }

    @Test
    void a_silent_node_that_a_majority_suspects_is_down_before_the_node_timeout() {
        heartbeatAt(10 * SECOND, "n1", "n2", "n3");
        suspect("n1", "n2", "n3");
        heartbeatAt(11 * SECOND, "n2", "n3");
        detector.tick(10 * SECOND + TIMEOUT / 2);
        assertThat(down).isEmpty();
        detector.tick(10 * SECOND + TIMEOUT / 2 + 1);
        assertThat(down).containsExactly("n1");
    }

    @Test
    void the_suspicion_of_one_node_marks_no_node_down() {
        heartbeatAt(10 * SECOND, "n1", "n2", "n3");
        suspect("n1", "n2");
        heartbeatAt(12 * SECOND, "n2", "n3");
        detector.tick(10 * SECOND + TIMEOUT);
        assertThat(down).isEmpty();
    }

    @Test
    void a_node_with_heartbeats_stays_up_despite_suspicions() {
        heartbeatAt(10 * SECOND, "n1", "n2", "n3");
        suspect("n1", "n2", "n3");
        detector.tick(11 * SECOND);
        assertThat(down).isEmpty();
    }

    @Test
    void the_suspicion_of_a_silent_node_does_not_count() {
        heartbeatAt(10 * SECOND, "n1", "n2");
        suspect("n1", "n2", "n3");
        heartbeatAt(11 * SECOND, "n3");
        detector.tick(10 * SECOND + TIMEOUT / 2 + 1);
        assertThat(down).isEmpty();
    }

    // ---- a broken connection

    private void disconnect(String id) {
        cluster.nodeStates.of(id).connection = -1;
        detector.suspect(SECOND, id);
    }

    private static String host(String id) {
        return "host-" + id + ":5000";
    }

    /** Sends this reply to every pending probe at this address. */
    private void replyFrom(String address, Reply reply) {
        for (long connection : List.copyOf(network.connects().keySet())) {
            if (address.equals(network.connects().get(connection)) && probing.owns(connection)) {
                probing.connected(connection);
                List<Request> sent = network.requestsOn(connection);
                probing.reply(
                        connection, reply.withTag(sent.get(sent.size() - 1).tag()));
            }
        }
    }

    private void probeReply(String prober, String reachable) {
        replyFrom(host(prober), Reply.ok().with("reachable", reachable));
    }

    private void failProbesTo(String id) {
        for (long connection : List.copyOf(network.connects().keySet())) {
            if (host(id).equals(network.connects().get(connection))) {
                probing.disconnected(connection);
            }
        }
    }

    private void nobodyReachesN1() {
        failProbesTo("n1");
        probeReply("n2", "0");
        probeReply("n3", "0");
    }

    @Test
    void a_broken_connection_probes_the_node_directly_and_through_every_connected_node() {
        cluster.nodeStates.of("n2").connection = -1;
        disconnect("n1");
        assertThat(network.connects().values()).containsExactly(host("n1"), host("n3"));
        assertThat(down).isEmpty();
    }

    @Test
    void a_node_that_no_one_reaches_is_down_at_once() {
        disconnect("n1");
        nobodyReachesN1();
        assertThat(down).containsExactly("n1");
    }

    @Test
    void a_new_leader_checks_the_node_of_its_predecessor_within_the_grace_period() {
        detector.follows("n1");
        cluster.nodeStates.of("n1").connection = -1;

        detector.tick(1);
        nobodyReachesN1();

        assertThat(down).containsExactly("n1");
    }

    @Test
    void one_failed_indirect_probe_marks_no_node_down() {
        disconnect("n1");
        failProbesTo("n1");
        probeReply("n2", "0");
        assertThat(down).as("the second probe is still pending").isEmpty();
        probeReply("n3", "1");
        assertThat(down).isEmpty();
    }

    @Test
    void a_node_that_replies_to_the_coordinator_stays_up_despite_failed_indirect_probes() {
        disconnect("n1");
        probeReply("n2", "0");
        probeReply("n3", "0");
        replyFrom(host("n1"), Reply.pong());
        assertThat(down).isEmpty();
    }

    @Test
    void if_one_of_two_probers_is_unreachable_the_other_decides() {
        disconnect("n1");
        failProbesTo("n1");
        failProbesTo("n2");
        assertThat(down).isEmpty();
        probeReply("n3", "0");
        assertThat(down).containsExactly("n1");
    }

    @Test
    void unreachable_probers_give_no_result() {
        disconnect("n1");
        failProbesTo("n1");
        failProbesTo("n2");
        failProbesTo("n3");
        assertThat(down).isEmpty();
    }

    @Test
    void probe_results_for_an_earlier_disconnect_do_not_count() {
        disconnect("n1");
        failProbesTo("n1");
        probeReply("n2", "0");
        List<Long> earlier = List.copyOf(network.connects().keySet());
        disconnect("n1");
        long third = earlier.get(2);
        probing.connected(third);
        List<Request> sent = network.requestsOn(third);
        probing.reply(
                third,
                Reply.ok()
                        .with("reachable", "0")
                        .withTag(sent.get(sent.size() - 1).tag()));
        assertThat(down).isEmpty();
    }

    @Test
    void without_probers_the_timeout_decides() {
        cluster.nodeStates.of("n2").connection = -1;
        cluster.nodeStates.of("n3").connection = -1;
        disconnect("n1");
        assertThat(network.connects()).isEmpty();
        assertThat(down).isEmpty();
    }

    @Test
    void a_probe_result_after_the_node_reconnected_is_ignored() {
        disconnect("n1");
        cluster.nodeStates.of("n1").connection = 9;
        nobodyReachesN1();
        assertThat(down).isEmpty();
    }

    @Test
    void a_probe_result_does_not_apply_to_the_next_incarnation() {
        disconnect("n1");
        cluster.register(Cluster.registration("n1", 11, "d1").build(), false);
        nobodyReachesN1();
        assertThat(down).isEmpty();
    }

    @Test
    void a_disconnect_of_a_node_that_is_not_up_starts_no_probe() {
        cluster.apply(cluster.membership.down("n1"));
        disconnect("n1");
        assertThat(network.connects()).isEmpty();
    }
}
