package io.ringkv.node.core.service.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;

/** How the node that receives a BACKUP coordinates a consistent snapshot across all primaries. */
class BackupSnapshotProtocolTest {
    private final ScriptedNode node = ScriptedNode.in(TestViews.viewOfTwoPrimaries(5));

    private void begin() {
        node.client(Request.builder(Verb.BACKUP).argument("BEGIN"));
        replyFrom("n2", Reply.ok());
        assertThat(stepsOf("n2"))
                .as("n3 has not replied to TRY yet")
                .containsExactly(BackupSnapshotProtocol.TRY);
        replyFrom("n3", Reply.ok());
    }

    private List<String> stepsOf(String id) {
        return node.sentTo(id, Verb.BACKUP).stream()
                .map(request -> request.argument(0))
                .toList();
    }

    private void replyFrom(String id, Reply reply) {
        node.replies(id, node.newestTo(id, Verb.BACKUP), reply);
    }

    @Test
    void snapshots_are_taken_only_when_all_primaries_hold_writes() {
        begin();
        replyFrom("n2", Reply.ok());
        assertThat(stepsOf("n2"))
                .containsExactly(BackupSnapshotProtocol.TRY, BackupSnapshotProtocol.HOLD);
        replyFrom("n3", Reply.ok());
        assertThat(stepsOf("n2"))
                .containsExactly(
                        BackupSnapshotProtocol.TRY,
                        BackupSnapshotProtocol.HOLD,
                        BackupSnapshotProtocol.FREEZE);
        replyFrom("n3", Reply.ok().with("held-us", 7));
        assertThat(node.clientReplies()).isEmpty();
        replyFrom("n2", Reply.ok().with("held-us", 5));
        Reply done = node.lastClientReply();
        assertThat(done.items()).hasToString("[* NODE n2 n2:5000, * NODE n3 n3:5000]");
        assertThat(done.field("held-us")).isEqualTo("7");
    }

    @Test
    void a_lost_primary_aborts_the_snapshot_on_all_others() {
        begin();
        replyFrom("n2", Reply.ok());
        node.disconnect(node.to("n3"));
        assertThat(stepsOf("n2"))
                .containsExactly(
                        BackupSnapshotProtocol.TRY,
                        BackupSnapshotProtocol.HOLD,
                        BackupSnapshotProtocol.END);
        assertThat(node.lastClientReply().isError(ErrorCode.UNAVAILABLE)).isTrue();
        assertThat(node.lastClientReply().text()).contains("n3");
    }

    @Test
    void a_silent_primary_aborts_the_snapshot_after_a_timeout() {
        begin();
        replyFrom("n2", Reply.ok());
        node.seconds(2.1);
        assertThat(stepsOf("n2"))
                .containsExactly(
                        BackupSnapshotProtocol.TRY,
                        BackupSnapshotProtocol.HOLD,
                        BackupSnapshotProtocol.END);
        assertThat(node.lastClientReply().isError(ErrorCode.UNAVAILABLE)).isTrue();
    }
}
