package io.ringkv.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.util.concurrent.atomic.AtomicBoolean;

/** A node is asked to shut down before it knows whether its coordinator has admitted it. */
class EarlyDepartureTest {
    private static final Reply ADMITTED = Reply.ok().with("epoch", 7).with("store", "whole");

    private final ScriptedNode node = new ScriptedNode();
    private final AtomicBoolean stopped = new AtomicBoolean();

    private void leave() {
        node.turn(() -> node.core.shutDown(node.now(), 0, () -> stopped.set(true)));
        node.seconds(0.1);
    }

    private void connect() {
        node.turn(() -> node.core.connected(node.now(), node.coordinator()));
    }

    private void replyToRegistration(Reply reply) {
        node.coordinatorReplies(node.toCoordinator(Verb.REGISTER_NODE), reply);
    }

    private void assertUnregisters() {
        assertThat(stopped).isFalse();
        node.coordinatorReplies(node.toCoordinator(Verb.UNREGISTER_NODE), Reply.ok());
        assertThat(stopped).isTrue();
    }

    @Test
    void it_waits_for_the_registration_reply_and_unregisters() {
        connect();
        leave();
        assertThat(stopped).isFalse();
        replyToRegistration(ADMITTED);
        assertUnregisters();
    }

    @Test
    void it_registers_again_if_the_reply_was_lost() {
        connect();
        leave();
        node.disconnect(node.coordinator());
        node.seconds(0.5);
        assertThat(stopped).isFalse();
        connect();
        replyToRegistration(ADMITTED);
        assertUnregisters();
    }

    @Test
    void a_node_that_was_refused_stops_at_once() {
        connect();
        replyToRegistration(Reply.error(ErrorCode.STARTING, "another one is alive"));
        leave();
        assertThat(stopped).isTrue();
    }

    @Test
    void a_node_that_reached_no_coordinator_stops_at_once() {
        leave();
        assertThat(stopped).isTrue();
    }

    @Test
    void the_wait_for_a_silent_coordinator_times_out() {
        connect();
        leave();
        node.seconds(4.5);
        assertThat(stopped).isFalse();
        node.seconds(1);
        assertThat(stopped).isTrue();
    }
}
