package io.ringkv.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.util.List;

/** n1 as a replica, with a Redis Cluster client that follows redirects. */
class ClusterClientTest {
    private static View view(long epoch, String primary, int clusterPort) {
        View plain = TestViews.view(epoch, epoch, primary, primary);
        List<Member> members = plain.members().stream()
                .map(member -> member.withClusterPort(clusterPort))
                .toList();
        return new View("c", "", epoch, 3, 100, members, plain.assignedSlots(), EpochGaps.NONE);
    }

    /** Returns a node whose term has had time to propagate to all nodes. */
    private static ScriptedNode nodeWithPropagatedTerm(View view) {
        ScriptedNode node = ScriptedNode.in(view);
        node.seconds(1);
        return node;
    }

    private static Request.Builder followingRedirects(Request.Builder request) {
        return request.option(Option.FORWARDED);
    }

    private static void assertRedirectedTo(String node, Reply reply) {
        assertThat(reply.errorCode()).isEqualTo("NOT_PRIMARY");
        assertThat(reply.longField("slot", -1)).isEqualTo(ScriptedNode.SLOT);
        assertThat(reply.field("cluster-addr")).isEqualTo(node + ":15000");
    }

    @Test
    void a_client_is_redirected_to_the_cluster_port_of_the_primary() {
        ScriptedNode node = nodeWithPropagatedTerm(view(5, "n2", 15_000));
        node.client(followingRedirects(Messages.put("a")));
        assertRedirectedTo("n2", node.lastClientReply());
        assertThat(node.sentTo("n2", Verb.PUT)).isEmpty();
    }

    @Test
    void a_request_to_a_primary_without_a_cluster_port_is_forwarded() {
        ScriptedNode node = nodeWithPropagatedTerm(view(5, "n2", 0));
        node.client(followingRedirects(Messages.put("a")));
        ScriptedNode.Forward forwarded = node.newestForwardTo("n2");
        node.replies("n2", forwarded, Reply.ok().with("v", "5.1"));
        assertThat(node.lastClientReply().field("v")).isEqualTo("5.1");
    }

    @Test
    void while_the_primary_cannot_be_reached_a_client_waits_for_the_next_one() {
        ScriptedNode node = nodeWithPropagatedTerm(view(5, "n2", 15_000));
        node.disconnect(node.to("n2"));
        node.client(followingRedirects(Messages.put("a")));
        assertThat(node.clientReplies()).isEmpty();
        node.push(view(6, "n3", 15_000));
        assertThat(node.forwardedTo("n3")).hasSize(1);
    }

    /** The new primary may not know the term yet, and would redirect the client back. */
    @Test
    void in_a_term_that_has_just_begun_requests_are_forwarded() {
        ScriptedNode node = nodeWithPropagatedTerm(view(5, "n2", 15_000));
        node.push(view(6, "n3", 15_000));
        node.client(followingRedirects(Messages.put("a")));
        ScriptedNode.Forward forwarded = node.newestForwardTo("n3");
        node.replies("n3", forwarded, Reply.ok().with("v", "6.1"));
        assertThat(node.lastClientReply().isOk()).isTrue();
        node.seconds(1);
        node.client(followingRedirects(Messages.put("b")));
        assertRedirectedTo("n3", node.lastClientReply());
    }

    @Test
    void the_view_reply_names_the_replying_node() {
        ScriptedNode node = ScriptedNode.in(view(5, "n2", 15_000));
        Reply reply = node.send(9, Request.of(Verb.GET_VIEW));
        assertThat(reply.field("node")).isEqualTo("n1");
        assertThat(reply.field("cluster-port")).isEqualTo("0");
    }
}
