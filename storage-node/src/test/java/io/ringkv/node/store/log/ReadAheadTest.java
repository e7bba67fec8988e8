package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.Rows;
import io.ringkv.protocol.view.SlotSet;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The disk here is slow for the store's thread, and holds the reads of all others until the test ends. */
class ReadAheadTest {
    private static final int ROWS = 40;
    private static final int THREADS = 8;
    private static final String VALUE = "v".repeat(5_000);

    private final MemoryFiles files = new MemoryFiles();
    private final Semaphore heldReads = new Semaphore(0);
    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private final LogStore store;

    ReadAheadTest(@TempDir Path directory) {
        store = LogRecovery.open(directory, files, LogConfigs.readingAhead(THREADS), Runnable::run);
        for (int i = 0; i < ROWS; i++) {
            Rows.put(store, 1, "key" + i, VALUE);
        }
        files.beforeEachRead(() -> {
            if (Thread.currentThread().getName().startsWith("read-ahead")) {
                heldReads.release();
                end.join();
            } else {
                LockSupport.parkNanos(1_000_000);
            }
        });
        for (int i = ROWS - 1; i >= 0; i--) {
            assertThat(Rows.get(store, 1, "key" + i)).isEqualTo(VALUE);
        }
    }

    @AfterEach
    void close() {
        store.close();
        end.complete(true);
    }

    @Test
    void announced_rows_are_read_side_by_side_and_the_store_does_not_wait_for_that()
            throws InterruptedException {
        int[] slots = new int[2 * ROWS];
        Arrays.fill(slots, 1);
        byte[][] keys = new byte[slots.length][];
        Arrays.setAll(keys, i -> Rows.bytes("key" + i));

        // These are more than the queue holds, and half of the keys do not exist.
        for (int i = 0; i < 10; i++) {
            store.prefetch(slots, keys, keys.length);
        }

        assertAllThreadsRead();
        assertThat(Rows.get(store, 1, "key1")).isEqualTo(VALUE);
    }

    @Test
    void a_scan_reads_ahead() throws InterruptedException {
        readAll(store.scan(RowSpace.DATA, 1, null));
    }

    @Test
    void a_snapshot_reads_ahead() throws InterruptedException {
        readAll(store.snapshot(SlotSet.ALL));
    }

    private void readAll(RowCursor cursor) throws InterruptedException {
        try (cursor) {
            for (int i = 0; i < ROWS; i++) {
                assertThat(cursor.next()).isTrue();
                assertThat(Rows.text(cursor.row())).isEqualTo(VALUE);
            }
        }
        assertAllThreadsRead();
    }

    private void assertAllThreadsRead() throws InterruptedException {
        assertThat(heldReads.tryAcquire(THREADS, 1, TimeUnit.MINUTES)).isTrue();
    }
}
