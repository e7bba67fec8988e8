package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.direct;
import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.storage.slot.SlotDigest;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 is the primary in term 5 and in the next term too, and requests are in flight when the next term starts. */
class TermContinuationTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    @BeforeEach
    void becomePrimary() {
        node.becomesPrimary();
        node.client(put("old"));
        node.acknowledges("n2", 2);
        assertThat(node.clientReplies()).hasSize(1);
    }

    private static SlotReport report(long syncedTerm, long position, long digest) {
        return new SlotReport(SLOT, syncedTerm, position, false, false, digest);
    }

    private void startNextTerm() {
        node.push(view(6, 6, "n1", "n1"));
    }

    /** n2 has what it had acknowledged in term 5, and is sent what it lacks. */
    private void catchUpN2() {
        node.promiseFrom("n2", report(5, 1, 11));
        node.acknowledges("n2", 4);
    }

    private Reply reply(int number) {
        return node.clientReplies().get(number - 1);
    }

    @Test
    void a_write_succeeds_once_a_majority_has_the_initial_state_of_the_next_term() {
        node.client(put("new"));
        startNextTerm();
        assertThat(node.clientReplies()).hasSize(1);
        node.promiseFrom("n2", report(5, 1, 11));
        assertThat(node.clientReplies()).as("n2 lacks it").hasSize(1);
        node.acknowledges("n2", 4);
        assertThat(node.clientReplies()).hasSize(2);
        assertThat(reply(2).isOk()).isTrue();
        assertThat(reply(2).field("v"))
                .as("the write keeps its original version")
                .isEqualTo("5.2");
    }

    @Test
    void a_write_survives_several_terms_with_the_same_primary() {
        node.client(put("new"));
        startNextTerm();
        node.push(view(7, 7, "n1", "n1"));
        catchUpN2();
        assertThat(node.clientReplies()).hasSize(2);
        assertThat(reply(2).field("v")).isEqualTo("5.2");
    }

    /** Another node was the primary in term 6, which this node never saw. */
    private void startTermAfterOtherPrimary() {
        node.push(view(7, 7, "n1", "n1"));
    }

    @Test
    void a_write_fails_as_unknown_if_another_primary_wrote_in_between() {
        node.client(direct(put("new")));
        startTermAfterOtherPrimary();
        node.promiseFrom("n2", report(6, 1, 11));
        assertThat(reply(2).errorCode()).isEqualTo("TERM_ENDED");
    }

    @Test
    void a_write_fails_as_unknown_if_another_node_becomes_primary() {
        node.client(direct(put("new")));
        node.push(view(6, 6, "n2", "n1"));
        assertThat(reply(2).errorCode()).isEqualTo("TERM_ENDED");
        node.push(view(7, 7, "n1", "n1"));
        assertThat(node.clientReplies()).hasSize(2);
    }

    @Test
    void a_read_returns_the_value_it_found_despite_later_writes() {
        node.client(get());
        node.client(put("new"));
        startNextTerm();
        catchUpN2();
        node.confirms("n2");
        assertThat(node.clientReplies()).hasSize(3);
        byte[] value = node.clientReplies().stream()
                .map(Reply::block)
                .filter(block -> block != null)
                .findFirst()
                .orElseThrow();
        assertThat(new String(value, StandardCharsets.UTF_8)).isEqualTo("old");
    }

    @Test
    void an_overtaken_read_is_refused_if_another_primary_wrote_in_between() {
        node.client(direct(get()));
        node.client(direct(put("new")));
        startTermAfterOtherPrimary();
        node.promiseFrom("n2", report(6, 1, 11));
        node.seconds(0.1);
        assertThat(node.clientReplies())
                .extracting(Reply::errorCode)
                .containsExactlyInAnyOrder(null, "TERM_ENDED", "UNAVAILABLE");
    }

    /** In term 6 the key was deleted, and that was purged. */
    @Test
    void an_invalidated_read_stays_invalid_in_later_terms() {
        node.client(get());
        startTermAfterOtherPrimary();
        node.confirms("n2");
        long emptyDigest = SlotDigest.of(SlotWatermarks.NONE);
        node.promiseFrom("n2", report(6, 2, emptyDigest));
        TransferChunk all = new TransferChunk(
                false, 2, emptyDigest, SlotWatermarks.NONE, 0, null, null, List.of());
        node.replies(
                "n2", node.newestTo("n2", Verb.FETCH_SLOT), Reply.ok().withBlock(all.encode()));
        node.push(view(8, 8, "n1", "n1"));
        node.promiseFrom("n2", report(6, 2, emptyDigest));
        node.acknowledges("n2", node.sentTo("n2", Verb.SYNC_SLOT).size() + 1);
        node.confirms("n2");
        assertThat(reply(2).toString()).contains("NOT_FOUND");
    }

    @Test
    void the_wait_is_counted_in_the_statistics() {
        node.client(put("new"));
        node.seconds(0.1);
        startNextTerm();
        catchUpN2();
        Reply stats = node.send(9, Request.of(Verb.STATS));
        assertThat(stats.items())
                .anyMatch(item -> item.word(0).equals("slot-hold-max-us")
                        && Long.parseLong(item.word(1)) >= 100_000);
    }
}
