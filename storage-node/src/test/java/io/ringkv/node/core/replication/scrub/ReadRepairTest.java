package io.ringkv.node.core.replication.scrub;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;
import static io.ringkv.node.core.replication.scrub.ScrubTest.digestOf;
import static io.ringkv.node.core.replication.scrub.ScrubTest.loseTheRow;
import static io.ringkv.node.core.replication.scrub.ScrubTest.primary;
import static io.ringkv.node.core.replication.scrub.ScrubTest.repair;
import static io.ringkv.node.core.replication.scrub.ScrubTest.replyOf;
import static io.ringkv.node.core.replication.scrub.ScrubTest.reportOf;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.List;

/** Reads at level {@code all} of the only key: n1 is its primary in term 5, and n2 and n3 have it. */
class ReadRepairTest {
    private static final SlotReport INTACT = reportOf(5, 1, digestOf(1));
    private static final SlotReport WITHOUT_ROWS = reportOf(5, 1, 0);

    private final ScriptedNode node = primary();

    private void read(String level) {
        node.client(get().option(Option.LEVEL, level));
        node.seconds(0.05);
    }

    private List<Request> digestRequests(String peer) {
        return node.sentTo(peer, Verb.DIGEST).stream()
                .filter(request -> "rows".equals(request.option(Option.MODE)))
                .toList();
    }

    private void replyWith(String peer, SlotReport... reports) {
        List<Request> digestRequests = digestRequests(peer);
        node.replies(peer, digestRequests.get(digestRequests.size() - 1), replyOf(reports));
    }

    private void assertCounted(int match, int repaired, int notComparable) {
        List<Item> stats = node.send(9, Request.of(Verb.STATS)).items();
        assertThat(stats)
                .contains(
                        Item.of("read-match", "" + match),
                        Item.of("read-repaired", "" + repaired),
                        Item.of("read-not-comparable", "" + notComparable));
        Reply status = repair(node, "STATUS");
        assertThat(status.longField("read-match", -1)).isEqualTo(match);
        assertThat(status.longField("read-repaired", -1)).isEqualTo(repaired);
        assertThat(status.longField("read-not-comparable", -1)).isEqualTo(notComparable);
        assertThat(status.longField("match", -1))
                .as("the scrub's counter is unaffected")
                .isZero();
    }

    @Test
    void replicas_whose_rows_are_the_same_match() {
        read("all");
        replyWith("n2", INTACT);
        replyWith("n3", INTACT);
        node.seconds(0.1);
        assertCounted(2, 0, 0);
        assertThat(node.core.mismatchCount()).isZero();
    }

    @Test
    void exists_triggers_a_read_repair_too() {
        node.client(Request.builder(Verb.EXISTS)
                .argument(ScriptedNode.KEY)
                .option(Option.LEVEL, "all"));
        node.seconds(0.05);
        assertThat(digestRequests("n2")).hasSize(1);
    }

    @Test
    void reads_at_other_levels_and_writes_trigger_no_comparison() {
        read("quorum");
        read("one");
        node.client(get());
        node.client(put("b").option(Option.LEVEL, "all"));
        node.seconds(0.5);
        assertThat(digestRequests("n2")).isEmpty();
        assertThat(digestRequests("n3")).isEmpty();
    }

    @Test
    void the_reply_waits_for_no_comparison() {
        read("all");
        node.confirms("n2");
        assertThat(node.lastClientReply().status()).isEqualTo(Status.VALUE);
        assertCounted(0, 0, 0);
    }

    @Test
    void a_diverged_replica_does_not_count_until_its_full_sync_completes() {
        read("all");
        replyWith("n2", INTACT);
        replyWith("n3", WITHOUT_ROWS);
        node.seconds(0.1);
        assertThat(node.core.describe(SLOT)).contains("n3/d3 REPORT_REQUESTED");
        node.replies("n3", node.newestTo("n3", Verb.DIGEST), replyOf(INTACT));
        List<Request> transfer = node.sentTo("n3", Verb.SYNC_SLOT);
        assertThat(transfer.get(transfer.size() - 1).has(Option.SLOT)).isTrue();
        node.seconds(1);
        assertCounted(0, 0, 0);
        node.acknowledges("n3", 3);
        node.seconds(1);
        assertCounted(1, 1, 0);
        assertThat(node.core.mismatchCount()).isEqualTo(1);
    }

    @Test
    void rows_of_another_position_are_not_comparable_even_if_they_are_equal() {
        read("all");
        for (int i = 0; i < 10; i++) {
            replyWith("n2", INTACT);
            replyWith("n3", reportOf(5, 2, digestOf(1)));
            node.seconds(0.6);
        }
        assertCounted(1, 0, 1);
    }

    @Test
    void one_slot_is_compared_once_a_second_however_many_reads_there_are() {
        for (int i = 0; i < 10; i++) {
            read("all");
        }
        assertThat(digestRequests("n2")).hasSize(1);
        replyWith("n2", INTACT);
        replyWith("n3", INTACT);
        node.seconds(0.5);
        assertThat(digestRequests("n2")).hasSize(1);
        node.seconds(0.6);
        assertThat(digestRequests("n2")).hasSize(2);
        replyWith("n2", INTACT);
        replyWith("n3", INTACT);
        node.seconds(1.5);
        assertThat(digestRequests("n2")).hasSize(2);
        assertCounted(4, 0, 0);
    }

    @Test
    void a_scrub_that_finds_the_same_divergence_starts_no_second_transfer() {
        read("all");
        Request readRepairRequest = digestRequests("n3").get(0);
        replyWith("n2", INTACT);
        repair(node, "START");
        node.seconds(0.05);
        assertThat(digestRequests("n3")).hasSize(2);
        replyWith("n2", INTACT);
        replyWith("n3", WITHOUT_ROWS);
        node.seconds(0.05);
        node.replies("n3", readRepairRequest, replyOf(WITHOUT_ROWS));
        node.seconds(0.05);
        assertThat(node.core.mismatchCount()).isEqualTo(1);
    }

    @Test
    void a_primary_with_corrupt_rows_repairs_no_replica_and_exits() {
        loseTheRow(node);
        read("all");
        replyWith("n2", INTACT);
        replyWith("n3", INTACT);
        node.seconds(0.1);
        assertThat(node.corruptionReason()).contains("slot " + SLOT).contains("up to 5.1");
        assertThat(node.core.describe(SLOT)).contains("n2/d2 IN_SYNC").contains("n3/d3 IN_SYNC");
        assertThat(repair(node, "START").errorCode()).isEqualTo("STORE_ERROR");
        assertThat(repair(node, "STATUS").field("state")).isEqualTo("idle");
    }

    @Test
    void a_slot_that_another_node_serves_now_is_not_comparable() {
        read("all");
        Request requestToN2 = digestRequests("n2").get(0);
        node.push(view(6, 6, "n2", "n2"));
        node.replies("n2", requestToN2, replyOf(INTACT));
        node.seconds(6);
        assertCounted(0, 0, 1);
    }
}
