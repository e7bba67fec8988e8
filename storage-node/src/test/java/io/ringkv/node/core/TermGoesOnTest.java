package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.copy.CopyChunk;
import io.ringkv.node.core.slot.SlotDigest;
import io.ringkv.node.core.slot.SlotMarks;
import io.ringkv.node.core.slot.SlotReport;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 is the primary in term 5 and in the next term too, and requests are in flight when the next term starts. */
class TermGoesOnTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    @BeforeEach
    void leads() {
        node.becomesPrimary();
        node.client(put("old"));
        node.acknowledges("n2", 2);
        assertThat(node.clientAnswers()).hasSize(1);
    }

    private static SlotReport holds(long syncedTerm, long position, long digest) {
        return new SlotReport(SLOT, syncedTerm, position, false, false, digest);
    }

    private void next() {
        node.push(view(6, 6, "n1", "n1"));
    }

    /** n2 has what it had acknowledged in term 5, and is sent what it lacks. */
    private void catchesUp() {
        node.takesOverWith("n2", holds(5, 1, 11));
        node.acknowledges("n2", 4);
    }

    private Reply answer(int number) {
        return node.clientAnswers().get(number - 1);
    }

    @Test
    void a_write_is_answered_once_a_majority_holds_what_the_next_term_began_with() {
        node.client(put("new"));
        next();
        assertThat(node.clientAnswers()).hasSize(1);
        node.takesOverWith("n2", holds(5, 1, 11));
        assertThat(node.clientAnswers()).as("n2 lacks it").hasSize(1);
        node.acknowledges("n2", 4);
        assertThat(node.clientAnswers()).hasSize(2);
        assertThat(answer(2).isOk()).isTrue();
        assertThat(answer(2).field("v")).as("as it was written").isEqualTo("5.2");
    }

    @Test
    void over_several_terms_that_this_node_leads_nothing_ends() {
        node.client(put("new"));
        next();
        node.push(view(7, 7, "n1", "n1"));
        catchesUp();
        assertThat(node.clientAnswers()).hasSize(2);
        assertThat(answer(2).field("v")).isEqualTo("5.2");
    }

    /** Another node was the primary in term 6, which this node never saw. */
    private void afterAnother() {
        node.push(view(7, 7, "n1", "n1"));
    }

    @Test
    void a_write_ends_unknown_if_somebody_else_came_further_in_between() {
        node.client(put("new"));
        afterAnother();
        node.takesOverWith("n2", holds(6, 1, 11));
        assertThat(answer(2).errorCode()).isEqualTo("TERM_ENDED");
    }

    @Test
    void a_write_ends_unknown_if_another_node_leads() {
        node.client(put("new"));
        node.push(view(6, 6, "n2", "n1"));
        assertThat(answer(2).errorCode()).isEqualTo("TERM_ENDED");
        node.push(view(7, 7, "n1", "n1"));
        assertThat(node.clientAnswers()).hasSize(2);
    }

    @Test
    void a_read_is_answered_with_what_it_found_whatever_was_written_since() {
        node.client(get());
        node.client(put("new"));
        next();
        catchesUp();
        node.confirms("n2");
        assertThat(node.clientAnswers()).hasSize(3);
        byte[] value = node.clientAnswers().stream()
                .map(Reply::block)
                .filter(block -> block != null)
                .findFirst()
                .orElseThrow();
        assertThat(new String(value, StandardCharsets.UTF_8)).isEqualTo("old");
    }

    @Test
    void a_read_that_was_overtaken_is_refused_if_somebody_else_came_further() {
        node.client(get());
        node.client(put("new"));
        afterAnother();
        node.takesOverWith("n2", holds(6, 1, 11));
        node.seconds(0.1);
        assertThat(node.clientAnswers())
                .extracting(Reply::errorCode)
                .containsExactlyInAnyOrder(null, "TERM_ENDED", "UNAVAILABLE");
    }

    /** In term 6 the key was deleted, and that was purged. */
    @Test
    void a_read_that_is_not_true_any_more_stays_so_in_later_terms() {
        node.client(get());
        afterAnother();
        node.confirms("n2");
        long nothing = SlotDigest.of(SlotMarks.NONE);
        node.takesOverWith("n2", holds(6, 2, nothing));
        CopyChunk all = new CopyChunk(false, 2, nothing, SlotMarks.NONE, null, null, List.of());
        node.answers(
                "n2", node.newestTo("n2", Verb.FETCH_SLOT), Reply.ok().withBlock(all.encode()));
        node.push(view(8, 8, "n1", "n1"));
        node.takesOverWith("n2", holds(6, 2, nothing));
        node.acknowledges("n2", node.sentTo("n2", Verb.SYNC_SLOT).size() + 1);
        node.confirms("n2");
        assertThat(answer(2).toString()).contains("NOT_FOUND");
    }

    @Test
    void how_long_it_waited_is_counted() {
        node.client(put("new"));
        node.seconds(0.1);
        next();
        catchesUp();
        Reply stats = node.ask(9, Request.of(Verb.STATS));
        assertThat(stats.items())
                .anyMatch(item -> item.word(0).equals("slot-hold-max-us")
                        && Long.parseLong(item.word(1)) >= 100_000);
    }
}
