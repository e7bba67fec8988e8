package io.ringkv.node.core.execution.read;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.member;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.scripted.ScriptedNetwork;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A primary that serves reads under leases, and a replica that grants them (rule E6). */
class LeasesTest {
    // ---- n1 as the primary of the slot, in term 5

    private final ScriptedNode primary =
            new ScriptedNode(TestConfigs.readingByLeases()).joined(view(5, 5, "n1", "n1"));

    private void grantLease(String id) {
        Request confirm = primary.newestTo(id, Verb.CONFIRM);
        assertThat(confirm.option(Option.MODE)).isEqualTo("lease");
        primary.replies(
                id,
                confirm,
                Reply.ok()
                        .with("round", confirm.longOption(Option.ROUND, 0))
                        .with("lease", confirm.longOption(Option.EPOCH, 0)));
    }

    private int confirmCount() {
        return primary.sentTo("n2", Verb.CONFIRM).size();
    }

    /** The first read waits for its confirmation, which grants a lease. */
    private void acquireLease() {
        primary.becomesPrimary();
        primary.client(get());
        assertThat(primary.clientReplies()).isEmpty();
        grantLease("n2");
        assertThat(primary.clientReplies()).hasSize(1);
    }

    @Test
    void reads_are_served_at_once_without_a_confirm() {
        acquireLease();
        int asked = confirmCount();
        primary.client(get());
        primary.client(get());
        assertThat(primary.clientReplies()).hasSize(3);
        assertThat(confirmCount()).isEqualTo(asked);
    }

    @Test
    void a_lease_that_is_in_use_is_renewed_before_it_ends() {
        acquireLease();
        int asked = confirmCount();
        for (int i = 0; i < 10; i++) {
            primary.seconds(0.15);
            primary.client(get());
            assertThat(primary.clientReplies()).hasSize(i + 2);
            grantLease("n2");
        }
        assertThat(confirmCount() - asked).isBetween(4, 7);
    }

    @Test
    void a_lease_counts_from_when_it_was_requested() {
        primary.becomesPrimary();
        primary.client(get());
        Request confirm = primary.newestTo("n2", Verb.CONFIRM);
        primary.seconds(0.25);
        primary.replies(
                "n2",
                confirm,
                Reply.ok().with("round", confirm.longOption(Option.ROUND, 0)).with("lease", 5));
        primary.seconds(0.2);
        primary.client(get());
        assertThat(primary.clientReplies()).hasSize(1);
    }

    @Test
    void a_lease_does_not_cover_a_later_term() {
        acquireLease();
        primary.push(view(6, 6, "n1", "n1"));
        primary.promiseFrom("n2", new SlotReport(SLOT, 5, 0, false, false, 0));
        primary.acknowledges("n2", 2);
        primary.client(get());
        assertThat(primary.clientReplies()).hasSize(1);
        grantLease("n2");
        assertThat(primary.clientReplies()).hasSize(2);
    }

    @Test
    void leases_are_released_before_a_handoff() {
        acquireLease();
        primary.turn(() -> primary.core.shutDown(primary.now(), 0, () -> {}));
        primary.seconds(0.02);
        assertThat(primary.newestTo("n2", Verb.CONFIRM).option(Option.MODE)).isNull();
    }

    @Test
    void a_released_lease_stays_invalid_if_it_is_granted_late() {
        boolean[] handingOff = {false};
        Leases leases = new Leases(TestConfigs.readingByLeases());
        leases.suspendWhile(() -> handingOff[0]);
        Peer peer = new Peer(
                new ScriptedNetwork(),
                "n2",
                new MemoryBudget(1 << 20).openAccount().reservation(Purpose.REPLICATION));
        assertThat(leases.onConfirmSent(100)).isTrue();
        assertThat(leases.onConfirmSent(200)).isTrue();
        peer.acceptLease(new Peer.Lease(100, 5));
        leases.endTurn(300);
        assertThat(leases.useIfValid(peer, 5)).isTrue();
        handingOff[0] = true;
        assertThat(leases.isConfirmDue(200)).isTrue();
        assertThat(leases.onConfirmSent(300)).isFalse();
        peer.acceptLease(new Peer.Lease(200, 5));
        assertThat(leases.useIfValid(peer, 5)).isFalse();
        handingOff[0] = false;
        assertThat(leases.onConfirmSent(400)).isTrue();
        peer.acceptLease(new Peer.Lease(400, 5));
        assertThat(leases.useIfValid(peer, 5)).isTrue();
    }

    // ---- n1 as a replica, of n2 in term 5 and of n3 in term 6

    private final ScriptedNode replica = ScriptedNode.in(view(5, 5, "n2", "n2"));

    private Reply sendConfirm(long round, boolean requestsLease) {
        Request.Builder confirm = Request.builder(Verb.CONFIRM)
                .tag("c")
                .option(Option.EPOCH, 5)
                .option(Option.ROUND, round);
        return replica.requestFrom(
                "n2", (requestsLease ? confirm.option(Option.MODE, "lease") : confirm).build());
    }

    private void slotGoesFromN2ToN3(ScriptedNode node) {
        View next = view(6, 6, "n3", "n2");
        node.push(new View(
                next.clusterId(),
                next.clusterName(),
                next.epoch(),
                next.replicas(),
                next.virtualNodes(),
                List.of(member("n1"), member("n2", MemberState.UP, 6), member("n3")),
                next.assignedSlots(),
                next.gaps()));
    }

    private static boolean grantsPromise(ScriptedNode node) {
        SlotTerms asked = new SlotTerms();
        asked.add(SLOT, 6);
        Reply reply = node.requestFrom(
                "n3",
                Request.builder(Verb.TAKE_OVER)
                        .option(Option.EPOCH, 6)
                        .value(asked.encode())
                        .build());
        byte[] reports = reply.block();
        return reports != null && !SlotReport.decode(reports).isEmpty();
    }

    @Test
    void no_promise_is_given_to_another_node_before_the_lease_expires() {
        assertThat(sendConfirm(1, true).field("lease")).isEqualTo("5");
        slotGoesFromN2ToN3(replica);
        replica.seconds(0.4);
        assertThat(grantsPromise(replica)).isFalse();
        replica.seconds(0.05);
        assertThat(grantsPromise(replica)).isTrue();
    }

    @Test
    void a_released_lease_is_not_waited_for() {
        sendConfirm(1, true);
        assertThat(sendConfirm(2, false).field("lease")).isNull();
        slotGoesFromN2ToN3(replica);
        assertThat(grantsPromise(replica)).isTrue();
    }

    @Test
    void after_a_restart_no_promise_is_given_for_one_lease_period() {
        ScriptedNode restarted =
                new ScriptedNode(TestConfigs.restarted()).joined(view(6, 6, "n3", "n3"));
        assertThat(grantsPromise(restarted)).isFalse();
        restarted.seconds(0.45);
        assertThat(grantsPromise(restarted)).isTrue();
    }
}
