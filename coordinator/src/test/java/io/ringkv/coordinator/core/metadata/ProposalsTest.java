package io.ringkv.coordinator.core.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.Cluster;
import io.ringkv.coordinator.core.ScriptedLog;
import io.ringkv.coordinator.core.legacy.FullStopUpgrade;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.MemberState;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class ProposalsTest {
    private final Cluster cluster = Cluster.formed(3, 3);
    private final ScriptedLog log = new ScriptedLog();
    private final Proposals proposals = new Proposals(
            cluster.metadata,
            log,
            new EpochJump(0),
            new FullStopUpgrade(cluster.metadata)::refusal);
    private final List<Reply> replies = new ArrayList<>();

    @BeforeEach
    void becomeLeader() {
        proposals.leading(true);
    }

    private void submitDown(String id) {
        proposals.submit(
                () -> new Decision(cluster.membership.down(id), Reply.ok().with("node", id)),
                replies::add);
    }

    private void commit(LogEntry entry) {
        proposals.committed(entry, cluster.metadata.apply(entry));
    }

    private String[] nodesInReplies() {
        return replies.stream().map(reply -> reply.field("node")).toArray(String[]::new);
    }

    @Test
    void a_reply_waits_for_the_commit() {
        submitDown("n1");
        assertThat(log.appended).hasSize(1);
        assertThat(replies).isEmpty();
        commit(log.newest());
        assertThat(nodesInReplies()).containsExactly("n1");
    }

    @Test
    void a_decision_sees_the_state_that_the_previous_one_left() {
        submitDown("n1");
        submitDown("n1");
        assertThat(log.appended).hasSize(1);
        commit(log.newest());
        assertThat(log.appended).hasSize(1);
        assertThat(nodesInReplies()).containsExactly("n1", "n1");
    }

    @Test
    void decisions_are_appended_one_at_a_time_each_based_on_the_last() {
        submitDown("n1");
        submitDown("n2");
        commit(log.newest());
        assertThat(log.appended).hasSize(2);
        assertThat(log.newest().basedOn()).isEqualTo(cluster.metadata.version());
        commit(log.newest());
        assertThat(nodesInReplies()).containsExactly("n1", "n2");
        assertThat(cluster.state("n2")).isEqualTo(MemberState.DOWN);
    }

    @Test
    void a_decision_to_change_nothing_is_answered_and_not_appended() {
        proposals.submit(() -> Decision.replyOnly(Reply.pong()), replies::add);
        assertThat(replies).containsExactly(Reply.pong());
        assertThat(log.appended).isEmpty();
    }

    @Test
    void a_failed_append_is_an_unknown_outcome_and_the_next_decision_is_taken() {
        submitDown("n1");
        submitDown("n2");
        proposals.failAppended();
        assertThat(replies).hasSize(1);
        assertThat(replies.get(0).isError(ErrorCode.TIMEOUT)).isTrue();
        assertThat(log.appended).hasSize(2);
        commit(log.newest());
        assertThat(replies.get(1).field("node")).isEqualTo("n2");
        assertThat(cluster.state("n1")).isEqualTo(MemberState.UP);
    }

    @Test
    void a_failed_append_that_commits_after_all_invalidates_the_next_one() {
        submitDown("n1");
        LogEntry late = log.newest();
        proposals.failAppended();
        submitDown("n2");
        LogEntry superseded = log.newest();
        commit(late);
        assertThat(cluster.state("n1")).isEqualTo(MemberState.DOWN);
        assertThat(replies.get(1).isError(ErrorCode.TIMEOUT)).isTrue();
        commit(superseded);
        assertThat(cluster.state("n2")).isEqualTo(MemberState.UP);
        assertThat(replies).hasSize(2);
    }

    @Test
    void an_entry_that_is_committed_twice_counts_once_and_does_not_affect_the_next() {
        submitDown("n1");
        LogEntry entry = log.newest();
        commit(entry);
        long epoch = cluster.view().epoch();
        submitDown("n2");
        commit(entry);
        assertThat(cluster.view().epoch()).isEqualTo(epoch);
        assertThat(nodesInReplies()).containsExactly("n1");
        commit(log.newest());
        assertThat(nodesInReplies()).containsExactly("n1", "n2");
    }

    @Test
    void another_leaders_entry_at_our_position_is_not_mistaken_for_ours() {
        submitDown("n1");
        commit(new LogEntry(cluster.metadata.version(), cluster.membership.down("n2")));
        assertThat(replies.get(0).isError(ErrorCode.TIMEOUT)).isTrue();
        assertThat(cluster.state("n1")).isEqualTo(MemberState.UP);
        assertThat(cluster.state("n2")).isEqualTo(MemberState.DOWN);
        assertThat(log.appended).as("nothing is appended again").hasSize(1);
    }

    @Test
    void a_deposed_leader_refuses_all_queued_proposals_as_not_applied() {
        submitDown("n1");
        submitDown("n2");
        proposals.leading(false);
        assertThat(replies.get(0).isError(ErrorCode.TIMEOUT)).isTrue();
        assertThat(replies.get(1).isError(ErrorCode.UNAVAILABLE)).isTrue();
        submitDown("n3");
        assertThat(replies.get(2).isError(ErrorCode.UNAVAILABLE)).isTrue();
        proposals.propose(() -> cluster.membership.down("n3"));
        assertThat(log.appended).hasSize(1);
    }

    @Test
    void a_full_queue_is_not_reported_as_a_lost_leadership() {
        for (int i = 0; i < 10_002 && replies.isEmpty(); i++) {
            submitDown("n1");
        }
        assertThat(replies).singleElement().matches(reply -> reply.isError(ErrorCode.OVERLOADED));
    }
}
