package io.ringkv.coordinator.core;

import static io.ringkv.coordinator.core.ScriptedCoordinator.THREE;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Coordinator c1 of three was the leader for three nodes and is now a follower. The leader is c2 by default. */
class FollowerTest {
    private static final long CLIENT = 50;
    private static final Request DRAIN =
            Request.builder(Verb.DRAIN).argument("n1").build();
    private static final Request STATUS = Request.of(Verb.STATUS);

    private final ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();

    @BeforeEach
    void follow() {
        setLeader("c2");
        coordinator.leading(false);
    }

    private void setLeader(String leader) {
        coordinator.log.group = new LogGroup("c1", leader, THREE, List.of());
    }

    private long leaderConnection() {
        return coordinator.network.openedTo("h2:5000");
    }

    private void send(Request request) {
        coordinator.core.request(coordinator.now(), CLIENT, 0, request);
        coordinator.seconds(0.05);
    }

    private List<Reply> replies() {
        return coordinator.network.repliesOn(CLIENT);
    }

    private Request lastForwarded() {
        List<Request> sent = coordinator.network.requestsOn(leaderConnection());
        return sent.get(sent.size() - 1);
    }

    private void leaderReplies(Reply reply) {
        coordinator.core.reply(
                coordinator.now(),
                leaderConnection(),
                reply.withTag(lastForwarded().tag()));
    }

    @Test
    void a_node_is_redirected_to_the_leader() {
        Reply reply = coordinator.send(1, ScriptedCoordinator.heartbeat("n1", 1));
        assertThat(reply.isError(ErrorCode.NOT_LEADER)).isTrue();
        assertThat(reply.errorClass()).isEqualTo(ErrorClass.REDIRECT);
        assertThat(reply.field("node")).isEqualTo("c2");
        assertThat(reply.field("addr")).isEqualTo("h2:5000");
    }

    @Test
    void a_redirect_has_no_address_while_no_leader_is_known() {
        setLeader("");
        Reply reply = coordinator.register(4, "n4", 4);
        assertThat(reply.isError(ErrorCode.NOT_LEADER)).isTrue();
        assertThat(reply.field("addr")).isNull();
    }

    @Test
    void queries_of_replicated_metadata_are_served_locally() {
        assertThat(coordinator.send(CLIENT, Request.of(Verb.LIST_NODES)).items())
                .hasSize(3);
        assertThat(coordinator.network.connects()).doesNotContainValue("h2:5000");
    }

    @Test
    void failure_forecasts_come_from_the_leader_and_are_omitted_without_one() {
        Request explain = Request.builder(Verb.EXPLAIN).argument("k").build();
        send(explain);
        assertThat(lastForwarded().verb()).isEqualTo(Verb.EXPLAIN);
        setLeader("");
        Reply placed = coordinator.send(CLIENT, explain);
        assertThat(placed.isOk()).isTrue();
        assertThat(placed.items()).noneMatch(item -> item.word(0).equals("IF_DIES"));
    }

    @Test
    void a_change_is_forwarded_after_the_handshake_and_gets_the_leaders_reply() {
        send(DRAIN);
        List<Request> sent = coordinator.network.requestsOn(leaderConnection());
        assertThat(sent).extracting(Request::verb).containsExactly(Verb.HELLO, Verb.DRAIN);
        assertThat(sent.get(0).option(Option.ROLE)).isEqualTo("coordinator");
        assertThat(sent.get(0).option(Option.CLUSTER)).isEqualTo(Cluster.ID);
        leaderReplies(Reply.ok().with("epoch", "17"));
        assertThat(replies()).containsExactly(Reply.ok().with("epoch", "17"));
    }

    @Test
    void forwarded_requests_share_one_connection() {
        send(DRAIN);
        send(STATUS);
        assertThat(coordinator.network.connects().values().stream().filter("h2:5000"::equals))
                .hasSize(1);
        leaderReplies(Reply.ok().with("health", "HEALTHY"));
        assertThat(replies()).hasSize(1);
    }

    @Test
    void a_broken_connection_makes_a_change_unknown_and_a_query_retryable() {
        send(DRAIN);
        send(STATUS);
        coordinator.core.disconnected(coordinator.now(), leaderConnection());
        assertThat(replies().get(0).isError(ErrorCode.CONNECTION_LOST)).isTrue();
        assertThat(replies().get(0).errorClass()).isEqualTo(ErrorClass.UNKNOWN);
        assertThat(replies().get(1).isError(ErrorCode.UNAVAILABLE)).isTrue();
    }

    @Test
    void a_change_that_was_not_sent_changed_nothing() {
        coordinator.core.request(coordinator.now(), CLIENT, 0, DRAIN);
        coordinator.core.disconnected(coordinator.now(), leaderConnection());
        assertThat(replies().get(0).errorClass()).isEqualTo(ErrorClass.RETRY);
    }

    @Test
    void a_forwarded_request_times_out_and_its_late_reply_is_ignored() {
        send(DRAIN);
        coordinator.seconds(3.1);
        assertThat(replies()).hasSize(1);
        assertThat(replies().get(0).errorClass()).isEqualTo(ErrorClass.UNKNOWN);
        leaderReplies(Reply.ok());
        assertThat(replies()).hasSize(1);
    }

