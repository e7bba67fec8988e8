package io.ringkv.node.core.cluster.coordinator;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.config.Durability;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A node that knows one coordinator, which may or may not be the leader. */
class CoordinatorLinkTest {
    private static final Reply REDIRECT = Reply.error(
                    ErrorCode.NOT_LEADER, "c2 leads; nothing was changed. Ask that one")
            .with("addr", "c2:5000");

    private final ScriptedNode node = new ScriptedNode();

    private long connectCount(String address) {
        return node.network.connects().values().stream().filter(address::equals).count();
    }

    @Test
    void a_redirected_node_registers_with_the_leader_at_once() {
        node.turn(() -> node.core.connected(node.now(), node.coordinator()));
        node.coordinatorReplies(node.toCoordinator(Verb.REGISTER_NODE), REDIRECT);
        long leader = node.network.openedTo("c2:5000");
        assertThat(node.network.closed()).contains(node.coordinator());
        node.turn(() -> node.core.connected(node.now(), leader));
        assertThat(node.network.requestsOn(leader))
                .extracting(request -> request.verb())
                .containsExactly(Verb.HELLO, Verb.REGISTER_NODE, Verb.SUBSCRIBE_VIEW);
    }

    @Test
    void a_deposed_leader_redirects_its_nodes_at_their_next_heartbeat() {
        node.register(7);
        node.seconds(0.6);
        node.coordinatorReplies(node.toCoordinator(Verb.HEARTBEAT), REDIRECT);
        assertThat(connectCount("c2:5000")).isEqualTo(1);
    }

    @Test
    void a_peer_is_reported_as_unconnected_only_after_a_connection_to_it_has_failed() {
        node.register(view(5, 5, "n1", "n1"));
        node.seconds(0.6);
        assertThat(node.toCoordinator(Verb.HEARTBEAT).has(Option.UNCONNECTED)).isFalse();
        node.disconnect(node.to("n2"));
        node.seconds(0.6);
        assertThat(node.toCoordinator(Verb.HEARTBEAT).option(Option.UNCONNECTED))
                .isEqualTo("n2");
    }

    @Test
    void a_not_leader_error_without_a_target_reconnects_after_a_delay() {
        node.register(7);
        node.seconds(0.6);
        node.coordinatorReplies(
                node.toCoordinator(Verb.HEARTBEAT),
                Reply.error(ErrorCode.NOT_LEADER, "nobody leads"));
        assertThat(connectCount("coordinator:5000")).isEqualTo(1);
        node.seconds(0.2);
        assertThat(connectCount("coordinator:5000")).isEqualTo(2);
    }

    @Test
    void a_redirect_loop_is_rate_limited() {
        node.turn(() -> node.core.connected(node.now(), node.coordinator()));
        for (int i = 0; i < 300; i++) {
            long newest = node.network.opened();
            node.turn(() -> node.core.connected(node.now(), newest));
            node.network.requestsOn(newest).stream()
                    .filter(request -> request.verb() == Verb.REGISTER_NODE)
                    .forEach(request -> node.turn(() ->
                            node.core.reply(node.now(), newest, REDIRECT.withTag(request.tag()))));
            node.seconds(0.01);
        }
        assertThat(node.network.connects().size()).isBetween(10, 40);
    }

    /** The coordinator that the node tried last replies to its registration. */
    private void replyToRegistration(ScriptedNode subject, Reply refusal) {
        long newest = subject.network.opened();
        subject.turn(() -> subject.core.connected(subject.now(), newest));
        Request register = subject.network.requestsOn(newest).get(1);
        subject.turn(
                () -> subject.core.reply(subject.now(), newest, refusal.withTag(register.tag())));
    }

    private static ScriptedNode nodeWithTwoCoordinators() {
        return new ScriptedNode(TestConfigs.of(List.of("c1", "c2"), "", Durability.OS));
    }

