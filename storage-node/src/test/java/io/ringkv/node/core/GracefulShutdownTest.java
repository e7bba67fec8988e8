package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;

/** n1 is the active primary of the slot in term 5, with n2 in sync, and is asked to shut down gracefully. */
class GracefulShutdownTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));
    private final AtomicBoolean stopped = new AtomicBoolean();

    @BeforeEach
    void becomesPrimary() {
        node.becomesPrimary();
    }

    private void leave() {
        node.turn(() -> node.core.shutDown(node.now(), 0, () -> stopped.set(true)));
    }

    /** The coordinator hands the slot off to n2, as requested. */
    private void completeHandoff() {
        node.seconds(0.1);
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), Reply.ok());
        node.push(view(6, 6, "n2", "n2"));
        node.seconds(0.1);
    }

    private long heartbeats() {
        return node.network.requestsOn(node.coordinator()).stream()
                .filter(request -> request.verb() == Verb.HEARTBEAT)
                .count();
    }

    @Test
    void it_reports_leaving_then_hands_off_and_unregisters() {
        leave();
        assertThat(node.toCoordinator(Verb.HEARTBEAT).option(Option.SICK)).isEqualTo("leaving");
        completeHandoff();
        byte[] handoff = node.toCoordinator(Verb.HAND_OVER).requiredValue();
        assertThat(new String(handoff, StandardCharsets.UTF_8)).isEqualTo("n2 " + SLOT);
        Request unregister = node.toCoordinator(Verb.UNREGISTER_NODE);
        assertThat(unregister.argument(0)).isEqualTo("n1");
        assertThat(stopped).isFalse();
        node.coordinatorReplies(unregister, Reply.ok());
        assertThat(stopped).isTrue();
    }

    @Test
    void while_it_unregisters_requests_are_refused_with_nothing_applied() {
        leave();
        completeHandoff();
        node.client(put("a"));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("UNAVAILABLE");
        node.forwardFrom("n3", put("a"));
        assertThat(node.repliesForwardedTo("n3").get(0).errorCode())
                .as("the forwarding node retries at the new primary")
                .isEqualTo("NOT_PRIMARY");
    }

    @Test
    void no_heartbeat_is_sent_after_unregistering() {
        leave();
        completeHandoff();
        long before = heartbeats();
        node.seconds(0.8);
        assertThat(heartbeats()).isEqualTo(before);
    }

    @Test
    void without_a_coordinator_it_still_stops() {
        node.disconnect(node.coordinator());
        leave();
        node.seconds(0.1);
        assertThat(stopped).isTrue();
    }

    @Test
    void it_serves_until_a_load_balancer_has_noticed() {
        node.disconnect(node.coordinator());
        node.turn(() -> node.core.shutDown(node.now(), 1_000_000_000L, () -> stopped.set(true)));
        node.seconds(0.9);
        assertThat(stopped).isFalse();
        node.seconds(0.3);
        assertThat(stopped).isTrue();
    }

    @Test
    void a_node_that_stops_before_it_has_a_view_returns_forwarded_requests() {
        ScriptedNode starting = new ScriptedNode();
        starting.handshake("n3", ScriptedNode.from("n3"));
        // This request waits for a view, and so keeps the node from exiting at once.
        starting.forwardFrom("n3", Messages.get());
        starting.turn(() -> starting.core.shutDown(starting.now(), 0, () -> {}));
        starting.seconds(0.5);

        starting.forwardFrom("n3", Messages.get());

        assertThat(starting.repliesForwardedTo("n3"))
                .isNotEmpty()
                .allMatch(reply -> reply.isError(ErrorCode.NOT_PRIMARY));
    }
}
