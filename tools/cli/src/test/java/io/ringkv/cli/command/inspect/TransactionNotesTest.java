package io.ringkv.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Map;

class TransactionNotesTest {
    @Test
    void a_brief_lock_or_an_older_node_needs_no_note() {
        assertThat(TransactionNotes.notes(Map.of("slots-locked", 3L, "slot-lock-oldest-ms", 20L)))
                .isEmpty();
        assertThat(TransactionNotes.notes(Map.of())).isEmpty();
    }

    @Test
    void a_stuck_slot_is_named_with_its_age() {
        assertThat(TransactionNotes.notes(
                        Map.of("slots-locked", 3L, "slot-lock-oldest-ms", 61_000L)))
                .singleElement()
                .asString()
                .startsWith("3 slots have waited up to 61 s");
    }
}
