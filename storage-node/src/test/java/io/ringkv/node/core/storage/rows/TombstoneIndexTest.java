package io.ringkv.node.core.storage.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.protocol.record.Version;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The tombstone index orders tombstones by version for purges, including those that an older release wrote. */
class TombstoneIndexTest {
    private static final int SLOT = 7;

    private final MemoryStore store = new MemoryStore();

    private void delete(long term, long sequence) {
        byte[] key = ("key" + term + "." + sequence).getBytes(StandardCharsets.UTF_8);
        Row row = Row.tombstone(SLOT, key, new Version(term, sequence), null);
        StoreBatch batch = store.newBatch();
        batch.put(RowSpace.DATA, SLOT, key, row.bytes());
        store.write(batch);
    }

    private Rows restart() {
        SlotTable unused = SlotTable.load(store, StoreHealth.INTACT);
        return new Rows(store, 0);
    }

    private static List<String> after(Rows rows, Version version) {
        List<String> found = new ArrayList<>();
        try (RowCursor tombstones = TombstoneIndex.after(rows, SLOT, version)) {
            while (tombstones.next()) {
                String key = new String(tombstones.row(), StandardCharsets.UTF_8);
                assertThat(key).isEqualTo("key" + TombstoneIndex.version(tombstones));
                found.add(key);
            }
        }
        return found;
    }

    @Test
    void startup_indexes_the_tombstones_of_an_older_release() {
        delete(9, 300);
        delete(9, 2);
        delete(8, 70_000);
        Rows rows = restart();
        assertThat(after(rows, Version.NONE)).containsExactly("key8.70000", "key9.2", "key9.300");
        assertThat(after(rows, new Version(9, 2))).containsExactly("key9.300");

        StoreBatch batch = store.newBatch();
        batch.delete(RowSpace.DATA, SLOT, "key9.2".getBytes(StandardCharsets.UTF_8));
        store.write(batch);
        assertThat(after(restart(), Version.NONE)).containsExactly("key8.70000", "key9.300");
    }

    @Test
    void a_purge_mark_covers_a_limited_number_of_tombstones() {
        for (int i = 1; i <= 10; i++) {
            delete(5, 2 * i);
        }
        Rows rows = restart();
        Version replicated = new Version(5, 15);
        assertThat(TombstoneIndex.purgeWatermark(rows, SLOT, Version.NONE, replicated, 3))
                .isEqualTo(new Version(5, 6));
        assertThat(TombstoneIndex.purgeWatermark(rows, SLOT, new Version(5, 6), replicated, 3))
                .isEqualTo(new Version(5, 12));
        assertThat(TombstoneIndex.purgeWatermark(rows, SLOT, new Version(5, 12), replicated, 3))
                .isEqualTo(replicated);
        assertThat(TombstoneIndex.purgeWatermark(
                        rows, SLOT, new Version(5, 15), new Version(6, 1), 9))
                .as("with few tombstones left, the wanted watermark is returned")
                .isEqualTo(new Version(6, 1));
    }
}
