package io.ringkv.node.core.storage.rows;

import static io.ringkv.node.core.ScriptedNode.SLOT;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

/** Read-your-writes within an event loop turn: the store does not have the turn's writes yet. */
class RowsTest {
    private static final Key KEY = new Key(SLOT, ScriptedNode.KEY.getBytes(StandardCharsets.UTF_8));

    private final Rows rows = new Rows(new MemoryStore(), 0);

    private static Row row(long sequence) {
        return Row.put(SLOT, KEY.bytes(), new Version(5, sequence), null, new byte[] {1});
    }

    private void assertFound(long sequence) {
        Row found = rows.find(KEY);
        assertThat(found == null ? null : found.version()).isEqualTo(new Version(5, sequence));
    }

    private void endTurn() {
        rows.flush();
    }

    @Test
    void a_replicated_row_is_visible_in_the_same_turn_and_afterwards() {
        rows.apply(KEY, row(1));
        endTurn();
        rows.apply(KEY, row(2));
        assertFound(2);
        endTurn();
        assertFound(2);
    }

    @Test
    void a_deleted_row_is_gone_in_the_same_turn_and_afterwards() {
        rows.put(KEY, Row.tombstone(SLOT, KEY.bytes(), new Version(5, 1), null));
        endTurn();
        rows.batch(SLOT).delete(RowSpace.DATA, SLOT, KEY.bytes());
        rows.invalidate(KEY);
        assertThat(rows.find(KEY)).isNull();
        endTurn();
        assertThat(rows.find(KEY)).isNull();
    }

    @Test
    void a_scan_flushes_the_batch_only_if_its_own_slot_has_changes() {
        rows.put(KEY, row(1));
        rows.scan(RowSpace.DATA, SLOT + 1, null).close();
        assertThat(rows.hasUnwritten()).isTrue();

        try (RowCursor cursor = rows.scan(RowSpace.DATA, SLOT, null)) {
            assertThat(cursor.next()).isTrue();
        }

        rows.apply(new Key(SLOT + 1, KEY.bytes()), row(1));
        rows.scan(RowSpace.DATA, SLOT, null).close();
        assertThat(rows.hasUnwritten()).isTrue();
    }

    @Test
    void a_row_written_in_this_turn_is_found_without_a_flush() {
        rows.put(KEY, row(1));
        assertFound(1);
        assertThat(rows.hasUnwritten()).isTrue();
    }

    @Test
    void the_same_key_of_two_databases_has_two_rows() {
        Rows cached = new Rows(new MemoryStore(), 1 << 20);
        for (int database = 1; database < 3; database++) {
            int slot = Slots.ofDatabase(database);
            Key key = new Key(slot, KEY.bytes());
            assertThat(cached.find(key)).isNull();
            cached.put(key, Row.tombstone(slot, key.bytes(), new Version(5, database), null));
            cached.flush();
        }
        assertThat(cached.find(KEY)).isNull();
        for (int database = 1; database < 3; database++) {
            int slot = Slots.ofDatabase(database);
            Row found = cached.find(new Key(slot, KEY.bytes()));
            assertThat(found == null ? null : found.version()).isEqualTo(new Version(5, database));
        }
    }

    @Test
    void reading_a_key_that_the_turn_did_not_write_causes_no_flush() {
        rows.apply(KEY, row(1));
        endTurn();
        rows.put(new Key(SLOT, new byte[] {7}), row(2));
        assertFound(1);
        assertThat(rows.hasUnwritten()).isTrue();
    }
}
