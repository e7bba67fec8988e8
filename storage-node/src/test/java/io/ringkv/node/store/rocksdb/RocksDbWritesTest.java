package io.ringkv.node.store.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.store.Rows;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** Memtable flushes are paused, as on a disk that has no space for an SST file. */
@Timeout(30)
class RocksDbWritesTest {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final RocksDbConfig SMALL =
            new RocksDbConfig(1 << 20, BUFFER_BYTES, 1, 2, 10, 64, 2);

    @TempDir
    Path directory;

    private RocksDbTuning tuning;
    private RocksDB db;
    private boolean paused;

    @BeforeEach
    void open() throws RocksDBException {
        RocksDbStore.open(directory, SMALL).close();
        tuning = new RocksDbTuning(SMALL, true);
        db = RocksDB.open(tuning.options(), directory.toString());
        db.pauseBackgroundWork();
        paused = true;
    }

    @AfterEach
    void close() throws RocksDBException {
        if (paused) {
            db.continueBackgroundWork();
        }
        db.close();
        tuning.close();
    }

    private static void writeUntilStopped(RocksDbWrites writes, int kilobytes)
            throws RocksDBException {
        for (int i = 0; i < kilobytes; i++) {
            try (WriteBatch batch = new WriteBatch()) {
                batch.put(Rows.bytes("key-" + i), new byte[1 << 10]);
                writes.write(batch);
            }
        }
    }

    @Test
    void a_write_that_stalls_on_a_full_disk_fails_instead_of_waiting() {
        try (RocksDbWrites writes = new RocksDbWrites(db, BUFFER_BYTES, () -> 1_000)) {
            assertThatThrownBy(() -> writeUntilStopped(writes, 1_000))
                    .isInstanceOfSatisfying(
                            StoreException.class, e -> assertThat(e.kind()).isEqualTo(Kind.FULL))
                    .hasMessageContaining("make room");
        }
    }

    @Test
    void with_space_on_the_disk_a_stalled_write_waits_for_the_flush() throws RocksDBException {
        AtomicInteger spaceChecks = new AtomicInteger();
        try (RocksDbWrites writes = new RocksDbWrites(db, BUFFER_BYTES, () -> {
            if (spaceChecks.incrementAndGet() == 5) {
                resumeFlushes();
            }
            return 1 << 30;
        })) {
            writeUntilStopped(writes, 1_000);
            assertThat(spaceChecks).hasValueGreaterThanOrEqualTo(5);
            assertThat(db.get(Rows.bytes("key-999"))).hasSize(1 << 10);
        }
    }

    private void resumeFlushes() {
        try {
            db.continueBackgroundWork();
            paused = false;
        } catch (RocksDBException e) {
            throw new IllegalStateException(e);
        }
    }
}
