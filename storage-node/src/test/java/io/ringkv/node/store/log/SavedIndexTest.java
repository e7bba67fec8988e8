package io.ringkv.node.store.log;

import static io.ringkv.node.store.DamagedFiles.flipBit;
import static io.ringkv.node.store.DamagedFiles.size;
import static io.ringkv.node.store.DamagedFiles.truncate;
import static io.ringkv.node.store.Rows.fill;
import static io.ringkv.node.store.Rows.get;
import static io.ringkv.node.store.Rows.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.Rows;
import io.ringkv.node.store.log.segment.DiskFiles;
import io.ringkv.node.store.log.segment.LittleEndian;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Startup adopts the pages of the saved index, and loads each lazily on first use. */
class SavedIndexTest {
    private static final LogConfig SIZES = LogConfigs.of(64 << 10, 1 << 20, 2, 64 << 20);
    private static final int SLOTS = 40;
    private static final int KEYS = 60;

    @TempDir
    Path temp;

    private final List<List<String>> content = new ArrayList<>();
    private Path index;

    private LogStore open() {
        return LogRecovery.open(temp, new DiskFiles(temp), SIZES, Runnable::run);
    }

    @BeforeEach
    void save() {
        index = temp.resolve(IndexFormat.FILE);
        try (LogStore store = open()) {
            while (!Files.exists(index)) {
                for (int slot = 0; slot < SLOTS; slot++) {
                    fill(store, slot, 0, KEYS);
                }
            }
            for (int slot = 0; slot < SLOTS; slot++) {
                content.add(scan(store, slot));
            }
        }
    }

    private void assertAllRows(LogStore store) {
        for (int slot = 0; slot < SLOTS; slot++) {
            assertThat(scan(store, slot)).hasSize(KEYS).isEqualTo(content.get(slot));
        }
    }

    private int segmentListAt() throws IOException {
        return (int) IndexFormat.segmentListAt(Files.readAllBytes(index));
    }

    @Test
    void an_index_file_without_a_page_table_is_read_in_full() throws IOException {
        int segmentListAt = segmentListAt();
        int segmentListBytes = LittleEndian.getInt(Files.readAllBytes(index), segmentListAt);
        truncate(index, segmentListAt + IndexFormat.PART_HEADER_BYTES + segmentListBytes);
        for (int start = 0; start < 2; start++) {
            try (LogStore store = open()) {
                assertAllRows(store);
            }
        }
    }

    @Test
    void a_large_page_table_is_staged_in_a_temporary_file() throws IOException {
        Path table = temp.resolve(IndexFormat.TEMP_TABLE_FILE);
        try (LogStore store = open()) {
            for (int slot = SLOTS; slot < Slots.ALL; slot++) {
                Rows.put(store, slot, "one", "of " + slot);
            }
            for (boolean shouldExist : List.of(true, false)) {
                for (int i = 0; Files.exists(table) != shouldExist; i++) {
                    assertThat(i).isLessThan(100_000);
                    Rows.put(store, SLOTS, "other", "x".repeat(1_000));
                }
            }
        }
        Path unused = Files.writeString(table, "left by a crash");
        try (LogStore store = open()) {
            assertThat(table).doesNotExist();
            assertAllRows(store);
            for (int slot = SLOTS + 1; slot < Slots.ALL; slot++) {
                assertThat(scan(store, slot)).containsExactly("one=of " + slot);
            }
        }
    }

    @Test
    void a_truncated_page_table_is_corrupt() throws IOException {
        int length = size(index);
        int tableAt = segmentListAt()
                + IndexFormat.PART_HEADER_BYTES
                + LittleEndian.getInt(Files.readAllBytes(index), segmentListAt());
        for (int cut : List.of(
                1,
                IndexTable.LAST_PART_BYTES + IndexFormat.PART_HEADER_BYTES,
                length - tableAt - 1)) {
            truncate(index, length - cut);
            assertThatThrownBy(this::open).hasMessageContaining("index is damaged");
        }
    }

    @Test
    void a_damaged_page_is_found_once_its_keys_are_read() {
        // The file begins with the page of slot 0.
        flipBit(
                index,
                IndexFormat.HEADER_BYTES
                        + IndexFormat.PART_HEADER_BYTES
                        + IndexFormat.SLOT_BYTES
                        + 100,
                1);
        LogStore store = open();
        assertThat(scan(store, 1)).isEqualTo(content.get(1));
        assertThatThrownBy(() -> get(store, 0, "key-00000"))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("index is damaged");
        assertThatThrownBy(() -> get(store, 1, "key-00000"))
                .as("after the failure, reads of intact slots fail too")
                .hasMessageContaining("the store failed before");
        store.close();
    }

    @Test
    void pages_that_were_never_loaded_are_saved_again() throws IOException {
        for (int start = 0; start < 3; start++) {
            byte[] before = Files.readAllBytes(index);
            try (LogStore store = open()) {
                while (java.util.Arrays.equals(before, Files.readAllBytes(index))) {
                    Rows.put(store, SLOTS, "other", "x".repeat(1_000));
                }
            }
        }
        try (LogStore store = open()) {
            assertAllRows(store);
        }
    }
}
