package io.ringkv.coordinator.core.group;

import static io.ringkv.coordinator.core.ScriptedCoordinator.THREE;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.ScriptedCoordinator;
import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.LogMember;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Coordinator;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The leader adds coordinators to the Raft group and removes them. */
class CoordinatorMembersTest {
    private static final long CLIENT = 50;

    private final ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();

    private void send(Request request) {
        coordinator.core.request(coordinator.now(), CLIENT, 0, request);
        coordinator.seconds(0.05);
    }

    private List<Reply> replies() {
        return coordinator.network.repliesOn(CLIENT);
    }

    private static Request add(String id, String host) {
        return Request.builder(Verb.ADD_COORDINATOR)
                .argument(id)
                .argument(host)
                .argument("5000")
                .build();
    }

    private static Request remove(String id) {
        return Request.builder(Verb.REMOVE_COORDINATOR).argument(id).build();
    }

    private void becomeLeader(List<Coordinator> members, String... unreachable) {
        coordinator.log.group = new LogGroup("c1", "c1", members, List.of(unreachable));
        coordinator.leading(true);
        stubProcessAt("h3", "role", "coordinator", "id", "c3", "log", "log");
    }

    private void stubProcessAt(String host, String... fields) {
        Reply helloReply = Reply.ok();
        for (int i = 0; i < fields.length; i += 2) {
            helloReply = helloReply.with(fields[i], fields[i + 1]);
        }
        coordinator.setHelloReply(host + ":5000", Optional.of(helloReply));
    }

