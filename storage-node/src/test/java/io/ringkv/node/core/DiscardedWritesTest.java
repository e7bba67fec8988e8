package io.ringkv.node.core;

import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.util.List;

/** n1 has started term 7 from position 5.1, and n3 reports position 5.2. */
class DiscardedWritesTest {
    private static final StoredKey DISCARDED = new StoredKey(new byte[] {1}, null, List.of());

    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    private void replicaIsAhead() {
        node.becomesPrimary();
        node.client(Messages.put("a"));
        node.push(view(7, 7, "n1", "n1"));
        node.promiseFrom("n2", new SlotReport(SLOT, 5, 1, false, false, node.core.digest(SLOT)));
        List<Request> earlier = node.sentTo("n3", Verb.DIGEST);
        earlier.forEach(query -> node.replies("n3", query, Reply.ok()));
        node.seconds(0.3);
        byte[] report = SlotReport.encode(List.of(new SlotReport(SLOT, 5, 2, false, false, 9)));
        node.replies("n3", node.newestTo("n3", Verb.DIGEST), Reply.ok().withBlock(report));
    }

    private TransferChunk sentAfter(Reply reply) {
        replicaIsAhead();
        Request query = node.newestTo("n3", Verb.FETCH_SLOT);
        assertThat(query.option(Option.VERSION)).isEqualTo("5.1");
        node.replies("n3", query, reply);
        assertThat(node.memory.used(Purpose.SCANS)).isZero();
        return sent();
    }

    private TransferChunk sent() {
        return TransferChunk.decode(node.newestTo("n3", Verb.SYNC_SLOT).requiredValue());
    }

    private static Reply discardedWith(SlotWatermarks marks) {
        return Reply.ok()
                .withBlock(new TransferChunk(true, 2, 9, marks, 0, null, null, List.of(DISCARDED))
                        .encode());
    }

    @Test
    void a_key_that_only_the_replica_has_is_deleted() {
        TransferChunk chunk = sentAfter(discardedWith(SlotWatermarks.NONE));
        assertThat(chunk.incremental()).isTrue();
        assertThat(chunk.keys()).singleElement().usingRecursiveComparison().isEqualTo(DISCARDED);
    }

    @Test
    void a_discarded_session_floor_needs_a_full_sync() {
        assertThat(sentAfter(discardedWith(SlotWatermarks.NONE.withFloor(1))).incremental())
                .isFalse();
    }

    @Test
    void a_discarded_purge_needs_a_full_sync() {
        SlotWatermarks purged = SlotWatermarks.NONE.withPurged(new Version(5, 1));
        assertThat(sentAfter(discardedWith(purged)).incremental()).isFalse();
    }

    @Test
    void a_replica_that_refuses_the_query_gets_a_full_sync() {
        assertThat(sentAfter(Reply.error(ErrorCode.STALE_EPOCH, "no valid copy"))
                        .incremental())
                .isFalse();
    }
}
