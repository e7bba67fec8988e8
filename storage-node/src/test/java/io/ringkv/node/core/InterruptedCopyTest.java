package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.KEY;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.copy.CopyChunk;
import io.ringkv.node.core.slot.SlotReport;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 transfers six keys to n3, one per chunk, and the connection breaks after n3 has acknowledged two. */
class InterruptedCopyTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    private static Request.Builder put(int number) {
        return Request.builder(Verb.PUT)
                .argument("{" + KEY + "}" + number)
                .value(new byte[300 << 10]);
    }

    private void reports(boolean copying) {
        node.seconds(0.2);
        SlotReport report = new SlotReport(SLOT, 1, 0, copying, false, 7);
        node.answers(
                "n3",
                node.newestTo("n3", Verb.DIGEST),
                Reply.ok().withBlock(SlotReport.encode(List.of(report))));
    }

    private List<CopyChunk> pieces() {
        return node.sentTo("n3", Verb.SYNC_SLOT).stream()
                .map(request -> CopyChunk.decode(request.requiredValue()))
                .toList();
    }

    /** Returns the last digit of each key in the chunks that were sent. */
    private List<String> copied() {
        return pieces().stream()
                .flatMap(piece -> piece.keys().stream())
                .map(one -> new String(one.key(), StandardCharsets.UTF_8))
                .map(key -> key.substring(key.length() - 1))
                .toList();
    }

    /** Before that, n3 would get everything in one chunk (rule G3). */
    private void haveN2SyncTheTerm() {
        reports(false);
        node.syncs("n2");
        node.breaks(node.to("n3"));
        node.seconds(0.3);
        node.peer("n3");
    }

    @BeforeEach
    void interrupted() {
        node.becomesPrimary();
        haveN2SyncTheTerm();
        for (int i = 0; i < 6; i++) {
            node.client(put(i));
        }
        reports(false);
        assertThat(pieces()).hasSize(4);
        node.acknowledges("n3", 2);
        node.breaks(node.to("n3"));
        node.client(put(0));
        node.seconds(1);
        node.syncs("n2");
        node.peer("n3");
    }

    @Test
    void it_goes_on_behind_what_had_arrived_with_what_was_written_since() {
        reports(true);
        assertThat(copied()).containsExactly("0", "2", "3");
    }

    @Test
    void a_replica_that_has_nothing_of_it_any_more_gets_it_from_the_beginning() {
        reports(false);
        assertThat(copied()).containsExactly("0", "1", "2", "3");
    }

    @Test
    void what_was_refused_did_not_arrive() {
        reports(true);
        Reply refusing = Reply.ok()
                .with("pos", 1)
                .withItem(Item.of("REFUSED").with("slot", SLOT).with("pos", 0))
                .withTag("s");
        node.turn(() -> node.core.reply(node.now(), node.to("n3"), refusing));
        node.seconds(0.2);
        node.acknowledges("n3", 4);
        reports(true);
        assertThat(copied()).endsWith("0", "1", "2", "3");
    }
}
