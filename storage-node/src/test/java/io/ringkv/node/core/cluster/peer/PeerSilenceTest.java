package io.ringkv.node.core.cluster.peer;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.Messages;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.Collections;

/** Heartbeats queue behind large messages, which must not make a peer look dead. */
class PeerSilenceTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));
    private final long connection = node.to("n2");

    @Test
    void a_peer_is_alive_while_its_long_reply_arrives() {
        for (int second = 0; second < 10; second++) {
            node.turn(() -> node.core.replyProgressed(node.now(), connection));
            node.seconds(1);
        }
        assertThat(node.network.closed()).doesNotContain(connection);

        node.seconds(2);
        assertThat(node.network.closed()).contains(connection);
    }

    @Test
    void a_large_request_extends_the_timeout_by_at_most_fifteen_seconds() {
        node.client(Request.builder(Verb.BATCH)
                .parts(Collections.nCopies(200_000, Messages.get().build())));

        node.seconds(16);
        assertThat(node.network.closed()).doesNotContain(connection);

        node.seconds(2);
        assertThat(node.network.closed()).contains(connection);
    }
}
