package io.ringkv.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.lang.reflect.Field;

class FormatsTest {
    /** Every cluster that serves has the previous format, so the checks of such a gate are dead code. */
    @Test
    void no_gate_is_older_than_the_current_format() throws IllegalAccessException {
        assertThat(Formats.PREVIOUS).isEqualTo(Formats.CURRENT - 1);
        for (Field gate : Formats.class.getFields()) {
            if (!gate.getName().equals("PREVIOUS")) {
                assertThat(gate.getInt(null)).as(gate.getName()).isEqualTo(Formats.CURRENT);
            }
        }
    }
}
