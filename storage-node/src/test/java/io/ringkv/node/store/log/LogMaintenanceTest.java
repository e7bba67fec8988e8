package io.ringkv.node.store.log;

import static io.ringkv.node.store.Rows.bytes;
import static io.ringkv.node.store.Rows.get;
import static io.ringkv.node.store.Rows.put;
import static io.ringkv.node.store.Rows.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.store.DamagedFiles;
import io.ringkv.node.store.log.segment.DiskFiles;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentHeader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Compaction keeps the log's files bounded, and a restart recovers all rows though most of the log is gone. */
@Tag("slow")
class LogMaintenanceTest {
    private static final int KEYS = 2_000;
    private static final LogConfig SIZES = LogConfigs.of(64 << 10, 1 << 20, 2, 64 << 20);
    private static final String ROW = "x".repeat(100);

    @TempDir
    Path temp;

    /** Background work runs synchronously, so that every run is the same. */
    private LogStore open() {
        return LogRecovery.open(temp, new DiskFiles(temp), SIZES, Runnable::run);
    }

    private static void rewrite(LogStore store, int round) {
        for (int i = 0; i < KEYS; i++) {
            put(store, i % 3, "k" + i, ROW + round);
        }
    }

    private static Predicate<String> endsWith(int round) {
        return row -> row.endsWith("x" + round);
    }

    private static void delete(LogStore store, int slot, String key) {
        try (StoreBatch batch = store.newBatch()) {
            batch.delete(RowSpace.DATA, slot, bytes(key));
            store.write(batch);
        }
    }

    private long bytesOfFiles() throws IOException {
        long sum = 0;
        for (Path file : DamagedFiles.withSuffix(temp, "")) {
            sum += Files.size(file);
        }
        return sum;
    }

    @Test
    void the_disk_use_stays_bounded_while_the_same_keys_are_rewritten() throws IOException {
        try (LogStore store = open()) {
            rewrite(store, 0);
            long initialBytes = bytesOfFiles();
            for (int round = 1; round <= 30; round++) {
                rewrite(store, round);
                assertThat(bytesOfFiles()).as("round %d", round).isLessThan(4 * initialBytes);
            }
            assertThat(scan(store, 0)).hasSize((KEYS + 2) / 3).allMatch(endsWith(30));
            assertThat(store.bytesOnDisk()).isLessThan(4 * initialBytes);
        }
    }

    @Test
    void a_deleted_key_stays_deleted_after_its_delete_record_was_compacted() throws IOException {
        LogStore store = open();
        put(store, 1, "deleted", "old");
        put(store, 1, "kept", "old");
        rewrite(store, 0);
        delete(store, 1, "deleted");
        List<Path> log = DamagedFiles.withSuffix(temp, ".seg");
        Path withDelete = log.get(log.size() - 1);
        for (int round = 1; round <= 20; round++) {
            rewrite(store, round);
            if (round % 5 == 0) {
                store.close();
                store = open();
                assertThat(get(store, 1, "deleted")).isNull();
                assertThat(get(store, 1, "kept")).isEqualTo("old");
                assertThat(scan(store, 2)).hasSize(KEYS / 3).allMatch(endsWith(round));
            }
        }
        assertThat(withDelete).doesNotExist();
        assertThat(temp.resolve(Segment.name(1)))
                .as("the segment with the old row")
                .exists();
        store.close();
    }

    @Test
    void a_cursor_keeps_reading_segments_that_were_compacted_after_it_was_opened() {
        try (LogStore store = open()) {
            rewrite(store, 0);
            try (RowCursor cursor = store.scan(RowSpace.DATA, 0, null)) {
                for (int round = 1; round <= 20; round++) {
                    rewrite(store, round);
                }
                int rows = 0;
                while (cursor.next()) {
                    assertThat(cursor.row()).isEqualTo(bytes(ROW + 0));
                    rows++;
                }
                assertThat(rows).isEqualTo((KEYS + 2) / 3);
            }
        }
    }

    @Test
    void a_start_reads_only_the_log_after_the_saved_index() throws IOException {
        try (LogStore store = open()) {
            for (int round = 0; round <= 10; round++) {
                rewrite(store, round);
            }
        }
        List<Path> log = DamagedFiles.withSuffix(temp, ".seg");
        assertThat(temp.resolve(IndexFormat.FILE)).exists();
        assertThat(log).doesNotContain(temp.resolve(Segment.name(1)));
        try (LogStore store = open()) {
            for (int slot = 0; slot < 3; slot++) {
                assertThat(scan(store, slot)).hasSize((KEYS + 2 - slot) / 3).allMatch(endsWith(10));
            }
        }
    }

    @Test
    void an_idle_store_saves_what_was_written_since_the_last_index() throws IOException {
        Path index = temp.resolve(IndexFormat.FILE);
        try (LogStore store = open()) {
            for (int round = 0; !Files.exists(index); round++) {
                rewrite(store, round);
            }
            byte[] saved = Files.readAllBytes(index);
            // While the store is busy, so few writes do not trigger a new index.
            for (int i = 0; i < KEYS / 3; i++) {
                put(store, i % 3, "k" + i, ROW);
            }
            for (int tick = 0; tick < 1_000; tick++) {
                store.runMaintenance(false);
            }
            byte[] idle = Files.readAllBytes(index);
            assertThat(idle).isNotEqualTo(saved);
            for (int tick = 0; tick < 1_000; tick++) {
                store.runMaintenance(false);
            }
            assertThat(Files.readAllBytes(index))
                    .as("nothing was written since")
                    .isEqualTo(idle);
        }
    }

