package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.store.Rows;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.stream.IntStream;

class RowReaderTest {
    private static final int ROWS = 1_000;
    private static final String VALUE = "v".repeat(500);

    private final MemoryFiles files = new MemoryFiles();
    private final LogStore store;

    RowReaderTest(@TempDir Path directory) {
        store = LogRecovery.open(
                directory, files, LogConfigs.of(1 << 20, 1 << 20, 2, 64 << 20), Runnable::run);
        for (int i = 0; i < ROWS; i++) {
            Rows.put(store, 1, "key" + i, VALUE + i);
        }
        files.reads = 0;
        files.bytesRead = 0;
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void read(int i) {
        assertThat(Rows.get(store, 1, "key" + i)).isEqualTo(VALUE + i);
    }

    @Test
    void rows_that_are_read_in_the_order_of_the_log_share_their_reads() {
        IntStream.range(0, ROWS).forEach(this::read);

        assertThat(files.reads).isLessThan(ROWS / 50);
    }

    @Test
    void scattered_reads_take_only_their_rows() {
        IntStream.range(0, ROWS).forEach(i -> read(i * 37 % ROWS));

        assertThat(files.bytesRead).isLessThan(ROWS * 600L);
    }

    @Test
    void an_unreadable_sector_after_the_wanted_rows_does_no_harm() {
        files.unreadableAt = 20L * VALUE.length();

        IntStream.range(0, 15).forEach(this::read);
    }

    @Test
    void a_row_that_is_written_after_a_sequential_read_is_found() {
        for (int i = ROWS; i < ROWS + 10; i++) {
            Rows.put(store, 1, "key" + i, VALUE + i);
            read(i);
        }
    }
}
