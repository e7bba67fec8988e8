package io.ringkv.coordinator.core.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.ScriptedCoordinator;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Two processes with the same id, in sequence or concurrently. Three nodes are UP, on connections 1 to 3. */
class RegistrationTest {
    private static final double RETRY_SECONDS = 0.25;

    private final ScriptedCoordinator coordinator = ScriptedCoordinator.ofThree();

    private long incarnation() {
        return coordinator.member("n1").incarnation();
    }

    @Test
    void a_node_whose_old_connection_is_half_open_waits_for_the_node_timeout_and_is_admitted() {
        coordinator.stopHeartbeats(1);
        coordinator.seconds(0.5);
        long connection = 10;
        double waited = 0.5;
        Reply reply = coordinator.register(connection, "n1", 11);
        assertThat(reply.isError(ErrorCode.STARTING)).isTrue();
        while (!reply.isOk() && waited < 10) {
            coordinator.seconds(RETRY_SECONDS);
            waited += RETRY_SECONDS;
            reply = coordinator.register(++connection, "n1", 11);
        }
        assertThat(waited).isLessThan(4);
        assertThat(incarnation()).isEqualTo(11);
        coordinator.seconds(1);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);

        long epoch = coordinator.view().epoch();
        coordinator.disconnect(1);
        coordinator.seconds(10);
        assertThat(coordinator.view().epoch()).isEqualTo(epoch);
    }

    @Test
    void only_a_leader_that_can_still_commit_rejects_a_node_for_its_later_epoch() {
        long epoch = coordinator.view().epoch();
        Request later = Cluster.registration("n1", 11, "d1")
                .option(Option.EPOCH, epoch + 1)
                .build();
        assertThat(coordinator.send(1, later).isError(ErrorCode.WRONG_CLUSTER)).isTrue();
        assertThat(coordinator.view().epoch()).isEqualTo(epoch);

        coordinator.dropEntries(any -> true);

        assertThat(coordinator.send(1, later).isError(ErrorCode.TIMEOUT)).isTrue();
    }

    @Test
    void a_node_whose_old_connection_is_known_to_be_gone_is_admitted_at_once() {
        coordinator.disconnect(1);
        assertThat(coordinator.register(10, "n1", 11).isOk()).isTrue();
    }

    @Test
    void a_registration_whose_connection_broke_before_the_commit_does_not_block_the_next() {
        coordinator.disconnect(1);
        coordinator.core.accepted(coordinator.now(), 10);
        Request hello = Request.builder(Verb.HELLO)
                .option(Option.ROLE, "node")
                .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                .argument("1")
                .build();
        coordinator.core.request(coordinator.now(), 10, 0, hello);
        coordinator.core.request(
                coordinator.now(), 10, 1, Cluster.registration("n1", 11, "d1").build());
        coordinator.disconnect(10);
        assertThat(incarnation()).isEqualTo(11);
        assertThat(coordinator.register(12, "n1", 12).isOk()).isTrue();
    }

    @Test
    void a_duplicate_of_a_live_node_is_never_admitted() {
        for (int attempt = 0; attempt < 40; attempt++) {
            Reply reply = coordinator.register(10 + attempt, "n1", 11);
            assertThat(reply.isError(ErrorCode.STARTING)).isTrue();
            coordinator.seconds(RETRY_SECONDS);
        }
        assertThat(incarnation()).isEqualTo(1);
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);
    }

    @Test
    void heartbeats_of_a_replaced_incarnation_are_refused() {
        coordinator.stopHeartbeats(1);
        coordinator.seconds(4);
        assertThat(coordinator.register(10, "n1", 11).isOk()).isTrue();
        Reply heartbeat = coordinator.send(1, ScriptedCoordinator.heartbeat("n1", 1));
        assertThat(heartbeat.isError(ErrorCode.STALE_EPOCH)).isTrue();
        assertThat(coordinator.register(12, "n1", 1).isError(ErrorCode.STARTING))
                .isTrue();
        assertThat(incarnation()).isEqualTo(11);
    }

    @Test
    void the_same_incarnation_may_reconnect_and_only_its_newest_connection_counts() {
        assertThat(coordinator.register(10, "n1", 1).isOk()).isTrue();
        assertThat(coordinator
                        .send(1, ScriptedCoordinator.heartbeat("n1", 1))
                        .isError(ErrorCode.STALE_EPOCH))
                .isTrue();
        long epoch = coordinator.view().epoch();
        coordinator.disconnect(1);
        coordinator.seconds(10);
        assertThat(coordinator.view().epoch()).isEqualTo(epoch);
    }

    @Test
    void a_reply_is_given_only_once_the_registration_is_committed() {
        coordinator.dropEntries(entry -> true);
        Reply reply = coordinator.register(10, "n9", 9);
        assertThat(reply.isError(ErrorCode.TIMEOUT)).isTrue();
        assertThat(coordinator.view().member("n9")).isNull();
        coordinator.dropEntries(entry -> false);
        assertThat(coordinator.register(10, "n9", 9).isOk()).isTrue();
    }

    // ---- other messages of nodes

    @Test
    void a_malformed_report_is_rejected_before_it_is_proposed() {
        byte[] junk = "junk".getBytes(StandardCharsets.US_ASCII);
        Request active = Request.builder(Verb.ACTIVE).value(junk).build();
        Request handOver =
                Request.builder(Verb.HAND_OVER).argument("n1").value(junk).build();
        for (Request report : List.of(active, handOver)) {
            assertThatThrownBy(() -> coordinator.send(1, report))
                    .isInstanceOf(IllegalArgumentException.class);
        }
        assertThat(coordinator.send(1, ScriptedCoordinator.heartbeat("n1", 1)).isOk())
                .isTrue();
    }

    @Test
    void unregistering_marks_a_node_down_unless_it_is_from_an_earlier_incarnation() {
        coordinator.send(1, unregister(7));
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.UP);
        coordinator.send(1, unregister(1));
        assertThat(coordinator.member("n1").state()).isEqualTo(MemberState.DOWN);
    }

    private static Request unregister(long incarnation) {
        return Request.builder(Verb.UNREGISTER_NODE)
                .option(Option.INCARNATION, incarnation)
                .argument("n1")
                .build();
    }
}
