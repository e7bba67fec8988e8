package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.KEY;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;

/** n1 transfers twelve keys to n3, which must stage them. A chunk has eight keys. */
class ContinuedTransferTest {
    private final ScriptedNode node = new ScriptedNode(TestConfigs.of(
            List.of("coordinator"),
            "",
            Durability.OS,
            StoreHealth.EMPTY,
            new NodeBounds(0, 1 << 20, 1 << 11, 1 << 20, 1 << 20, 100, 100)));

    private List<Request> transfer() {
        node.joined(view(5, 5, "n1", "n1"));
        node.becomesPrimary();
        for (int i = 0; i < 12; i++) {
            node.client(Request.builder(Verb.PUT).argument("{" + KEY + "}" + i).value(new byte[1]));
        }
        node.acknowledges("n2", 13);
        reports(new SlotReport(SLOT, 5, 0, false, false, 7));
        return node.sentTo("n3", Verb.SYNC_SLOT);
    }

    private void reports(SlotReport... reports) {
        node.seconds(0.2);
        node.replies(
                "n3",
                node.newestTo("n3", Verb.DIGEST),
                Reply.ok().withBlock(SlotReport.encode(List.of(reports))));
    }

    @Test
    void an_installing_replica_gets_records_but_counts_only_after_its_term_bump() {
        assertThat(transfer())
                .extracting(chunk -> chunk.option(Option.MODE))
                .containsExactly("continued", "continued");
        node.client(Messages.put("during the installation"));
        assertThat(node.sentTo("n3", Verb.REPLICATE)).hasSize(1);

        node.acknowledges("n3", 3);
        reports();
        reports(new SlotReport(SLOT, 5, 13, false, false, node.core.digest(SLOT)));
        assertThat(node.clientReplies()).hasSize(12);

        node.acknowledges("n3", 4);
        assertThat(node.clientReplies()).hasSize(13).allMatch(Reply::isOk);
    }
}
