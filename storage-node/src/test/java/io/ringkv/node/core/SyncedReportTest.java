package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.record;
import static io.ringkv.node.core.Messages.replicate;
import static io.ringkv.node.core.Messages.termBump;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A replica with {@link Durability#FSYNC} does not report rows to its primary before they are synced. */
class SyncedReportTest {
    private final ScriptedNode node =
            new ScriptedNode(StoreHealth.EMPTY, Durability.FSYNC).joined(view(5, 5, "n2", "n2"));

    private List<Reply> replies() {
        return node.network.repliesOn(ScriptedNode.from("n2"));
    }

    /** The primary counts a reported position like an acknowledgement. */
    @Test
    void a_position_is_reported_when_the_rows_up_to_it_are_synced() {
        node.requestFrom("n2", termBump(0, 5, 0, 0));
        int before = replies().size();
        SlotTerms terms = new SlotTerms();
        terms.add(SLOT, 5);
        node.holdSyncs();
        node.sendFrom("n2", replicate(1, record(5, 1, "a")));
        node.sendFrom("n2", Request.builder(Verb.DIGEST).value(terms.encode()).build());
        assertThat(replies()).hasSize(before);
        node.releaseSyncs();
        assertThat(replies()).hasSize(before + 2);
        byte[] block = replies().get(before + 1).block();
        assertThat(SlotReport.decode(block)).extracting(SlotReport::position).containsExactly(1L);
    }
}
