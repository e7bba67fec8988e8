package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Reply;
import io.ringkv.simulation.check.AcknowledgedWrites.Write;

import org.junit.jupiter.api.Test;

class NoResurrectionTest {
    private final NoResurrection invariant = new NoResurrection();

    private void readsAfterTheDelete(Reply reply) {
        invariant.replied(
                Events.answered(Events.get(), reply, new Write(Events.version(2), true)));
    }

    @Test
    void only_what_was_written_after_a_delete_is_there_again() {
        readsAfterTheDelete(Reply.notFound());
        readsAfterTheDelete(Events.value(3));
        assertThatThrownBy(() -> readsAfterTheDelete(Events.value(1)))
                .isInstanceOf(Invariant.Broken.class)
                .hasMessageContaining("version 5.1, which was deleted in 5.2");
    }
}