    @Test
    void unreachable_coordinators_are_logged_once_all_were_tried() {
        ScriptedNode subject = nodeWithTwoCoordinators();
        subject.disconnect(subject.network.opened());
        subject.seconds(1);
        assertThat(subject.journal).isEmpty();
        subject.disconnect(subject.network.opened());
        assertThat(subject.journal).hasSize(1);
        assertThat(subject.journal.get(0))
                .startsWith("no coordinator answers at [c1:5000, c2:5000]");
    }

    @Test
    void a_lost_coordinator_is_not_logged_while_another_may_respond() {
        ScriptedNode subject = nodeWithTwoCoordinators();
        replyToRegistration(subject, Reply.ok().with("epoch", 0));
        subject.disconnect(subject.network.opened());
        subject.seconds(1);
        assertThat(subject.journal).containsExactly("registered with a coordinator as n1");
    }

    @Test
    void alternating_refusals_are_logged_once_each() {
        ScriptedNode subject = nodeWithTwoCoordinators();
        for (int i = 0; i < 20; i++) {
            replyToRegistration(
                    subject, Reply.error(ErrorCode.STARTING, i % 2 == 0 ? "first" : "second"));
            subject.seconds(0.5);
        }
        assertThat(subject.journal)
                .containsExactly("not registered: first", "not registered: second");
    }

    /** Returns a view in which every slot is assigned. */
    private static View viewWithAllSlots() {
        View singleSlotView = TestViews.view(7, 1, "n1", "n1");
        View.AssignedSlots all = new View.AssignedSlots(
                singleSlotView.assignedSlots().get(0).assignment(), SlotSet.parse("0-16383"));
        return new View("c", "", 7, 3, 100, singleSlotView.members(), List.of(all), EpochGaps.NONE);
    }

    @Test
    void the_status_explains_a_redirect_loop() {
        node.register(7);
        node.push(viewWithAllSlots());
        node.disconnect(node.coordinator());
        node.seconds(0.5);
        for (int i = 0; i < 4; i++) {
            replyToRegistration(node, REDIRECT.with("node", "c2"));
        }
        Reply status = node.send(1, Request.of(Verb.STATUS));
        assertThat(status.items().toString())
                .contains("not registered yet: c2:5000 redirects this node to coordinator c2 at"
                        + " c2:5000, which leads")
                .doesNotContain("Ask that one");
    }

    @Test
    void before_it_has_joined_its_status_says_what_it_waits_for() {
        replyToRegistration(node, Reply.error(ErrorCode.STARTING, "nobody leads"));
        Reply status = node.send(1, Request.of(Verb.STATUS));
        assertThat(status.field("health")).isEqualTo("UNAVAILABLE");
        assertThat(status.items().toString())
                .contains("has not joined its cluster yet", "not registered: nobody leads")
                .doesNotContain("0 of 0");
    }

    /** The HELLO that a node sends to an address where it expects a coordinator. */
    private static Request helloToCoordinator() {
        return Request.builder(Verb.HELLO)
                .option(Option.ROLE, "node")
                .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                .option(Option.NODE, "n9")
                .option(Option.TO, "coordinator")
                .option(Option.INCARNATION, 9)
                .option(Option.DATA_ID, "d9")
                .argument("1")
                .build();
    }

    @Test
    void a_node_that_mistakes_this_node_for_a_coordinator_is_redirected() {
        node.turn(() -> node.core.accepted(node.now(), 909));
        Reply first = node.send(909, helloToCoordinator());
        assertThat(first.errorCode()).isEqualTo("NOT_LEADER");
        assertThat(first.field("addr")).isEqualTo("coordinator:5000");
        node.register(7);
        assertThat(node.send(909, helloToCoordinator()).field("addr"))
                .isEqualTo("coordinator:5000");
        Request hello = Request.builder(Verb.HELLO)
                .option(Option.ROLE, "node")
                .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                .option(Option.NODE, "n9")
                .option(Option.TO, "n7")
                .option(Option.INCARNATION, 9)
                .option(Option.DATA_ID, "d9")
                .argument("1")
                .build();
        assertThat(node.send(909, hello).errorCode()).isEqualTo("WRONG_CLUSTER");
    }
}
