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
    private final AtomicBoolean gone = new AtomicBoolean();

    private void leave() {
        node.turn(() -> node.core.leave(node.now(), () -> gone.set(true)));
        node.seconds(0.1);
    }

    private void connects() {
        node.turn(() -> node.core.connected(node.now(), node.coordinator()));
    }

    private void registrationIsAnswered(Reply reply) {
        node.coordinatorAnswers(node.toCoordinator(Verb.REGISTER_NODE), reply);
    }

    private void signsOff() {
        assertThat(gone).isFalse();
        node.coordinatorAnswers(node.toCoordinator(Verb.UNREGISTER_NODE), Reply.ok());
        assertThat(gone).isTrue();
    }

    @Test
    void it_waits_for_the_answer_and_signs_off() {
        connects();
        leave();
        assertThat(gone).isFalse();
        registrationIsAnswered(ADMITTED);
        signsOff();
    }

    @Test
    void an_answer_that_was_lost_is_asked_for_again() {
        connects();
        leave();
        node.breaks(node.coordinator());
        node.seconds(0.5);
        assertThat(gone).isFalse();
        connects();
        registrationIsAnswered(ADMITTED);
        signsOff();
    }

    @Test
    void a_node_that_was_refused_goes_at_once() {
        connects();
        registrationIsAnswered(Reply.error(ErrorCode.STARTING, "another one is alive"));
        leave();
        assertThat(gone).isTrue();
    }

    @Test
    void a_node_that_reached_no_coordinator_goes_at_once() {
        leave();
        assertThat(gone).isTrue();
    }

    @Test
    void a_coordinator_that_never_answers_is_not_waited_for_for_ever() {
        connects();
        leave();
        node.seconds(4.5);
        assertThat(gone).isFalse();
        node.seconds(1);
        assertThat(gone).isTrue();
    }
}
