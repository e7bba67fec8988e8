package io.ringkv.node.core.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.ErrorCode;

import org.junit.jupiter.api.Test;

class WriteAdmissionTest {
    @Test
    void a_write_that_returns_a_value_is_refused_before_it_is_applied_while_too_many_values_wait() {
        ScriptedPrimary primary = ScriptedPrimary.withBounds(
                new NodeBounds(0, 1 << 20, 1 << 10, 1 << 10, 100, 100, 100));
        primary.execute("PUT {user:alice}a " + "v".repeat(200));
        primary.execute("PUT {user:alice}b " + "v".repeat(200));

        primary.send("DELETE --get {user:alice}a");
        primary.send("DELETE --get {user:alice}b");

        assertThat(primary.node.lastClientReply().isError(ErrorCode.OVERLOADED)).isTrue();
        primary.acknowledgeAndConfirm();
        assertThat(primary.execute("DELETE --get {user:alice}b").block()).hasSize(200);
    }
}
