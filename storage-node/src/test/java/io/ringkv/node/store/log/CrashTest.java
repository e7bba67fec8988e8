package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.Rows;
import io.ringkv.node.store.SyncMark;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.Segment;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Keys are rewritten and deleted until segments have been cleaned and indexes saved. A crash just before any file
 * operation leaves a store that has all completed writes. A power cut leaves a prefix of the writes that includes the
 * synced ones.
 */
@Tag("thorough")
class CrashTest {
    private static final LogConfig TINY = LogConfigs.of(2_000, 8_000, 2, 64 << 20);
    private static final LogConfig ZERO_FILLED =
            LogConfigs.forFrequentSyncs(2_000, 8_000, () -> false);
    private static final LogConfig RECYCLING =
            LogConfigs.forFrequentSyncs(2_000, 8_000, () -> true);
    private static final int WRITES = 700;
    private static final int KEYS = 60;
    private static final int SLOTS = 10;

    @TempDir
    Path temp;

    private final SplittableRandom random = new SplittableRandom(22);
    private final TreeMap<String, String> rows = new TreeMap<>();

    /** The content after each write. */
    private final List<List<String>> states = new ArrayList<>();

    private final List<Crash> crashes = new ArrayList<>();
    private LogConfig config = TINY;
    private int synced;

    /**
     * The files that a crash leaves.
     *
     * @param first the oldest state that recovery may give
     * @param last the newest state that recovery may give
     */
    private record Crash(MemoryFiles files, byte[] syncMark, int first, int last) {}

    private LogStore open(Path directory, MemoryFiles files) {
        return LogRecovery.open(directory, files, config, Runnable::run);
    }

    private static List<String> content(LogStore store) {
        List<String> found = new ArrayList<>();
        for (int slot = 0; slot < SLOTS; slot++) {
            found.addAll(Rows.scan(store, slot));
            found.addAll(Rows.scan(store, RowSpace.SLOT, slot, null));
        }
        return found;
    }

    private List<String> state() {
        List<String> state = new ArrayList<>();
        rows.forEach((key, row) -> state.add(key + "=" + row));
        return state;
    }

    private void write(LogStore store, int i) {
        // Some keys are written rarely, so that cleaning has to move their rows.
        int number = random.nextInt(1 + random.nextInt(KEYS));
        int slot = number % SLOTS;
        String key = slot + "-" + number;
        String row = i + "x".repeat(random.nextInt(60));
        try (StoreBatch batch = store.newBatch()) {
            if (random.nextInt(4) == 0) {
                batch.delete(RowSpace.DATA, slot, Rows.bytes(key));
                rows.remove(key);
            } else {
                batch.put(RowSpace.DATA, slot, Rows.bytes(key), Rows.bytes(row));
                rows.put(key, row);
            }
            // This key sorts after the slot's other keys.
            String state = slot + "-s";
            batch.put(RowSpace.SLOT, slot, Rows.bytes(state), Rows.bytes("" + i));
            rows.put(state, "" + i);
            states.add(state());
            store.write(batch);
        }
    }

