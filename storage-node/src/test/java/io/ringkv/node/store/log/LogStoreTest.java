package io.ringkv.node.store.log;

import static io.ringkv.node.store.Rows.fill;
import static io.ringkv.node.store.Rows.get;
import static io.ringkv.node.store.Rows.put;
import static io.ringkv.node.store.Rows.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.KeyValueStoreContract;
import io.ringkv.node.store.Rows;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

class LogStoreTest extends KeyValueStoreContract {
    static final LogConfig SMALL = LogConfigs.of(16 << 10, 1 << 20, 2, 64 << 20);

    @TempDir
    Path temp;

    @Override
    public KeyValueStore open() {
        return LogStore.open(temp.resolve("store"), SMALL);
    }

    private void reopen() {
        store.close();
        store = open();
    }

    @Test
    void rows_are_there_after_closing_and_opening_again() {
        put(store, 1, "a", "1");
        reopen();
        assertThat(get(store, 1, "a")).isEqualTo("1");
        put(store, 1, "b", "2");
        store.sync();
        reopen();
        reopen();
        assertThat(scan(store, 1)).containsExactly("a=1", "b=2");
    }

    @Test
    void a_snapshot_of_a_nearly_full_store_survives_a_change_of_every_key_and_refuses_no_write() {
        LogConfig config = LogConfigs.of(16 << 10, 1 << 20, 2, 1 << 20);
        try (KeyValueStore small = LogStore.open(temp.resolve("small"), config)) {
            int keys = 0;
            for (; small.bytesLeft() == Long.MAX_VALUE; keys += 100) {
                change(
                        small,
                        keys,
                        1,
                        keys + 100,
                        (batch, key) -> batch.put(RowSpace.DATA, 1, key, Rows.bytes("old")));
            }
            long bytesLeft = small.bytesLeft();
            long indexBytes = config.indexBytes().get();

            try (RowSnapshot snapshot = small.snapshot(SlotSet.ALL)) {
                change(
                        small,
                        0,
                        1,
                        keys,
                        (batch, key) -> batch.put(RowSpace.DATA, 1, key, Rows.bytes("new")));

                assertThat(small.bytesLeft()).isEqualTo(bytesLeft);
                int read = 0;
                for (; snapshot.next(); read++) {
                    assertThat(snapshot.row()).isEqualTo(Rows.bytes("old"));
                }
                assertThat(read).isEqualTo(keys);
            }
            assertThat(config.indexBytes()).hasValue(indexBytes);
        }
    }

    @Test
    void a_snapshot_is_aborted_and_returns_its_memory_when_the_index_needs_that() {
        LogConfig config = LogConfigs.of(16 << 10, 1 << 20, 2, 512 << 10);
        try (KeyValueStore small = LogStore.open(temp.resolve("small"), config);
                RowSnapshot snapshot = small.snapshot(SlotSet.ALL)) {
            fill(small, 1, 0, 1_000);
            assertThat(snapshot.isInvalidated()).isFalse();
            fill(small, 1, 1_000, 20_000);
            assertThat(snapshot.isInvalidated()).isTrue();
            assertThat(config.snapshotBytes()).hasValue(0);
            assertThatThrownBy(snapshot::next).isInstanceOf(IllegalStateException.class);
            assertThat(scan(small, 1)).hasSize(20_000);
        }
    }

    @Test
    void a_snapshot_of_a_store_far_above_its_index_limit_survives_a_few_changes() {
        LogConfig config = LogConfigs.of(16 << 10, 1 << 20, 2, 128 << 10);
        try (KeyValueStore small = LogStore.open(temp.resolve("small"), config)) {
            fill(small, 1, 0, 20_000);
            assertThat(config.indexBytes()).hasValueGreaterThan(2 * config.indexBytesMax());

            try (RowSnapshot snapshot = small.snapshot(SlotSet.ALL)) {
                fill(small, 1, 0, 10);
                assertThat(snapshot.isInvalidated()).isFalse();
            }
        }
    }

