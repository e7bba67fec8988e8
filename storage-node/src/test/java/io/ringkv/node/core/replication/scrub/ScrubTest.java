package io.ringkv.node.core.replication.scrub;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.Messages.record;
import static io.ringkv.node.core.Messages.replicate;
import static io.ringkv.node.core.Messages.termBump;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.slot.SlotDigest;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** A scrub of the only slot: n1 is its primary in term 5, or a replica of n2. */
public class ScrubTest {
    private static final byte[] KEY = ScriptedNode.KEY.getBytes(StandardCharsets.UTF_8);

    private static ScriptedNode replica() {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));
        node.requestFrom("n2", termBump(0, 5, 0, 0));
        return node;
    }

    /** Returns a primary whose two replicas are in sync. */
    public static ScriptedNode primary() {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));
        node.becomesPrimary();
        node.seconds(0.3);
        Request digest = node.newestTo("n3", Verb.DIGEST);
        node.replies("n3", digest, replyOf(new SlotReport(SLOT, 0, 0, false, false, 0)));
        node.acknowledges("n3", 1);
        node.client(put("a"));
        node.acknowledges("n2", 2);
        node.acknowledges("n3", 2);
        return node;
    }

    static Reply replyOf(SlotReport... reports) {
        return Reply.ok().withBlock(SlotReport.encode(List.of(reports)));
    }

    static SlotReport reportOf(long term, long position, long digest) {
        return new SlotReport(SLOT, term, position, false, false, digest);
    }

    static long digestOf(long sequence) {
        return SlotDigest.of(new Key(SLOT, KEY), new Version(5, sequence));
    }

    static Reply repair(ScriptedNode node, String word) {
        return node.send(9, Request.builder(Verb.REPAIR).argument(word).build());
    }

    private static void damage(ScriptedNode node, Consumer<StoreBatch> change) {
        try (StoreBatch batch = node.store.newBatch()) {
            change.accept(batch);
            node.store.write(batch);
        }
    }

    static void loseTheRow(ScriptedNode node) {
        damage(node, batch -> batch.delete(RowSpace.DATA, SLOT, KEY));
    }

    private static Request digestRequest(ScriptedNode node, String peer) {
        Request digestRequest = node.newestTo(peer, Verb.DIGEST);
        assertThat(digestRequest.option(Option.MODE)).isEqualTo("rows");
        return digestRequest;
    }

    private static void scrubOneWrite(ScriptedNode node, SlotReport ofN2, SlotReport ofN3) {
        repair(node, "START");
        node.seconds(0.1);
        node.replies("n2", digestRequest(node, "n2"), replyOf(ofN2));
        node.replies("n3", digestRequest(node, "n3"), replyOf(ofN3));
        node.seconds(0.1);
    }

    private static void assertOutcome(
            ScriptedNode node, int match, int repaired, int notComparable) {
        Reply status = repair(node, "STATUS");
        assertThat(status.field("state")).isEqualTo("idle");
        assertThat(status.longField("checked", -1)).isEqualTo(1);
        assertThat(status.longField("match", -1)).isEqualTo(match);
        assertThat(status.longField("repaired", -1)).isEqualTo(repaired);
        assertThat(status.longField("not-comparable", -1)).isEqualTo(notComparable);
    }

    // ---- the replica

    private static List<SlotReport> rowDigests(ScriptedNode node, String sender, long term) {
        SlotTerms digestRequest = new SlotTerms();
        digestRequest.add(SLOT, term);
        Request request = Request.builder(Verb.DIGEST)
                .option(Option.MODE, "rows")
                .value(digestRequest.encode())
                .build();
        return SlotReport.decode(node.requestFrom(sender, request).block());
    }

    @Test
    void a_replica_computes_the_digest_from_its_stored_rows() {
        ScriptedNode node = replica();
        node.requestFrom("n2", replicate(1, record(5, 1, "a")));
        assertThat(rowDigests(node, "n2", 5)).containsExactly(reportOf(5, 1, digestOf(1)));
        loseTheRow(node);
        assertThat(rowDigests(node, "n2", 5)).containsExactly(reportOf(5, 1, 0));
        assertThat(node.core.digest(SLOT)).as("from memory").isEqualTo(digestOf(1));
    }

    @Test
    void a_row_with_a_flipped_bit_counts_as_absent() {
        ScriptedNode node = replica();
        node.requestFrom("n2", replicate(1, record(5, 1, "a")));
        byte[] row = record(5, 1, "a").row().bytes().clone();
        row[row.length - 5] ^= 1;
        damage(node, batch -> batch.put(RowSpace.DATA, SLOT, KEY, row));
        assertThat(rowDigests(node, "n2", 5)).containsExactly(reportOf(5, 1, 0));
    }

    private static void fillBeyondTickBudget(ScriptedNode node) {
        damage(node, batch -> {
            for (int i = 0; i < 2_500; i++) {
                byte[] key = ("key" + i).getBytes(StandardCharsets.UTF_8);
                batch.put(RowSpace.DATA, SLOT, key, new byte[] {1});
            }
        });
    }

    @Test
    void a_large_slot_is_scanned_over_several_ticks_from_a_snapshot() {
        ScriptedNode node = replica();
        fillBeyondTickBudget(node);
        assertThatThrownBy(() -> rowDigests(node, "n2", 5)).hasMessageContaining("no answer");
        node.requestFrom("n2", replicate(1, record(5, 1, "a")));
        int before = node.network.repliesOn(ScriptedNode.from("n2")).size();
        node.seconds(0.02);
        List<Reply> replies = node.network.repliesOn(ScriptedNode.from("n2"));
        assertThat(replies).hasSize(before + 1);
        assertThat(SlotReport.decode(replies.get(before).block()))
                .containsExactly(reportOf(5, 0, 0));
    }

    @Test
    void nothing_more_is_read_for_a_primary_whose_connection_broke() {
        ScriptedNode node = replica();
        fillBeyondTickBudget(node);
        assertThatThrownBy(() -> rowDigests(node, "n2", 5)).hasMessageContaining("no answer");
        int before = node.network.repliesOn(ScriptedNode.from("n2")).size();
        node.disconnect(ScriptedNode.from("n2"));
        node.seconds(0.1);
        assertThat(node.network.repliesOn(ScriptedNode.from("n2"))).hasSize(before);
    }

    @Test
    void only_the_primary_of_the_term_gets_a_digest() {
        ScriptedNode node = replica();
        assertThat(rowDigests(node, "n3", 5)).isEmpty();
        assertThat(rowDigests(node, "n2", 4)).isEmpty();
    }

    // ---- the primary

    @Test
    void replicas_whose_rows_are_the_same_match() {
        ScriptedNode node = primary();
        scrubOneWrite(node, reportOf(5, 1, digestOf(1)), reportOf(5, 1, digestOf(1)));
        assertOutcome(node, 2, 0, 0);
        assertThat(repair(node, "STATUS").longField("rows", -1)).isEqualTo(1);
        assertThat(repair(node, "STATUS").longField("seconds-since", -1)).isZero();
    }

    @Test
    void a_diverged_replica_does_not_count_until_its_full_sync_completes() {
        ScriptedNode node = primary();
        scrubOneWrite(node, reportOf(5, 1, digestOf(1)), reportOf(5, 1, 0));
        assertThat(repair(node, "STATUS").field("state")).isEqualTo("running");
        assertThat(node.core.describe(SLOT)).contains("n3/d3 REPORT_REQUESTED");
        node.replies("n3", node.newestTo("n3", Verb.DIGEST), replyOf(reportOf(5, 1, digestOf(1))));
        List<Request> transfer = node.sentTo("n3", Verb.SYNC_SLOT);
        assertThat(transfer.get(transfer.size() - 1).has(Option.SLOT))
                .as("a full sync is sent although the reported digest matches")
                .isTrue();
        node.seconds(1);
        assertThat(repair(node, "STATUS").field("state")).isEqualTo("running");
        node.acknowledges("n3", 3);
        node.seconds(1);
        assertOutcome(node, 1, 1, 0);
    }

    /** n2 has applied a write that came after n1 had read its rows, or never got the previous write. */
    @Test
    void rows_of_another_position_or_term_are_not_comparable_even_if_they_are_equal() {
        ScriptedNode node = primary();
        scrubOneWrite(node, reportOf(5, 2, digestOf(1)), reportOf(4, 1, digestOf(1)));
        for (int i = 0; i < 10; i++) {
            node.seconds(0.6);
            node.replies("n2", digestRequest(node, "n2"), replyOf(reportOf(5, 2, digestOf(1))));
            node.replies("n3", digestRequest(node, "n3"), replyOf());
        }
        node.seconds(0.6);
        assertOutcome(node, 0, 0, 2);
    }

    @Test
    void a_concurrent_write_does_not_change_the_compared_position() {
        ScriptedNode node = primary();
        repair(node, "START");
        node.seconds(0.1);
        Request ofN2 = digestRequest(node, "n2");
        node.client(put("b"));
        node.replies("n2", ofN2, replyOf(reportOf(5, 1, digestOf(1))));
        node.replies("n3", digestRequest(node, "n3"), replyOf(reportOf(5, 1, digestOf(1))));
        node.seconds(0.1);
        assertOutcome(node, 2, 0, 0);
    }

    @Test
    void a_disconnected_replica_is_not_comparable() {
        ScriptedNode node = primary();
        repair(node, "START");
        node.seconds(0.1);
        node.replies("n2", digestRequest(node, "n2"), replyOf(reportOf(5, 1, digestOf(1))));
        node.disconnect(node.to("n3"));
        node.seconds(6);
        assertOutcome(node, 1, 0, 1);
    }

    @Test
    void a_slot_that_another_node_serves_now_is_not_comparable() {
        ScriptedNode node = primary();
        repair(node, "START");
        node.seconds(0.1);
        Request ofN2 = digestRequest(node, "n2");
        node.push(view(6, 6, "n2", "n2"));
        node.replies("n2", ofN2, replyOf(reportOf(5, 1, digestOf(1))));
        node.seconds(6);
        assertOutcome(node, 0, 0, 1);
    }

    @Test
    void a_primary_with_corrupt_rows_repairs_no_replica_and_exits() {
        ScriptedNode node = primary();
        loseTheRow(node);
        scrubOneWrite(node, reportOf(5, 1, digestOf(1)), reportOf(5, 1, digestOf(1)));
        assertThat(node.corruptionReason()).contains("slot " + SLOT).contains("up to 5.1");
        assertThat(node.core.describe(SLOT)).contains("n2/d2 IN_SYNC").contains("n3/d3 IN_SYNC");
        assertThat(repair(node, "START").errorCode()).isEqualTo("STORE_ERROR");
    }

    @Test
    void a_second_scrub_is_refused_while_one_runs() {
        ScriptedNode node = primary();
        assertThat(repair(node, "start").longField("sweep", -1)).isEqualTo(1);
        Reply refused = repair(node, "START");
        assertThat(refused.errorCode()).isEqualTo("BAD_ARGUMENT");
        assertThat(refused.text()).contains("sweep 1").contains("still runs");
        assertThat(repair(node, "STOP").text()).contains("REPAIR takes STATUS or START");
    }

    @Test
    void a_scrub_starts_automatically_within_a_minute_and_again_after_the_interval() {
        ScriptedNode node = primary();
        assertThat(repair(node, "STATUS").longField("sweep", -1)).isZero();
        node.seconds(62);
        Reply status = repair(node, "STATUS");
        assertThat(status.longField("sweep", -1)).isEqualTo(1);
        assertThat(status.field("pace")).isEqualTo("leisure");
        assertThat(repair(node, "START").field("pace")).isEqualTo("full");
    }
}
