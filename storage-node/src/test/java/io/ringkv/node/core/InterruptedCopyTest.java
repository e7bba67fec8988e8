package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.KEY;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.transfer.TransferChunk;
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
                .value("v".repeat(300 << 10).getBytes(StandardCharsets.US_ASCII));
    }

    private void replyToDigest(boolean transferring) {
        node.seconds(0.2);
        SlotReport report = new SlotReport(SLOT, 1, 0, transferring, false, 7);
        node.replies(
                "n3",
                node.newestTo("n3", Verb.DIGEST),
                Reply.ok().withBlock(SlotReport.encode(List.of(report))));
    }

    private List<TransferChunk> chunks() {
        return node.sentTo("n3", Verb.SYNC_SLOT).stream()
                .map(request -> TransferChunk.decode(request.requiredValue()))
                .toList();
    }

    /** Returns the last digit of each key in the chunks that were sent. */
    private List<String> transferredKeys() {
        return chunks().stream()
                .flatMap(chunk -> chunk.keys().stream())
                .map(storedKey -> new String(storedKey.key(), StandardCharsets.UTF_8))
                .map(key -> key.substring(key.length() - 1))
                .toList();
    }

    /** Until n2 has synced the term, n3 would get the whole slot in one chunk (rule G3). */
    private void haveN2SyncTheTerm() {
        replyToDigest(false);
        node.syncs("n2");
        node.disconnect(node.to("n3"));
        node.seconds(0.3);
        node.connectPeer("n3");
    }

    @BeforeEach
    void interruptTransfer() {
        node.becomesPrimary();
        haveN2SyncTheTerm();
        for (int i = 0; i < 6; i++) {
            node.client(put(i));
        }
        replyToDigest(false);
        assertThat(chunks()).hasSize(4);
        node.acknowledges("n3", 2);
        node.disconnect(node.to("n3"));
        node.client(put(0));
        node.seconds(1);
        node.syncs("n2");
        node.connectPeer("n3");
    }

    @Test
    void it_resumes_after_the_acknowledged_chunks_and_includes_newer_writes() {
        replyToDigest(true);
        assertThat(transferredKeys()).containsExactly("0", "2", "3");
    }

    @Test
    void a_replica_that_lost_the_partial_transfer_gets_it_from_the_start() {
        replyToDigest(false);
        assertThat(transferredKeys()).containsExactly("0", "1", "2", "3");
    }

    @Test
    void a_refused_chunk_does_not_count_as_transferred() {
        replyToDigest(true);
        Reply refusing = Reply.ok()
                .with("pos", 1)
                .withItem(Item.of("REFUSED").with("slot", SLOT).with("pos", 0))
                .withTag("s");
        node.turn(() -> node.core.reply(node.now(), node.to("n3"), refusing));
        node.seconds(0.2);
        node.acknowledges("n3", 4);
        replyToDigest(true);
        assertThat(transferredKeys()).endsWith("0", "1", "2", "3");
    }
}