    @Test
    void a_store_that_is_closed_before_its_snapshot_leaves_the_shared_limit_free() {
        LogConfig config = LogConfigs.of(16 << 10, 1 << 20, 2, 1 << 20);
        KeyValueStore small = LogStore.open(temp.resolve("small"), config);
        RowSnapshot snapshot = small.snapshot(SlotSet.ALL);
        fill(small, 1, 0, 1_000);
        assertThat(config.snapshotBytes()).hasPositiveValue();

        small.close();
        snapshot.close();

        assertThat(config.indexBytes()).hasValue(0);
        assertThat(config.snapshotBytes()).hasValue(0);
    }

    private static void change(KeyValueStore store, int from, int step, int to, Change change) {
        for (int i = from; i < to; i += step) {
            try (StoreBatch batch = store.newBatch()) {
                change.add(batch, Rows.bytes(String.format("%08d", i)));
                store.write(batch);
            }
        }
    }

    /** Eviction takes a part of each sample, and so would take keys in use if a sample had only those. */
    @Test
    void each_sample_of_a_database_has_keys_of_both_its_prefixes() {
        int slot = Slots.ofDatabase(1);
        try (StoreBatch batch = store.newBatch()) {
            for (int i = 0; i < 4_000; i++) {
                byte[] key = Rows.bytes((i % 2 == 0 ? "hot:" : "cold:") + i);
                batch.put(RowSpace.DATA, slot, key, key);
                batch.addToKeyList(slot, key);
            }
            store.write(batch);
        }
        byte[] after = null;
        for (int i = 0; i < 30; i++) {
            List<byte[]> sample = store.sampleKeys(slot, 4_000, after, 128);
            assertThat(sample.stream().map(key -> (char) key[0])).contains('h', 'c');
            after = sample.get(sample.size() - 1);
        }
    }

    @Test
    void a_reopened_database_orders_its_rows_whether_they_are_listed_or_not() {
        int slot = Slots.ofDatabase(1);
        change(store, 0, 2, 6_000, (batch, key) -> batch.put(RowSpace.DATA, slot, key, key));
        change(store, 0, 3, 6_000, (batch, key) -> batch.addToKeyList(slot, key));
        List<String> rows = scan(store, slot);
        reopen();
        assertThat(scan(store, slot)).hasSize(3_000).isEqualTo(rows);
        change(store, 0, 3, 6_000, (batch, key) -> batch.removeFromKeyList(slot, key));
        assertThat(scan(store, slot)).isEqualTo(rows);
    }

    private interface Change {
        void add(StoreBatch batch, byte[] key);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_full_index_accepts_deletes_and_has_space_after_their_purge(int step) {
        LogConfig smallIndexConfig = LogConfigs.of(16 << 10, 1 << 20, 2, 1 << 20);
        int slot = Slots.ofDatabase(1);
        int keys = 0;
        try (KeyValueStore small = LogStore.open(temp.resolve("small"), smallIndexConfig)) {
            for (; small.bytesLeft() > 0; keys++) {
                change(small, keys, 1, keys + 1, (batch, key) -> {
                    batch.put(RowSpace.DATA, slot, key, key);
                    batch.addToKeyList(slot, key);
                });
            }
            change(small, 0, step, keys, (batch, key) -> {
                batch.removeFromKeyList(slot, key);
                batch.put(RowSpace.TOMBSTONE, slot, Arrays.copyOf(key, 16), key);
            });
            assertThat(small.bytesLeft()).isBetween(-smallIndexConfig.indexBytesMax(), -1L);
        }
        try (KeyValueStore small = LogStore.open(temp.resolve("small"), smallIndexConfig)) {
            change(small, 0, step, keys, (batch, key) -> {
                batch.delete(RowSpace.DATA, slot, key);
                batch.delete(RowSpace.TOMBSTONE, slot, Arrays.copyOf(key, 16));
            });
            assertThat(scan(small, slot)).hasSize(step == 1 ? 0 : keys / 2);
            assertThat(small.bytesLeft()).isPositive();
        }
    }

    @Test
    void syncs_of_another_thread_survive_writes_and_the_close() {
        CompletableFuture<Void> syncing = CompletableFuture.runAsync(() -> {
            try {
                while (true) {
                    store.sync();
                }
            } catch (StoreException closed) {
                assertThat(closed).hasMessageContaining("closed");
            }
        });
        fill(store, 1, 0, 2000);
        store.close();
        syncing.join();
        try (KeyValueStore reopened = open()) {
            assertThat(scan(reopened, 1)).hasSize(2000);
        }
    }
}
