package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.simulation.check.AcknowledgedWrites.Write;

import org.junit.jupiter.api.Test;

class NoAcknowledgedWriteLostTest {
    private final NoAcknowledgedWriteLost invariant = new NoAcknowledgedWriteLost();

    private void readsAfterTheSecondWrite(Request.Builder get, Reply reply) {
        invariant.replied(Events.completed(get, reply, new Write(Events.version(2), false)));
    }

    @Test
    void a_later_read_sees_an_acknowledged_write_or_a_newer_one() {
        readsAfterTheSecondWrite(Events.get(), Events.value(2));
        readsAfterTheSecondWrite(Events.get(), Events.value(3));
        readsAfterTheSecondWrite(Events.get().option(Option.LEVEL, "one"), Events.value(1));
        assertThatThrownBy(() -> readsAfterTheSecondWrite(Events.get(), Events.value(1)))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("of version 5.1 after 5.2 was acknowledged");
    }

    @Test
    void a_read_may_find_nothing_only_after_a_newer_delete() {
        invariant.stored(Events.deleted("n1", 1));
        assertThatThrownBy(() -> readsAfterTheSecondWrite(Events.get(), Reply.notFound()))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("with NOT_FOUND");
        invariant.stored(Events.deleted("n1", 3));
        readsAfterTheSecondWrite(Events.get(), Reply.notFound());
    }
}
