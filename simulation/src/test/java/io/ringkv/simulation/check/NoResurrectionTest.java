package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Reply;
import io.ringkv.simulation.check.AcknowledgedWrites.Write;

import org.junit.jupiter.api.Test;

class NoResurrectionTest {
    private final NoResurrection invariant = new NoResurrection();

    private void readsAfterTheDelete(Reply reply) {
        invariant.replied(
                Events.completed(Events.get(), reply, new Write(Events.version(2), true)));
    }

    @Test
    void a_read_after_a_delete_returns_only_newer_values() {
        readsAfterTheDelete(Reply.notFound());
        readsAfterTheDelete(Events.value(3));
        assertThatThrownBy(() -> readsAfterTheDelete(Events.value(1)))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("version 5.1, which was deleted in 5.2");
    }
}