    private byte[] syncMark() {
        try {
            return Files.readAllBytes(temp.resolve(SyncMark.FILE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void run(MemoryFiles files, Runnable beforeChange) {
        try (LogStore store = open(temp, files)) {
            states.add(state());
            files.beforeEachChange(beforeChange);
            for (int i = 0; i < WRITES; i++) {
                write(store, i);
                if (random.nextInt(20) == 0) {
                    store.sync();
                    synced = states.size() - 1;
                }
            }
            files.beforeEachChange(() -> {});
        }
        assertThat(files.names()).contains(IndexFormat.FILE).hasSizeLessThan(20);
        assertThat(files.renamedSegments > 10).isEqualTo(config == RECYCLING);
    }

    private void assertRecovers(Crash crash) throws IOException {
        Path directory = Files.createTempDirectory(temp, "crash");
        Files.write(directory.resolve(SyncMark.FILE), crash.syncMark);
        List<String> found;
        try (LogStore store = open(directory, crash.files)) {
            found = content(store);
            Rows.put(store, SLOTS, "goes", "on");
        }
        assertThat(states.subList(crash.first, crash.last + 1)).contains(found);
        try (LogStore store = open(directory, crash.files)) {
            assertThat(content(store)).isEqualTo(found);
            assertThat(Rows.get(store, SLOTS, "goes")).isEqualTo("on");
        }
    }

    @Test
    @Tag("slow")
    void the_store_recovers_from_a_kill_before_any_file_operation() throws IOException {
        MemoryFiles files = new MemoryFiles();
        run(files, () -> {
            int last = states.size() - 1;
            crashes.add(new Crash(files.afterKill(), syncMark(), Math.max(0, last - 1), last));
        });
        assertThat(crashes).hasSizeGreaterThan(WRITES);
        for (Crash crash : crashes) {
            assertRecovers(crash);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_batch_that_is_missing_among_zeros_is_a_hole_only_if_it_was_synced(boolean wasSynced)
            throws IOException {
        config = ZERO_FILLED;
        MemoryFiles files = new MemoryFiles();
        try (LogStore store = open(temp, files)) {
            Rows.put(store, 0, "first", "v");
            store.sync();
            long missingAt = store.bytesOnDisk();
            Rows.put(store, 0, "missing", "v");
            if (wasSynced) {
                store.sync();
            }
            Rows.put(store, 0, "last", "v");
            LogFile segment = files.open(Segment.name(1));
            assertThat(segment.size()).isGreaterThan(ZERO_FILLED.zeroFillBytes());
            segment.write(ByteBuffer.allocate(Long.BYTES), missingAt);
        }
        // The sync mark is not synced itself.
        Files.delete(temp.resolve(SyncMark.FILE));
        try (LogStore store = open(temp, files.afterKill())) {
            assertThat(Rows.scan(store, 0)).containsExactly("first=v");
            assertThat(store.hasHole()).isEqualTo(wasSynced);
        }
    }

    @Test
    @Tag("slow")
    void a_zero_filled_store_recovers_from_a_power_cut_before_any_file_operation()
            throws IOException {
        config = ZERO_FILLED;
        the_store_recovers_from_a_power_cut_before_any_file_operation();
    }

    @Test
    @Tag("slow")
    void a_recycling_store_recovers_from_a_kill_before_any_file_operation() throws IOException {
        config = RECYCLING;
        the_store_recovers_from_a_kill_before_any_file_operation();
    }

    @Test
    void a_recycling_store_recovers_from_a_power_cut_before_any_file_operation()
            throws IOException {
        config = RECYCLING;
        the_store_recovers_from_a_power_cut_before_any_file_operation();
    }

    @Test
    void the_store_recovers_from_a_power_cut_before_any_file_operation() throws IOException {
        MemoryFiles files = new MemoryFiles();
        run(
                files,
                () -> crashes.add(new Crash(
                        files.afterPowerCut(random.split()),
                        syncMark(),
                        synced,
                        states.size() - 1)));
        assertThat(crashes).hasSizeGreaterThan(WRITES);
        for (Crash crash : crashes) {
            assertRecovers(crash);
        }
    }

    @Test
    void a_disk_that_is_full_fails_a_write_and_keeps_all_before_it() throws IOException {
        for (int freeBytes = 0; freeBytes < 30_000; freeBytes += 313) {
            rows.clear();
            states.clear();
            MemoryFiles files = new MemoryFiles();
            LogStore store = open(temp, files);
            states.add(state());
            files.fillUpAfter(freeBytes);
            assertThatThrownBy(() -> {
                        for (int i = 0; i < WRITES; i++) {
                            write(store, i);
                        }
                    })
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            e -> assertThat(e.kind()).isEqualTo(StoreException.Kind.FULL));
            assertThatThrownBy(store::sync)
                    .hasMessageContaining("No space left on device; make room");
            int last = states.size() - 1;
            byte[] syncMark = syncMark();
            store.close();
            assertRecovers(new Crash(files.afterKill(), syncMark, last - 1, last));
            Files.delete(temp.resolve(SyncMark.FILE));
        }
    }
}
