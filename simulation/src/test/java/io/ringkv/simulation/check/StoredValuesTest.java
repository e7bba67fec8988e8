package io.ringkv.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.simulation.check.AcknowledgedWrites.Write;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

class StoredValuesTest {
    private final StoredValues values = new StoredValues();

    @BeforeEach
    void storeThreeValues() {
        values.stored(Events.stored("n1", 1, "overwritten"));
        values.stored(Events.stored("n1", 2, "acknowledged"));
        values.stored(Events.stored("n1", 3, "uncertain"));
        values.replied(
                Events.completed(Events.get(), Reply.ok(), new Write(Events.version(2), false)));
    }

    private List<String> deletedBy(Version version) {
        byte[] key = "k".getBytes(UTF_8);
        StoredRow tombstone = new StoredRow(
                Events.disk("n2"),
                Events.SLOT,
                key,
                Row.tombstone(Events.SLOT, key, version, null),
                false);
        values.stored(tombstone);
        return values.deleted(tombstone.name()).stream()
                .map(StoredValues.Stored::value)
                .toList();
    }

    @Test
    void a_tombstone_replaces_the_previous_value_of_its_term() {
        assertThat(deletedBy(Events.version(4))).containsExactly("uncertain");
    }

    @Test
    void in_a_later_term_it_may_replace_any_value_back_to_the_last_acknowledged_one() {
        assertThat(deletedBy(new Version(Events.TERM + 1, 1)))
                .containsExactly("acknowledged", "uncertain");
    }
}
