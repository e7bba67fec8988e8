package io.ringkv.node.store;

import static io.ringkv.node.store.Rows.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;

class MemoryStoreTest extends KeyValueStoreContract {

    @Override
    public KeyValueStore open() {
        return new MemoryStore();
    }

    @Test
    void its_size_is_that_of_the_keys_and_rows_it_holds() {
        Rows.put(store, 1, "abc", "12345");
        Rows.put(store, 1, "abc", "1");
        Rows.put(store, 2, "x", "");
        assertThat(store.bytesOnDisk()).isEqualTo(5);
        try (StoreBatch batch = store.newBatch()) {
            batch.delete(RowSpace.DATA, 2, bytes("x"));
            batch.delete(RowSpace.DATA, 1, bytes("abc"));
            store.write(batch);
        }
        assertThat(store.bytesOnDisk()).isZero();
    }

    /** Measured as heap usage, in which a large array may take whole G1 regions. */
    @Test
    void a_bounded_store_reports_its_free_space_and_reclaims_deleted_rows() {
        MemoryStore bounded = new MemoryStore(10_000_000);
        Rows.put(bounded, 1, "small", "x".repeat(1_000));
        assertThat(bounded.bytesLeft()).isBetween(9_998_000L, 9_999_000L);
        Rows.put(bounded, 1, "large", "x".repeat(1_100_000));
        assertThat(bounded.bytesLeft()).isBetween(7_800_000L, 8_000_000L);
        Rows.put(bounded, 1, "large", "less");
        assertThat(bounded.bytesLeft()).isGreaterThan(9_998_000L);
        try (StoreBatch batch = bounded.newBatch()) {
            batch.delete(RowSpace.DATA, 1, Rows.bytes("large"));
            batch.delete(RowSpace.DATA, 1, Rows.bytes("small"));
            bounded.write(batch);
        }
        assertThat(bounded.bytesLeft()).isEqualTo(10_000_000);
    }

    @Test
    void a_snapshot_is_invalidated_before_old_rows_fill_the_heap() {
        try (MemoryStore small = new MemoryStore(100_000)) {
            Rows.fill(small, 7, 0, 300);
            RowSnapshot snapshot = small.snapshot(SlotSet.ALL);
            Rows.fill(small, 7, 0, 10);
            assertThat(snapshot.isInvalidated()).as("a write copies no slot").isFalse();
            Rows.fill(small, 7, 0, 300);
            assertThat(snapshot.isInvalidated()).isTrue();
        }
    }
}