    /** Otherwise a start after a large load would replay most of it. */
    @Test
    void an_index_save_that_writes_started_is_finished_when_the_store_is_idle() {
        Path unfinished = temp.resolve(IndexFormat.TEMP_FILE);
        try (LogStore store = open()) {
            rewrite(store, 0);
            for (int i = 0; !Files.exists(unfinished); i++) {
                put(store, 0, "k" + i % KEYS, ROW + 1);
            }
            for (int tick = 0; tick < 10; tick++) {
                store.runMaintenance(false);
            }
            assertThat(unfinished).doesNotExist();
            assertThat(temp.resolve(IndexFormat.FILE)).exists();
        }
    }

    private static void tick(LogStore store, int times, boolean diskIsFull) {
        for (int tick = 0; tick < times; tick++) {
            store.runMaintenance(diskIsFull);
        }
    }

    @Test
    void a_full_disk_gets_the_space_of_deleted_rows_back_without_further_writes()
            throws IOException {
        try (LogStore store = open()) {
            for (int i = 0; i < KEYS; i++) {
                put(store, 0, "k" + i, ROW.repeat(10));
            }
            long before = bytesOfFiles();
            for (int i = 0; i < KEYS; i += 3) {
                delete(store, 0, "k" + i);
            }
            tick(store, 1_000, false);
            assertThat(bytesOfFiles())
                    .as("too little garbage to compact while the disk has space")
                    .isGreaterThan(before);
            tick(store, 100, true);
            assertThat(bytesOfFiles()).isLessThan(before * 3 / 4);
        }
        try (LogStore store = open()) {
            assertThat(scan(store, 0)).hasSize(KEYS * 2 / 3);
        }
    }

    @Test
    void a_full_disk_keeps_its_last_space_for_deletes() {
        MemoryFiles files = new MemoryFiles();
        try (LogStore store = LogRecovery.open(temp, files, SIZES, Runnable::run)) {
            rewrite(store, 0);
            for (int i = 0; i < KEYS; i += 3) {
                delete(store, 0, "k" + i);
            }
            tick(store, 100, false);
            files.fillUpAfter(20_000);
            tick(store, 100, true);
            for (int i = 1; i < 300; i += 3) {
                delete(store, 1, "k" + i);
            }
            assertThat(get(store, 1, "k1")).isNull();
        }
    }

    @Test
    void compaction_does_not_read_the_batches_that_have_no_live_row() {
        MemoryFiles files = new MemoryFiles();
        LogConfig sizes = LogConfigs.of(1 << 20, 1 << 20, 2, 64 << 20);
        try (LogStore store = LogRecovery.open(temp, files, sizes, Runnable::run)) {
            for (int i = 0; i < 100; i++) {
                put(store, 0, "hot", ROW.repeat(1_000));
                if (i % 10 == 5) {
                    put(store, 0, "cold" + i, ROW);
                }
            }

            assertThat(files.names()).doesNotContain(Segment.name(1));
            assertThat(files.bytesRead).isLessThan(3 << 20);
            assertThat(get(store, 0, "cold5")).isEqualTo(ROW);
        }
    }

    /** Leaves a first segment with a dead row, a live one in the same batch, and many more live ones. */
    private Path firstSegmentWithOneDeadRow(LogStore store) {
        try (StoreBatch batch = store.newBatch()) {
            batch.put(RowSpace.DATA, 5, bytes("dead"), bytes(ROW));
            batch.put(RowSpace.DATA, 5, bytes("live"), bytes(ROW));
            store.write(batch);
        }
        rewrite(store, 0);
        delete(store, 5, "dead");
        for (int i = 0; i < KEYS; i += 3) {
            delete(store, 0, "k" + i);
        }
        return temp.resolve(Segment.name(1));
    }

    @Test
    void damage_to_a_dead_row_does_not_stop_compaction() {
        try (LogStore store = open()) {
            Path first = firstSegmentWithOneDeadRow(store);
            DamagedFiles.flipBit(first, SegmentHeader.BYTES + Records.BATCH_HEADER_BYTES + 50, 3);
            tick(store, 100, true);
            assertThat(first).doesNotExist();
        }
        try (LogStore store = open()) {
            assertThat(scan(store, 5)).containsExactly("live=" + ROW);
            assertThat(scan(store, 2)).hasSize(KEYS / 3).allMatch(endsWith(0));
        }
    }

    @Test
    void a_damaged_live_row_is_reported_and_not_moved() {
        try (LogStore store = open()) {
            Path first = firstSegmentWithOneDeadRow(store);
            DamagedFiles.flipBit(first, SegmentHeader.BYTES + Records.BATCH_HEADER_BYTES + 200, 3);
            assertThatThrownBy(() -> tick(store, 100, true))
                    .hasMessageContaining("slot 5 is damaged in " + first.getFileName());
            assertThat(first).exists();
        }
    }
}