    @Test
    void after_a_leader_change_pending_requests_are_unknown_and_new_ones_go_to_the_new_leader() {
        send(DRAIN);
        long old = leaderConnection();
        setLeader("c3");
        coordinator.seconds(0.1);
        assertThat(coordinator.network.closed()).contains(old);
        assertThat(replies().get(0).errorClass()).isEqualTo(ErrorClass.UNKNOWN);
        send(DRAIN);
        assertThat(coordinator.network.connects()).containsValue("h3:5000");
    }

    @Test
    void a_request_forwarded_to_a_former_leader_changes_nothing() {
        List<LogEntry> before = List.copyOf(coordinator.log.appended);
        send(DRAIN);
        leaderReplies(Reply.error(ErrorCode.NOT_LEADER, "c3 leads").with("addr", "h3:5000"));
        assertThat(replies().get(0).isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(replies().get(0).text()).contains("nothing was changed");
        assertThat(coordinator.log.appended).isEqualTo(before);
    }

    @Test
    void a_forwarded_request_is_not_forwarded_again() {
        coordinator.core.accepted(coordinator.now(), 60);
        coordinator.send(
                60,
                Request.builder(Verb.HELLO)
                        .option(Option.ROLE, "coordinator")
                        .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                        .argument("1")
                        .build());
        assertThat(coordinator.send(60, DRAIN).isError(ErrorCode.NOT_LEADER)).isTrue();
    }

    @Test
    void without_a_leader_a_change_is_refused_and_the_status_says_what_waits() {
        setLeader("");
        assertThat(coordinator.send(CLIENT, DRAIN).isError(ErrorCode.UNAVAILABLE))
                .isTrue();
        assertThat(coordinator.send(CLIENT, STATUS).isError(ErrorCode.UNAVAILABLE))
                .as("an election may still be in progress")
                .isTrue();
        coordinator.seconds(2.1);
        Reply status = coordinator.send(CLIENT, STATUS);
        assertThat(status.field("health")).isEqualTo("DEGRADED");
        assertThat(status.field("led")).isEqualTo("no");
        assertThat(status.items().toString())
                .contains("no majority of the 3 coordinators", "failover and moves wait", "c2 (h2");
    }

    @Test
    void before_the_first_election_the_status_says_that_the_cluster_is_forming() {
        ScriptedCoordinator fresh = ScriptedCoordinator.beforeFirstTick();
        fresh.log.group = new LogGroup("c1", "", THREE, List.of());
        fresh.leading(false);
        fresh.seconds(2.1);

        assertThat(fresh.send(CLIENT, STATUS).items())
                .singleElement()
                .asString()
                .contains("still forming", "c2 (h2");

        fresh.core.setSavedCluster("k1");
        assertThat(fresh.send(CLIENT, STATUS).items().toString()).contains("no majority");
    }

    @Test
    void without_a_leader_the_roles_of_the_others_are_unknown() {
        setLeader("");
        coordinator.seconds(2.1);
        Reply list = coordinator.send(CLIENT, Request.of(Verb.LIST_COORDINATORS));
        assertThat(list.items().toString())
                .contains(
                        "c1 h1:5000 role=follower",
                        "c2 h2:5000 role=unknown",
                        "c3 h3:5000 role=unknown");
        assertThat(list.field("leader")).isEqualTo("-");
    }

    @Test
    void a_reelected_leader_marks_no_node_down_before_the_node_timeout_plus_two_seconds() {
        coordinator.seconds(20);
        setLeader("c1");
        coordinator.leading(true);
        coordinator.stopHeartbeats(1);
        coordinator.seconds(4.9);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);
        coordinator.seconds(0.3);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.DOWN);
    }

    @Test
    void a_reelected_leader_does_not_report_nodes_as_lost_before_their_first_heartbeat() {
        setLeader("c1");
        coordinator.leading(true);
        for (int i = 1; i <= 3; i++) {
            coordinator.stopHeartbeats(i);
        }
        Reply status = coordinator.send(CLIENT, STATUS);
        assertThat(status.field("health")).isEqualTo("DEGRADED");
        assertThat(status.field("unavailable")).isEqualTo("0");
        assertThat(status.items().toString()).contains("n1", "n2", "n3", "not been heard yet");
        coordinator.seconds(5.3);
        assertThat(coordinator.send(CLIENT, STATUS).field("health")).isEqualTo("UNAVAILABLE");
    }

    @Test
    void the_leader_lists_the_coordinators_in_the_view_and_unreachable_ones_in_the_status() {
        coordinator.log.group = new LogGroup("c1", "c1", THREE, List.of("c3"));
        coordinator.leading(true);
        for (int i = 1; i <= 3; i++) {
            coordinator.register(i, "n" + i, i);
        }
        coordinator.seconds(1);
        assertThat(coordinator.view().coordinators()).isEqualTo(THREE);
        Reply status = coordinator.send(CLIENT, STATUS);
        assertThat(status.field("health")).isEqualTo("DEGRADED");
        assertThat(status.items().toString()).contains("coordinator c3 at h3:5000 is unreachable");
    }
}
