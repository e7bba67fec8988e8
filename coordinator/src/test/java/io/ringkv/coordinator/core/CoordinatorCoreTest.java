package io.ringkv.coordinator.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Predicate;

/** Tests the whole core with three nodes that are UP, on connections 1, 2 and 3. */
class CoordinatorCoreTest {
    private final ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();
    private int droppedEntries;

    private static boolean setsState(LogEntry entry, String id, MemberState state) {
        return entry.records().contains(new MetadataRecord.MemberStateChanged(id, state));
    }

    private long proposals(String id, MemberState state) {
        return coordinator.log.appended.stream()
                .filter(entry -> setsState(entry, id, state))
                .count();
    }

    private void loseTwoEntries(Predicate<LogEntry> which) {
        coordinator.dropEntries(entry -> which.test(entry) && droppedEntries++ < 2);
    }

    @Test
    void a_change_received_after_a_process_pause_must_be_retried() {
        Request change = Request.builder(Verb.SET_REPLICAS).argument("2").build();
        coordinator.pause(3);
        assertThat(coordinator.send(9, change).isError(ErrorCode.STARTING)).isTrue();
        assertThat(coordinator.send(9, Request.of(Verb.STATUS)).isOk()).isTrue();
        coordinator.seconds(0.6);
        assertThat(coordinator.send(9, change).isOk()).isTrue();
    }

    @Test
    void a_plan_that_has_gone_stale_is_refused() {
        Request.Builder fewer = Request.builder(Verb.SET_REPLICAS).argument("2");
        Reply plan = coordinator.send(
                9, fewer.build().toBuilder().option(Option.PLAN).build());
        long epoch = plan.longField("epoch", -1);
        assertThat(epoch).isEqualTo(coordinator.view().epoch());
        Request asPlanned = fewer.option(Option.IF_EPOCH, epoch).build();
        coordinator.register(4, "n4", 4);
        coordinator.seconds(0.5);
        long changed = coordinator.view().epoch();
        assertThat(coordinator.send(9, asPlanned).text())
                .contains("the epoch is " + changed + ", not " + epoch, "plan again");
        assertThat(coordinator.view().epoch()).isEqualTo(changed);
        Request planned = fewer.option(Option.IF_EPOCH, changed).build();
        assertThat(coordinator.send(9, planned).isOk()).isTrue();
        assertThat(coordinator.view().replicas()).isEqualTo(2);
    }

    private long nodesUp() {
        return coordinator.view().members().stream()
                .filter(member -> member.state() == MemberState.UP)
                .count();
    }

    @Test
    void no_node_is_declared_down_after_a_pause_of_the_coordinator() {
        long epoch = coordinator.view().epoch();
        coordinator.pause(30);
        coordinator.seconds(10);
        assertThat(coordinator.view().epoch()).isEqualTo(epoch);
    }

    @Test
    void an_isolated_coordinator_marks_no_node_down_and_reports_its_isolation() {
        for (int i = 1; i <= 3; i++) {
            coordinator.stopHeartbeats(i);
        }
        coordinator.seconds(30);
        assertThat(nodesUp()).isEqualTo(3);
        Reply status = coordinator.send(9, Request.of(Verb.STATUS));
        assertThat(status.field("health")).isNotEqualTo("HEALTHY");
        assertThat(status.items().toString()).contains("cut off from them");
    }

    @Test
    void every_role_but_client_is_refused_with_a_wrong_secret() {
        for (String role : List.of("node", "coordinator", "x")) {
            Request hello = hello().option(Option.ROLE, role)
                    .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                    .option(Option.TOKEN, "wrong")
                    .build();
            assertThat(coordinator.send(9, hello).isError()).as(role).isTrue();
        }
        Request client = hello().option(Option.ROLE, "client").build();
        assertThat(coordinator.send(9, client).isOk()).isTrue();
        assertThat(coordinator.send(9, hello().build()).isOk()).isTrue();
    }

    private static Request.Builder hello() {
        return Request.builder(Verb.HELLO).argument("1");
    }

    // ---- lost proposals

    @Test
    void a_lost_up_entry_is_proposed_again_until_the_node_is_up() {
        loseTwoEntries(entry -> setsState(entry, "n4", MemberState.UP));
        coordinator.register(4, "n4", 4);
        coordinator.seconds(0.5);
        assertThat(coordinator.member("n4").state()).isEqualTo(MemberState.JOINING);
        coordinator.seconds(2);
        assertThat(coordinator.member("n4").state()).isEqualTo(MemberState.UP);
        assertThat(proposals("n4", MemberState.UP)).isEqualTo(3);
    }

