package io.ringkv.node.core.cluster.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestViews;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Gossip on the wire, between node n1 and its peers n2 and n3. */
class GossipLinkTest {
    private static final long CLIENT_CONNECTION = 900;

    private final ScriptedNode node = ScriptedNode.in(TestViews.view(17, 17, "n2", "n2"));

    private static Request gossip(String from, long epoch, String lines) {
        return Request.builder(Verb.GOSSIP)
                .option(Option.NODE, from)
                .option(Option.EPOCH, epoch)
                .value(lines.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Lets time pass while all peers but the silent one reply to gossip. */
    private void runWithSilentPeer(String silent, double seconds) {
        for (int i = 0; i < seconds * 100; i++) {
            int n2 = node.sentTo("n2", Verb.GOSSIP).size();
            int n3 = node.sentTo("n3", Verb.GOSSIP).size();
            node.seconds(0.01);
            answer("n2", n2, silent);
            answer("n3", n3, silent);
        }
    }

    private void answer(String peer, int from, String silent) {
        List<Request> sent = node.sentTo(peer, Verb.GOSSIP);
        for (Request request : sent.subList(from, sent.size())) {
            if (!peer.equals(silent)) {
                node.replies(peer, request, new GossipMessage(peer, 17, List.of()).reply());
            }
        }
    }

    @Test
    void gossip_carries_the_epoch_and_the_members() {
        node.seconds(1.1);
        Request sent = node.newestTo("n2", Verb.GOSSIP);
        assertThat(sent.option(Option.NODE)).isEqualTo("n1");
        assertThat(sent.option(Option.EPOCH)).isEqualTo("17");
        assertThat(text(sent.requiredValue()).lines())
                .contains("n1 start=1 inc=0 addr=n1:5000 state=alive")
                .contains("n3 start=3 inc=0 addr=n3:5000 state=alive");
    }

    @Test
    void a_gossip_message_gets_a_gossip_message_as_its_reply() {
        Reply reply = node.requestFrom(
                "n2", gossip("n2", 17, "n1 start=1 inc=0 addr=x:1 state=suspect by=n2"));
        assertThat(reply.field("epoch")).isEqualTo("17");
        assertThat(reply.block()).isNotNull();
        assertThat(GossipMessage.of(reply).entries().get(0))
                .isEqualTo(new GossipEntry("n1", 1, 1, "n1:5000", List.of()));
    }

    @Test
    void a_newer_view_is_fetched_from_a_peer_that_has_it() {
        node.requestFrom("n3", gossip("n3", 18, ""));
        node.seconds(0.3);
        Request fetch = node.newestTo("n3", Verb.GET_VIEW);
        assertThat(fetch.option(Option.IF_NEWER)).isEqualTo("17");
        node.replies("n3", fetch, ViewReplies.view(TestViews.view(18, 18, "n3", "n3"), 17));
        assertThat(node.core.epoch()).isEqualTo(18);
    }

    @Test
    void a_second_peer_is_asked_for_the_view_only_if_the_first_is_slow() {
        Reply refusal = Reply.error(ErrorCode.STALE_EPOCH, "").with("epoch", 18);
        node.replies("n2", node.newestTo("n2", Verb.CONFIRM), refusal);
        node.replies("n3", node.newestTo("n3", Verb.CONFIRM), refusal);
        assertThat(node.sentTo("n3", Verb.GET_VIEW)).isEmpty();
        node.seconds(0.6);
        node.replies("n3", node.newestTo("n3", Verb.CONFIRM), refusal);
        assertThat(node.sentTo("n3", Verb.GET_VIEW)).hasSize(1);
    }

    @Test
    void a_view_of_another_cluster_is_ignored() {
        node.requestFrom("n3", gossip("n3", 18, ""));
        node.seconds(0.3);
        Request fetch = node.newestTo("n3", Verb.GET_VIEW);
        View view = TestViews.view(18, 18, "n3", "n3");
        View other = new View(
                "other", "", 18, 3, 100, view.members(), view.assignedSlots(), EpochGaps.NONE);
        node.replies("n3", fetch, ViewReplies.view(other, 17));
        assertThat(node.core.epoch()).isEqualTo(17);
    }

    @Test
    void a_node_that_fails_direct_and_indirect_probes_is_reported_in_the_heartbeat() {
        runWithSilentPeer("n3", 1.7);
        Request probe = node.newestTo("n2", Verb.PROBE);
        assertThat(probe.arguments()).hasSize(2);
        assertThat(probe.argument(0)).isEqualTo("n3");
        assertThat(node.toCoordinator(Verb.HEARTBEAT).has(Option.SUSPECTS)).isFalse();
        node.replies("n2", probe, Reply.ok().with("reachable", "0"));
        node.coordinatorReplies(node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 17));
        node.seconds(0.6);
        assertThat(node.toCoordinator(Verb.HEARTBEAT).option(Option.SUSPECTS)).isEqualTo("n3");
    }

    @Test
    void a_probe_with_an_invalid_port_is_refused() {
        for (String port : List.of("0", "65536", "-1", "abc", "999999")) {
            Request probe = Request.builder(Verb.PROBE)
                    .argument("127.0.0.1")
                    .argument(port)
                    .build();
            assertThat(node.requestFrom("n2", probe).errorCode()).isEqualTo("BAD_ARGUMENT");
            assertThat(node.send(CLIENT_CONNECTION, probe).errorCode()).isEqualTo("NOT_AUTHORIZED");
        }
    }

    @Test
    void a_session_is_created_at_the_time_that_most_clocks_agree_on() {
        node.seconds(1.1);
        for (String peer : List.of("n2", "n3")) {
            Reply answer = new GossipMessage(peer, 17, List.of()).reply().with("clock", 5_000_000);
            node.replies(peer, node.newestTo(peer, Verb.GOSSIP), answer);
        }
        Request hello = Request.builder(Verb.HELLO).argument("1").build();
        assertThat(node.send(CLIENT_CONNECTION, hello).field("session")).startsWith("5000000-");
        assertThat(node.requestFrom("n2", gossip("n2", 17, "")).field("clock")).isNotNull();
    }

    @Test
    void a_peer_with_a_malformed_reply_still_counts_as_alive() {
        int earlier = node.sentTo("n3", Verb.GOSSIP).size();
        for (int i = 0; i < 22 && node.sentTo("n3", Verb.GOSSIP).size() == earlier; i++) {
            node.seconds(0.05);
        }
        for (String peer : List.of("n2", "n3")) {
            byte[] malformed = "n9 is well".getBytes(StandardCharsets.UTF_8);
            node.replies(peer, node.newestTo(peer, Verb.GOSSIP), Reply.ok().withBlock(malformed));
        }
        node.seconds(0.6);
        assertThat(node.sentTo("n2", Verb.PROBE)).isEmpty();
    }

    @Test
    void anybody_may_see_the_table() {
        node.requestFrom("n2", gossip("n2", 17, "n3 start=3 inc=2 addr=x:1 state=suspect by=n2"));
        node.seconds(0.5);
        Reply table = node.send(CLIENT_CONNECTION, Request.of(Verb.GOSSIP));
        assertThat(table.field("node")).isEqualTo("n1");
        assertThat(table.items())
                .extracting(item -> item.word(0))
                .containsExactly("n1", "n2", "n3");
        assertThat(table.items().get(2).toString())
                .startsWith("* n3 addr=n3:5000 start=3 inc=2 epoch=0 state=suspect by=n2 age-ms=");
    }

    @Test
    void only_a_node_may_send_gossip() {
        Request message = gossip("n2", 17, "n3 start=3 inc=0 addr=x:1 state=suspect by=n2");
        assertThat(node.send(CLIENT_CONNECTION, message).isError(ErrorCode.NOT_AUTHORIZED))
                .isTrue();
    }

    @Test
    void a_malformed_line_is_refused_with_an_example() {
        Reply refusal = node.requestFrom("n2", gossip("n2", 17, "n3 is dead"));
        assertThat(refusal.isError(ErrorCode.SYNTAX)).isTrue();
        assertThat(refusal.text()).contains("n3 is dead").contains("state=alive");
    }
}
