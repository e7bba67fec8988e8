package io.ringkv.node.store;

import static io.ringkv.node.store.DamagedFiles.copy;
import static io.ringkv.node.store.DamagedFiles.flipBit;
import static io.ringkv.node.store.DamagedFiles.size;
import static io.ringkv.node.store.DamagedFiles.truncate;
import static io.ringkv.node.store.DamagedFiles.withSuffix;
import static io.ringkv.node.store.Rows.fill;
import static io.ringkv.node.store.Rows.put;
import static io.ringkv.node.store.Rows.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.rocksdb.RocksDbConfig;
import io.ringkv.node.store.rocksdb.RocksDbStore;
import io.ringkv.node.store.rocksdb.RocksDbTuning;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A process was killed while a full memtable was being flushed, so there are two write-ahead logs, and one of them is
 * damaged. Recovery must give a prefix of the writes. If synced writes are lost the store is refused; if other writes
 * are lost it is suspect.
 */
@Tag("thorough")
class LogDamageTest {
    private static final RocksDbConfig SMALL =
            new RocksDbConfig(1 << 20, 64 << 10, 1, 2, 10, 64, 2);
    private static final OpenOptions N1 = new OpenOptions("n1", null, false, StoreKind.ROCKSDB);
    private static final int STEP = 20;
    private static final int BLOCK_BYTES = 32 << 10;
    private static final int TYPE_AT = 6;

    @TempDir
    Path temp;

    private Path live;
    private Path damaged;
    private List<String> allRows;

    @BeforeEach
    void setDirectories() {
        live = temp.resolve("live").resolve("store");
        damaged = temp.resolve("damaged").resolve("store");
    }

    private void crashWithTwoLogs(boolean synced) throws RocksDBException, IOException {
        try (DataDirectory data = DataDirectory.open(live.getParent(), N1)) {
            RocksDbStore.open(live, SMALL).close();
            RocksDbTuning tuning = new RocksDbTuning(SMALL, true);
            RocksDB db = RocksDB.open(tuning.options(), live.toString());
            SyncMark mark = SyncMark.open(data.storePath());
            try (RocksDbStore store = new RocksDbStore(live, tuning, db, mark)) {
                db.pauseBackgroundWork();
                int rows = 0;
                while (withSuffix(live, ".log").size() < 2) {
                    fill(store, 1, rows, rows + STEP);
                    rows += STEP;
                }
                fill(store, 1, rows, rows + STEP);
                if (synced) {
                    store.sync();
                }
                allRows = scan(store, 1);
                copy(live, damaged);
                db.continueBackgroundWork();
            }
        }
        String identity = "identity.properties";
        Files.copy(live.resolveSibling(identity), damaged.resolveSibling(identity));
    }

    private Path log(int number) {
        return withSuffix(damaged, ".log").get(number);
    }

    private void truncateFirstLogBy(int bytes) {
        truncate(log(0), size(log(0)) - bytes);
    }

    private StoreHealth health() {
        try (DataDirectory data = DataDirectory.open(damaged.getParent(), N1)) {
            return data.health();
        }
    }

