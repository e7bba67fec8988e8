package io.ringkv.node.core;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;

/** A copy of n2's data directory was started elsewhere, and identifies itself as n2. */
class DuplicateNodeTest {
    private static final long DUPLICATE_CONNECTION = 900;

    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));

    private Reply helloFromDuplicate() {
        node.turn(() -> node.core.accepted(node.now(), DUPLICATE_CONNECTION));
        return node.send(DUPLICATE_CONNECTION, Messages.hello("n2", 77));
    }

    private boolean confirmsToN2() {
        return node.requestFrom("n2", Messages.confirm(5, 1)).isOk();
    }

    @Test
    void a_duplicate_is_refused_while_the_original_node_is_connected() {
        Reply refusal = helloFromDuplicate();
        assertThat(refusal.errorCode()).isEqualTo("STARTING");
        assertThat(refusal.text()).contains("n2 runs at n2:5000").contains("copy");
        assertThat(confirmsToN2()).isTrue();
    }

    @Test
    void a_restarted_node_is_admitted_once_its_previous_incarnation_is_disconnected() {
        node.disconnect(node.to("n2"));
        assertThat(helloFromDuplicate().isOk()).isTrue();
    }

    @Test
    void a_node_that_is_refused_as_a_duplicate_logs_the_reason() {
        long to = node.to("n3");
        node.disconnect(to);
        node.seconds(1);
        long again = node.to("n3");
        node.turn(() -> node.core.connected(node.now(), again));
        Reply refusal = Reply.error(ErrorCode.STARTING, "n1 runs elsewhere");
        node.turn(() -> node.core.reply(node.now(), again, refusal.withTag("h")));
        assertThat(node.journal).contains("n3 refuses this node: n1 runs elsewhere");
    }
}