    @Test
    void a_lost_down_entry_is_proposed_again_until_the_node_is_down() {
        loseTwoEntries(entry -> setsState(entry, "n1", MemberState.DOWN));
        coordinator.stopHeartbeats(1);
        coordinator.seconds(4);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.DOWN);
        assertThat(proposals("n1", MemberState.DOWN)).isEqualTo(3);
    }

    @Test
    void a_cluster_forms_once_the_log_stops_losing_entries() {
        ScriptedCoordinator empty = new ScriptedCoordinator();
        empty.dropEntries(entry ->
                entry.records().stream().anyMatch(MetadataRecord.SlotsAssigned.class::isInstance)
                        && droppedEntries++ < 2);
        for (int i = 1; i <= 3; i++) {
            empty.register(i, "n" + i, i);
        }
        empty.seconds(2);
        assertThat(droppedEntries).isGreaterThan(2);
        assertThat(empty.view().formed()).isTrue();
    }

    @Test
    void a_node_learns_the_time_when_it_registers() {
        assertThat(coordinator.register(4, "n4", 4).field("clock")).isNotNull();
    }

    // ---- moves wait until the last membership change has settled

    private void activateAllTerms() {
        SlotTerms terms = new SlotTerms();
        coordinator
                .view()
                .slots()
                .forEach(slot ->
                        terms.add(slot, coordinator.view().assignment(slot).term()));
        coordinator.send(1, Request.builder(Verb.ACTIVE).value(terms.encode()).build());
    }

    private boolean hasMoves() {
        return coordinator.view().assignedSlots().stream()
                .anyMatch(assigned -> !assigned.assignment().next().isEmpty());
    }

    private Reply rebalance(String action) {
        return coordinator.send(
                9, Request.builder(Verb.REBALANCE).argument(action).build());
    }

    @Test
    void moves_do_not_start_right_after_another_change() {
        activateAllTerms();
        coordinator.send(
                1,
                ScriptedCoordinator.heartbeat("n1", 1).toBuilder()
                        .option(Option.WRITES, 1)
                        .build());
        rebalance("PAUSE");
        coordinator.register(4, "n4", 4);
        coordinator.seconds(20);
        rebalance("RESUME");
        long epoch = coordinator.view().epoch();
        coordinator.register(5, "n5", 5);
        assertThat(coordinator.view().epoch()).isGreaterThan(epoch);
        coordinator.seconds(0.2);
        assertThat(hasMoves()).isFalse();
        coordinator.seconds(5);
        assertThat(hasMoves()).isTrue();
    }

    // ---- one epoch per node failure

    @Test
    void a_nodes_death_is_one_epoch_one_entry_and_at_most_ten_records() {
        int entries = coordinator.log.appended.size();
        long epoch = coordinator.view().epoch();
        coordinator.stopHeartbeats(1);
        coordinator.seconds(10);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.DOWN);
        assertThat(coordinator.view().epoch()).isEqualTo(epoch + 1);
        assertThat(coordinator.log.appended).hasSize(entries + 1);
        assertThat(coordinator.log.newest().records()).hasSizeLessThanOrEqualTo(10);
    }

    @Test
    void an_idle_cluster_writes_nothing_to_the_log() {
        int entries = coordinator.log.appended.size();
        coordinator.seconds(60);
        assertThat(coordinator.log.appended).hasSize(entries);
    }

    @Test
    void a_down_node_is_up_again_after_its_next_heartbeat() {
        coordinator.stopHeartbeats(1);
        coordinator.seconds(4);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.DOWN);
        coordinator.send(1, ScriptedCoordinator.heartbeat("n1", 1));
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);
    }

    // ---- leadership

    @Test
    void no_change_is_acknowledged_that_the_creation_of_the_cluster_would_undo() {
        ScriptedCoordinator empty = ScriptedCoordinator.beforeFirstTick();
        for (Request.Builder change : List.of(
                Request.builder(Verb.SET_USER).argument("app").argument("on"),
                Request.builder(Verb.SET_CONFIG).argument("initial-load").argument("s1"))) {
            empty.core.request(empty.now(), 9, 0, change.build());
        }
        assertThat(empty.log.appended).isEmpty();
        assertThat(empty.network.lastReplyOn(9).isError(ErrorCode.STARTING)).isTrue();
    }

    @Test
    void no_node_is_admitted_before_the_cluster_is_created() {
        ScriptedCoordinator empty = ScriptedCoordinator.beforeFirstTick();
        assertThat(empty.register(1, "n1", 1).isError(ErrorCode.STARTING)).isTrue();
        empty.seconds(0.1);
        assertThat(empty.register(1, "n1", 1).isOk()).isTrue();
    }

    @Test
    void a_deposed_leader_refuses_changes_and_still_serves_queries() {
        coordinator.leading(false);
        assertThat(coordinator.register(4, "n4", 4).isError(ErrorCode.NOT_LEADER))
                .isTrue();
        Reply view = coordinator.send(9, Request.of(Verb.GET_VIEW));
        assertThat(ViewCodec.decode(view.block()).epoch())
                .isEqualTo(coordinator.view().epoch());
    }

    @Test
    void a_new_leader_makes_every_node_register_again_and_marks_none_down_meanwhile() {
        coordinator.leading(false);
        coordinator.leading(true);
        Reply reply = coordinator.send(1, ScriptedCoordinator.heartbeat("n1", 1));
        assertThat(reply.isError(ErrorCode.STALE_EPOCH)).isTrue();
        coordinator.seconds(4.9);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);
        for (int i = 1; i <= 3; i++) {
            coordinator.register(i, "n" + i, i);
        }
        long epoch = coordinator.view().epoch();
        coordinator.seconds(5);
        assertThat(coordinator.view().epoch()).isEqualTo(epoch);
    }

    // ---- requests

    @Test
    void node_verbs_are_refused_without_a_node_handshake() {
        for (Request request : List.of(
                Cluster.registration("n9", 9, "d9").build(),
                ScriptedCoordinator.heartbeat("n1", 1),
                Request.builder(Verb.UNREGISTER_NODE).argument("n1").build())) {
            assertThat(coordinator.send(9, request).isError(ErrorCode.NOT_AUTHORIZED))
                    .as(request.toString())
                    .isTrue();
        }
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);
    }

    @Test
    void a_node_that_shuts_down_gracefully_is_down_at_once() {
        Request unregister =
                Request.builder(Verb.UNREGISTER_NODE).argument("n1").build();
        assertThat(coordinator.send(1, unregister).isOk()).isTrue();
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.DOWN);
    }

    @Test
    void view_changes_are_pushed_to_a_subscriber_until_it_disconnects() {
        Reply subscribed = coordinator.send(9, Request.of(Verb.SUBSCRIBE_VIEW));
        View before = ViewCodec.decode(subscribed.block());
        coordinator.stopHeartbeats(1);
        coordinator.seconds(4);
        View view = coordinator.view();
        assertThat(coordinator.network.pushes()).hasSize(1);
        assertThat(coordinator.network.pushes().get(0).connection()).isEqualTo(9);
        Push push = coordinator.network.pushes().get(0).message();
        assertThat(push.longField("base", 0)).isEqualTo(before.epoch());
        assertThat(ViewCodec.encode(ViewCodec.decodeChange(before, push.block())))
                .isEqualTo(ViewCodec.encode(view));
        coordinator.disconnect(9);
        coordinator.stopHeartbeats(2);
        coordinator.seconds(4);
        assertThat(coordinator.view().epoch()).isGreaterThan(view.epoch());
        assertThat(coordinator.network.pushes()).hasSize(1);
    }

    @Test
    void a_data_request_is_redirected_to_the_primary() {
        Reply reply = coordinator.send(
                9, Request.builder(Verb.GET).argument("user:alice").build());
        assertThat(reply.isError(ErrorCode.NOT_PRIMARY)).isTrue();
        String node = reply.field("node");
        assertThat(reply.field("addr")).isEqualTo(coordinator.member(node).address());
    }

    @Test
    void a_verb_of_storage_nodes_is_refused_with_its_name_in_the_error() {
        Reply reply = coordinator.send(9, Request.builder(Verb.CONFIRM).build());
        assertThat(reply.isError(ErrorCode.UNSUPPORTED)).isTrue();
        assertThat(reply.text()).contains("CONFIRM");
    }
}
