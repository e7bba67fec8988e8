package io.ringkv.node.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.DamagedFiles;
import io.ringkv.node.store.Rows;
import io.ringkv.node.store.StoreKind;
import io.ringkv.node.store.rocksdb.RocksDbConfig;
import io.ringkv.node.store.rocksdb.RocksDbStore;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

class OpenStoreTest {
    private static final OpenOptions N1 = new OpenOptions("n1", null, false, StoreKind.ROCKSDB);

    @TempDir
    Path directory;

    /** A store whose syncs fail. */
    private record FailingSync(RocksDbStore store) implements KeyValueStore {
        @Override
        public byte @Nullable [] get(RowSpace space, int slot, byte[] key) {
            return store.get(space, slot, key);
        }

        @Override
        public StoreBatch newBatch() {
            return store.newBatch();
        }

        @Override
        public void write(StoreBatch batch) {
            store.write(batch);
        }

        @Override
        public void sync() {
            throw new StoreException(StoreException.Kind.IO, "the disk does not take it", null);
        }

        @Override
        public RowCursor scan(RowSpace space, int slot, byte @Nullable [] afterKey) {
            return store.scan(space, slot, afterKey);
        }

        @Override
        public RowCursor scanAll(RowSpace space) {
            return store.scanAll(space);
        }

        @Override
        public RowSnapshot snapshot(SlotSet slots) {
            return store.snapshot(slots);
        }

        @Override
        public KeyCursor scanKeyList(int database, byte @Nullable [] from, boolean backwards) {
            return store.scanKeyList(database, from, backwards);
        }

        @Override
        public long bytesOnDisk() {
            return store.bytesOnDisk();
        }

        @Override
        public void close() {
            store.close();
        }
    }

    private StoreHealth healthAtNextStart() {
        try (DataDirectory data = DataDirectory.open(directory, N1)) {
            return data.health();
        }
    }

    private void writeAndSync(boolean syncFails) {
        try (DataDirectory data = DataDirectory.open(directory, N1);
                RocksDbStore store = RocksDbStore.open(data.storePath(), RocksDbConfig.DEFAULT)) {
            StoreBatch batch = store.newBatch();
            batch.put(RowSpace.DATA, 1, new byte[] {1}, new byte[] {2});
            store.write(batch);
            OpenStore opened = new OpenStore(
                    data, syncFails ? new FailingSync(store) : store, new AtomicInteger(1));
            if (syncFails) {
                assertThatThrownBy(opened::sync).hasMessage("the disk does not take it");
            } else {
                opened.sync();
            }
        }
    }

    @Test
    void after_a_failed_sync_the_store_is_suspect_even_without_a_reboot() {
        writeAndSync(false);
        assertThat(healthAtNextStart()).isEqualTo(StoreHealth.INTACT);
        writeAndSync(true);
        assertThat(healthAtNextStart()).isEqualTo(StoreHealth.SUSPECT);
    }

    /** Neither a kill nor a clean stop leaves such a hole, and the sync mark does not reveal it. */
    @Test
    void a_log_store_with_intact_writes_after_a_damaged_one_is_suspect() {
        OpenOptions log = new OpenOptions("n1", null, false, StoreKind.LOG);
        Path segment;
        try (DataDirectory data = DataDirectory.open(directory, log);
                KeyValueStore store = OpenStore.openOnDisk(data, new AtomicInteger(1))) {
            Rows.fill(store, 1, 0, 10);
            segment = DamagedFiles.withSuffix(data.storePath(), ".seg").get(0);
        }
        DamagedFiles.flipBit(segment, 100, 1);
        try (DataDirectory data = DataDirectory.open(directory, log)) {
            assertThat(data.health()).isEqualTo(StoreHealth.INTACT);
            OpenStore.openOnDisk(data, new AtomicInteger(1)).close();
            assertThat(data.health()).isEqualTo(StoreHealth.SUSPECT);
        }
        try (DataDirectory data = DataDirectory.open(directory, log)) {
            assertThat(data.health())
                    .as("it stays suspect until it is in sync")
                    .isEqualTo(StoreHealth.SUSPECT);
        }
    }
}