    @Test
    void an_addition_is_acknowledged_once_committed_and_changes_are_made_one_at_a_time() {
        becomeLeader(THREE.subList(0, 2));
        send(add("c3", "h3"));
        send(remove("c2"));
        assertThat(replies()).hasSize(1);
        assertThat(replies().get(0).isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(coordinator.log.changes).containsExactly("1 add c3 h3:6000");
        coordinator.log.group = new LogGroup("c1", "c1", THREE, List.of());
        coordinator.core.membersChanged(coordinator.now(), 1, "");
        assertThat(replies().get(1).field("coordinators")).isEqualTo("3");
        send(add("c3", "h3"));
        assertThat(replies().get(2).isOk())
                .as("adding an existing member succeeds")
                .isTrue();
    }

    @Test
    void a_new_member_is_also_identified_by_its_data_directory_which_is_listed() {
        becomeLeader(THREE.subList(0, 2));
        stubProcessAt("h3", "role", "coordinator", "id", "c3", "log", "log", "disk", "7f");
        send(add("c3", "h3"));
        assertThat(coordinator.log.changes).containsExactly("1 add c3~7f h3:6000");
        coordinator.log.group = new LogGroup("c1", "c1", THREE, List.of(), Map.of("c3", "7f"));
        send(Request.of(Verb.LIST_COORDINATORS));
        assertThat(replies().get(0).items())
                .extracting(item -> item.field("disk"))
                .containsExactly(null, null, "7f");
    }

    @Test
    void a_coordinator_that_also_runs_a_node_with_data_is_not_removed() {
        becomeLeader(List.of(
                new Coordinator("c1", "h1", 5000),
                new Coordinator("n2", "host-n2", 5100),
                new Coordinator("n3", "elsewhere", 5100)));
        for (int i = 1; i <= 3; i++) {
            coordinator.register(i, "n" + i, i);
        }
        coordinator.seconds(1);
        send(remove("n2"));
        assertThat(replies().get(0).isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(replies().get(0).text())
                .contains("n2 also runs a node with data", "kv drain n2");
        assertThat(coordinator.log.changes).isEmpty();
        send(remove("n3"));
        assertThat(coordinator.log.changes).containsExactly("1 remove n3");
    }

    @Test
    void an_unreachable_former_member_does_not_block_a_removal() {
        becomeLeader(THREE.subList(0, 2), "c3");
        send(remove("c2"));
        assertThat(coordinator.log.changes).containsExactly("1 remove c2");
    }

    @Test
    void a_repeated_request_waits_for_the_change_in_progress() {
        becomeLeader(THREE.subList(0, 2));
        send(add("c3", "h3"));
        send(add("c3", "h3"));
        assertThat(replies()).isEmpty();
        coordinator.core.membersChanged(coordinator.now(), 1, "");
        assertThat(replies()).hasSize(2).allMatch(Reply::isOk);
        assertThat(coordinator.log.changes).hasSize(1);
    }

    @Test
    void an_unreachable_candidate_is_not_added_and_does_not_block_the_next_change() {
        becomeLeader(THREE.subList(0, 2));
        coordinator.setHelloReply("h3:5000", Optional.empty());
        send(add("c3", "h3"));
        assertThat(replies().get(0).isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(replies().get(0).text())
                .contains("no coordinator answers at h3:5000", "Start c3 there first");
        assertThat(coordinator.log.changes).isEmpty();
        send(remove("c2"));
        assertThat(coordinator.log.changes).hasSize(1);
    }

    @Test
    void a_silent_candidate_times_out_after_two_seconds() {
        becomeLeader(THREE.subList(0, 2));
        coordinator.core.request(coordinator.now(), CLIENT, 0, add("c3", "h3"));
        long link = coordinator.network.openedTo("h3:5000");
        coordinator.core.tick(coordinator.now() + 1_900_000_000L);
        assertThat(replies()).isEmpty();
        coordinator.core.tick(coordinator.now() + 2_000_000_000L);
        assertThat(replies().get(0).isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(coordinator.network.closed()).contains(link);
    }

    @Test
    void the_candidate_must_have_the_given_id_and_wait_for_this_log() {
        becomeLeader(THREE.subList(0, 2));
        stubProcessAt("h3", "role", "node", "id", "n3");
        send(add("c3", "h3"));
        stubProcessAt("h3", "role", "coordinator", "id", "c9", "log", "log");
        send(add("c3", "h3"));
        stubProcessAt("h3", "role", "coordinator", "id", "c3", "log", "another");
        send(add("c3", "h3"));
        coordinator.setHelloReply(
                "h3:5000", Optional.of(Reply.error(ErrorCode.WRONG_CLUSTER, "it serves another")));
        send(add("c3", "h3"));
        assertThat(replies()).allMatch(reply -> reply.isError(ErrorCode.BAD_ARGUMENT));
        assertThat(replies())
                .extracting(Reply::text)
                .map(text -> text.split(";")[0])
                .containsExactly(
                        "a node answers at h3:5000, not a coordinator",
                        "at h3:5000 answers coordinator c9, not c3",
                        "coordinator c3 at h3:5000 belongs to another log",
                        "the process at h3:5000 does not belong to this cluster: it serves another");
        stubProcessAt("h3", "role", "coordinator", "id", "c3", "log", "-");
        send(add("c3", "h3"));
        assertThat(replies().get(4).errorClass()).isEqualTo(ErrorClass.RETRY);
        assertThat(coordinator.log.changes).isEmpty();
    }

    @Test
    void a_change_that_the_log_rejects_reports_the_reason() {
        becomeLeader(THREE.subList(0, 2));
        send(add("c3", "h3"));
        coordinator.core.membersChanged(coordinator.now(), 1, "it makes no progress");
        assertThat(replies().get(0).isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(replies().get(0).text()).contains("c3 responds", "Can the other", "6000");
    }

    @Test
    void ids_and_addresses_must_be_unique() {
        becomeLeader(THREE);
        send(add("c3", "h4"));
        send(add("c4", "h3"));
        send(add("c 4", "h4"));
        assertThat(replies()).allMatch(reply -> reply.isError(ErrorCode.BAD_ARGUMENT));
        assertThat(coordinator.log.changes).isEmpty();
    }

    @Test
    void an_id_cannot_move_to_another_address() {
        becomeLeader(THREE);
        coordinator.seconds(0.2);
        becomeLeader(THREE.subList(0, 2));
        send(add("c3", "h4"));
        assertThat(replies().get(0).isError(ErrorCode.BAD_ARGUMENT)).isTrue();
        assertThat(replies().get(0).text()).contains("c3 was a coordinator at h3:5000", "--id");
        assertThat(coordinator.log.changes).isEmpty();
        send(add("c3", "h3"));
        assertThat(coordinator.log.changes).containsExactly("1 add c3 h3:6000");
    }

    @Test
    void a_removal_that_has_happened_succeeds_again() {
        becomeLeader(THREE);
        coordinator.seconds(0.1);
        becomeLeader(THREE.subList(0, 2));
        send(remove("c3"));
        assertThat(replies()).singleElement().matches(Reply::isOk);
        assertThat(coordinator.log.changes).isEmpty();
    }

    @Test
    void a_majority_of_the_remaining_members_must_be_reachable() {
        becomeLeader(THREE, "c3");
        send(remove("c2"));
        assertThat(replies().get(0).text()).contains("only 1 of 2 coordinators would be reachable");
        send(remove("c9"));
        assertThat(replies().get(1).isError(ErrorCode.NOT_FOUND_NODE)).isTrue();
        assertThat(coordinator.log.changes).isEmpty();
        send(remove("c3"));
        assertThat(coordinator.log.changes).containsExactly("1 remove c3");
    }

    @Test
    void a_leader_transfers_leadership_before_its_removal() {
        becomeLeader(THREE);
        send(remove("c1"));
        assertThat(replies().get(0).errorClass()).isEqualTo(ErrorClass.RETRY);
        assertThat(coordinator.log.changes).containsExactly("hand over");
        becomeLeader(THREE.subList(0, 1));
        send(remove("c1"));
        assertThat(replies().get(1).text()).contains("the only coordinator");
    }

    @Test
    void members_are_listed_with_their_roles() {
        becomeLeader(THREE, "c3");
        assertThat(coordinator
                        .send(CLIENT, Request.of(Verb.LIST_COORDINATORS))
                        .items()
                        .toString())
                .contains(
                        "c1 h1:5000 role=leader",
                        "c2 h2:5000 role=follower",
                        "c3 h3:5000 role=away");
    }

    /** Neither the requester nor the candidate is trusted yet. */
    @Test
    void noSecretIsSentToACandidate() {
        int before = coordinator.network.connects().size();
        send(add("x9", "anywhere"));
        List<Long> opened = List.copyOf(coordinator.network.connects().keySet());
        assertThat(opened).hasSizeGreaterThan(before);
        assertThat(coordinator.network.requestsOn(opened.get(before)))
                .containsExactly(Request.of(Verb.INFO));
    }

    @Test
    void the_status_names_a_waiting_coordinator_until_it_is_added_or_gone() {
        becomeLeader(THREE.subList(0, 1));
        announce(THREE.get(1), 6000);
        announce(THREE.get(2), 6543);
        assertThat(notes())
                .contains("kv coordinators add c2=h2:5000 ", "kv coordinators add c3=h3:5000/6543");

        becomeLeader(THREE.subList(0, 2));
        assertThat(notes()).doesNotContain("add c2").contains("add c3");

        coordinator.seconds(11);
        assertThat(notes()).doesNotContain("add c3");
    }

    private void announce(Coordinator waiting, int logPort) {
        long connection = 60L + logPort;
        coordinator.core.accepted(coordinator.now(), connection);
        Request hello = CoordinatorHello.waiting("", new LogMember(waiting, logPort));
        assertThat(coordinator.send(connection, hello).isOk()).isTrue();
    }

    private String notes() {
        coordinator.core.request(coordinator.now(), CLIENT, 0, Request.of(Verb.STATUS));
        return replies().get(replies().size() - 1).items().stream()
                .map(item -> item.line().text() + " ")
                .collect(Collectors.joining());
    }

    @Test
    void a_pod_with_a_new_disk_returns_under_its_name_with_the_namespace() {
        becomeLeader(List.of(THREE.get(0), THREE.get(1), new Coordinator("c3", "c3.kv", 5000)));
        coordinator.seconds(0.1);
        becomeLeader(THREE.subList(0, 2));
        stubProcessAt("c3.kv.shop.svc", "role", "coordinator", "id", "c3", "log", "log");

        send(add("c3", "c3.kv.shop.svc"));

        assertThat(coordinator.log.changes).containsExactly("1 add c3 c3.kv.shop.svc:6000");
    }
}
