package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class OneContentPerVersionTest {
    private final OneContentPerVersion invariant = new OneContentPerVersion();

    @Test
    void a_version_has_the_same_value_on_every_disk() {
        invariant.stored(Events.stored("n1", 1, "a"));
        invariant.stored(Events.stored("n2", 1, "a"));
        invariant.stored(Events.stored("n1", 2, "b"));
        assertThatThrownBy(() -> invariant.stored(Events.stored("n2", 2, "c")))
                .isInstanceOf(SafetyViolation.class)
                .hasMessageContaining("has two contents");
    }
}
