package io.ringkv.node.core.serving;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.ErrorCode;

import org.junit.jupiter.api.Test;

class RefusalsTest {
    @Test
    void a_write_that_returns_a_value_is_refused_before_it_is_applied_while_too_many_values_wait() {
        ScriptedPrimary primary = ScriptedPrimary.bounded(
                new NodeBounds(0, 1 << 20, 1 << 10, 1 << 10, 100, 100, 100));
        primary.answerTo("PUT {user:alice}a " + "v".repeat(200));
        primary.answerTo("PUT {user:alice}b " + "v".repeat(200));

        primary.sends("DELETE --get {user:alice}a");
        primary.sends("DELETE --get {user:alice}b");

        assertThat(primary.node.clientAnswer().isError(ErrorCode.OVERLOADED)).isTrue();
        primary.follows();
        assertThat(primary.answerTo("DELETE --get {user:alice}b").block()).hasSize(200);
    }
}
