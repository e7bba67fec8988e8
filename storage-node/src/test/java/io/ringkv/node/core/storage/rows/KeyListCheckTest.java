package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Startup rebuilds the key list of a store that was written by a version without key lists. */
class KeyListCheckTest {
    private final MemoryStore store = new MemoryStore();

    private void write(boolean listed, int slot, String... keys) {
        StoreBatch batch = store.newBatch();
        for (String name : keys) {
            byte[] key = name.getBytes(StandardCharsets.UTF_8);
            Row row = name.startsWith("gone")
                    ? Row.tombstone(slot, key, new Version(1, 1), null)
                    : Row.put(slot, key, new Version(1, 1), null, key);
            batch.put(RowSpace.DATA, slot, key, row.bytes());
            if (listed) {
                batch.addToKeyList(slot, key);
            }
        }
        store.write(batch);
    }

    private List<String> listedAfterStart() {
        SlotTable unused = SlotTable.load(store, StoreHealth.INTACT);
        List<String> keys = new ArrayList<>();
        for (int database = 0; database < Slots.DATABASES; database++) {
            try (KeyCursor listed = store.scanKeyList(database, null, false)) {
                while (listed.next()) {
                    String key = new String(listed.key(), StandardCharsets.UTF_8);
                    keys.add(key + "@" + listed.slot());
                }
            }
        }
        return keys;
    }

    @Test
    void all_keys_with_a_value_are_listed() {
        write(false, 7, "b", "a", "gone");
        write(false, 3, "c");
        write(false, Slots.ofDatabase(2), "a");
        assertThat(listedAfterStart()).containsExactly("a@7", "b@7", "c@3", "a@16385");
    }

    @Test
    void keys_that_an_older_version_wrote_or_deleted_in_between_are_noticed() {
        write(true, 7, "a", "b");
        write(false, 7, "c");
        StoreBatch batch = store.newBatch();
        batch.delete(RowSpace.DATA, 7, new byte[] {'a'});
        store.write(batch);
        assertThat(listedAfterStart()).containsExactly("b@7", "c@7");
    }

    @Test
    void more_keys_than_fit_in_a_batch_are_listed_again() {
        String[] keys = new String[2_500];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = "key" + i;
        }
        write(true, 7, keys);
        write(false, 7, "more");
        assertThat(listedAfterStart()).hasSize(2_501);
    }
}
