package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.Rows;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * While a sync waits for the disk, the store takes further writes and starts further syncs, which overtake it. At some
 * point the disk fails to write. A power cut then leaves a prefix of the writes with all that a sync has acknowledged.
 */
class OverlappingSyncsTest {
    private static final LogConfig CONFIG = LogConfigs.forFrequentSyncs(2_000, 2_000, () -> true);
    private static final int KEYS = 10;

    @TempDir
    Path temp;

    private final MemoryFiles files = new MemoryFiles();
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final List<StoreException> failures = new ArrayList<>();
    private int written;
    private int acknowledged;
    private int syncsInFlight;
    private int syncsInFlightMax;

    static IntStream seeds() {
        return IntStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void no_sync_acknowledges_a_write_whose_failure_another_one_has_reported(int seed)
            throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        int failsAt = 200 + random.nextInt(200);
        try (LogStore store = LogRecovery.open(temp, files, CONFIG, this::runInBackground)) {
            while (failures.isEmpty()) {
                files.beforeEachForce(() -> {
                    if (syncsInFlight < CONFIG.concurrentSyncs() && random.nextBoolean()) {
                        writeAndSync(store);
                    }
                    if (written >= failsAt) {
                        files.failUnsyncedWrites();
                    }
                });
                writeAndSync(store);
                files.beforeEachForce(() -> {});
                while (!background.isEmpty()) {
                    background.remove().run();
                }
            }
        }

        assertRecovers(files.afterPowerCut(random));
        assertThat(syncsInFlightMax).isEqualTo(CONFIG.concurrentSyncs());
        assertThat(failures)
                .allSatisfy(
                        failure -> assertThat(failure).hasMessageContaining("Input/output error"));
    }

    /** Background work syncs too, which must not happen within the nested syncs: it would wait for them. */
    private void runInBackground(Runnable work) {
        if (syncsInFlight > 0) {
            background.add(work);
        } else {
            work.run();
        }
    }

    private static String key(int write) {
        return "key" + write % KEYS;
    }

    private void writeAndSync(LogStore store) {
        syncsInFlightMax = Math.max(syncsInFlightMax, ++syncsInFlight);
        try {
            int write = ++written;
            Rows.put(store, 0, key(write), String.valueOf(write));
            store.sync();
            acknowledged = Math.max(acknowledged, write);
        } catch (StoreException e) {
            failures.add(e);
        } finally {
            syncsInFlight--;
        }
    }

    private void assertRecovers(MemoryFiles crashed) throws IOException {
        Path directory = Files.createTempDirectory(temp, "crash");
        try (LogStore store = LogRecovery.open(directory, crashed, CONFIG, Runnable::run)) {
            List<Integer> found = Rows.scan(store, 0).stream()
                    .map(row -> Integer.valueOf(row.substring(row.indexOf('=') + 1)))
                    .sorted()
                    .toList();
            int last = found.get(found.size() - 1);
            assertThat(last).isBetween(acknowledged, written);
            assertThat(found)
                    .isEqualTo(
                            IntStream.rangeClosed(last - KEYS + 1, last).boxed().toList());
        }
    }
}