    private List<String> openAndScan() {
        return assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            try (RocksDbStore store = RocksDbStore.open(damaged, SMALL)) {
                return scan(store, 1);
            }
        });
    }

    private void assertRefusedAndUnchanged(String reason) {
        List<Path> logs = withSuffix(damaged, ".log");
        assertThatThrownBy(this::openAndScan)
                .isInstanceOfSatisfying(
                        StoreException.class, e -> assertThat(e.kind()).isEqualTo(Kind.CORRUPT))
                .hasMessageContaining(reason);
        assertThat(withSuffix(damaged, ".log"))
                .as("the readable logs are not deleted")
                .isEqualTo(logs);
    }

    @Test
    void two_intact_logs_give_an_intact_store() throws Exception {
        crashWithTwoLogs(false);
        assertThat(health()).isEqualTo(StoreHealth.INTACT);
        assertThat(openAndScan()).isEqualTo(allRows);
    }

    /** No intact write precedes the damage, and no write after it was synced. */
    @Test
    void a_store_is_refused_when_its_only_synced_write_is_damaged() {
        try (RocksDbStore store = RocksDbStore.open(live, RocksDbConfig.DEFAULT)) {
            put(store, 1, "first", "x".repeat(4 * BLOCK_BYTES));
            store.sync();
            fill(store, 1, 0, STEP);
            copy(live, damaged);
        }
        flipBit(log(0), 2 * BLOCK_BYTES, 3);
        assertRefusedAndUnchanged("the end of its log");
    }

    /** RocksDB's file numbers have six digits, and more from one million on. */
    @Test
    void the_millionth_log_sorts_after_its_predecessor() throws Exception {
        crashWithTwoLogs(false);
        Files.move(log(1), damaged.resolve("1000000.log"));
        Files.move(log(0), damaged.resolve("999999.log"));
        assertThat(health()).isEqualTo(StoreHealth.INTACT);
        assertThat(openAndScan()).isEqualTo(allRows);
    }

    @Test
    void a_truncated_first_log_leaves_a_prefix_and_a_suspect_store() throws Exception {
        crashWithTwoLogs(false);
        truncateFirstLogBy(5_500);
        assertThat(health()).isEqualTo(StoreHealth.SUSPECT);
        List<String> recovered = openAndScan();
        assertThat(recovered).hasSizeBetween(1, allRows.size() - STEP);
        assertThat(recovered).isEqualTo(allRows.subList(0, recovered.size()));
    }

    /** A log that ends exactly after a write is the one case in which nothing looks torn. */
    @Test
    void a_first_log_leaves_a_prefix_wherever_it_is_truncated() throws Exception {
        crashWithTwoLogs(false);
        Path intact = temp.resolve("whole");
        copy(damaged, intact);
        for (int bytes = 5_400; bytes < 5_500; bytes++) {
            copy(intact, damaged);
            truncateFirstLogBy(bytes);
            List<String> recovered = openAndScan();
            assertThat(recovered)
                    .as("truncated by %d bytes", bytes)
                    .isEqualTo(allRows.subList(0, recovered.size()));
        }
    }

    @Test
    void a_first_log_that_was_never_written_back_leaves_the_store_suspect() throws Exception {
        crashWithTwoLogs(false);
        truncate(log(0), 0);
        assertThat(health()).isEqualTo(StoreHealth.SUSPECT);
    }

    @Test
    void a_first_log_that_ends_before_the_last_synced_write_is_corrupt() throws Exception {
        crashWithTwoLogs(true);
        truncateFirstLogBy(5_500);
        assertRefusedAndUnchanged("lost the end of its log");
    }

    @Test
    void a_missing_synced_log_is_detected_though_a_later_one_exists() throws Exception {
        crashWithTwoLogs(true);
        Files.delete(log(0));
        assertRefusedAndUnchanged("Missing WAL");
    }

    @Test
    void a_flipped_bit_in_unsynced_data_leaves_a_prefix_and_a_suspect_store() throws Exception {
        crashWithTwoLogs(false);
        flipBit(log(0), size(log(0)) / 2, 3);
        assertThat(health()).isEqualTo(StoreHealth.SUSPECT);
        List<String> recovered = openAndScan();
        assertThat(recovered)
                .isEqualTo(allRows.subList(0, recovered.size()))
                .hasSizeGreaterThan(STEP);
    }

    /** Some file systems leave this after a crash: the size was written, but the data was not. */
    @Test
    void an_end_that_reads_as_zeros_is_a_torn_tail() throws Exception {
        crashWithTwoLogs(false);
        int end = size(log(1));
        truncate(log(1), end - 300);
        truncate(log(1), end + 40_000);
        assertThat(health()).isEqualTo(StoreHealth.INTACT);
        List<String> recovered = openAndScan();
        assertThat(recovered)
                .isEqualTo(allRows.subList(0, recovered.size()))
                .hasSizeLessThan(allRows.size());
    }

    /** Record types are small numbers: a flipped bit turns one into another, or into one on which the reader hangs. */
    @Test
    void with_any_flipped_bit_in_a_record_type_opening_terminates_and_gives_a_prefix_or_fails() {
        try (RocksDbStore store = RocksDbStore.open(live, RocksDbConfig.DEFAULT)) {
            fill(store, 1, 0, 1);
            Rows.put(store, 1, "key-00001", "large ".repeat(20_000));
            fill(store, 1, 2, 4);
            allRows = scan(store, 1);
            copy(live, damaged);
        }
        Path intact = temp.resolve("whole");
        copy(damaged, intact);
        for (int block = 0; block < 4; block++) {
            for (int bit = 0; bit < 8; bit++) {
                copy(intact, damaged);
                flipBit(log(0), block * BLOCK_BYTES + TYPE_AT, bit);
                try {
                    List<String> recovered = openAndScan();
                    assertThat(recovered).isEqualTo(allRows.subList(0, recovered.size()));
                } catch (StoreException e) {
                    assertThat(e.kind()).isEqualTo(Kind.CORRUPT);
                }
            }
        }
    }
}
