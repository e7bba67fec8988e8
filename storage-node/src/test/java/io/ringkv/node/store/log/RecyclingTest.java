package io.ringkv.node.store.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.node.store.Rows;
import io.ringkv.node.store.log.segment.LogFile;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentHeader;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** All batches have the same size and keys, so each record of a recycled file lies exactly over a stale one of its key. */
class RecyclingTest {
    private static final int SEGMENT_BYTES = 16_000;
    private static final int KEYS = 12;
    private static final int BATCH_BYTES = 1_584;
    private static final int BATCHES_PER_SEGMENT = SEGMENT_BYTES / BATCH_BYTES;

    /** Enough for the store to have freed and recycled several segments. */
    private static final int BATCHES = 20 * BATCHES_PER_SEGMENT;

    @TempDir
    Path temp;

    private final MemoryFiles files = new MemoryFiles();
    private boolean mayRecycle = true;
    private final LogConfig config =
            LogConfigs.forFrequentSyncs(SEGMENT_BYTES, SEGMENT_BYTES, () -> mayRecycle);
    private LogStore store;
    private int batches;

    @BeforeEach
    void open() {
        store = LogRecovery.open(temp, files, config, Runnable::run);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** The sync mark is left behind, because it is not synced itself. */
    private LogStore recover(MemoryFiles crashed) throws IOException {
        return LogRecovery.open(
                Files.createTempDirectory(temp, "crash"), crashed, config, Runnable::run);
    }

    private static String key(int number) {
        return String.format(Locale.ROOT, "key%05d", number);
    }

    private static String row(int batch) {
        return String.format(Locale.ROOT, "%0104d", batch);
    }

    private static List<String> rowsAfter(int batch) {
        return IntStream.range(0, KEYS).mapToObj(i -> key(i) + "=" + row(batch)).toList();
    }

    private void write() {
        batches++;
        try (StoreBatch batch = store.newBatch()) {
            for (int i = 0; i < KEYS; i++) {
                batch.put(RowSpace.DATA, 0, Rows.bytes(key(i)), Rows.bytes(row(batches)));
            }
            store.write(batch);
        }
    }

    private void writeAndSync(int count) {
        for (int i = 0; i < count; i++) {
            write();
            store.sync();
        }
    }

    private List<String> segmentNames() {
        return files.names().stream().filter(name -> Segment.numberOf(name) > 0).toList();
    }

    private List<SegmentHeader> headers() throws IOException {
        List<SegmentHeader> headers = new ArrayList<>();
        for (String name : segmentNames()) {
            byte[] header = new byte[SegmentHeader.BYTES];
            try (LogFile file = files.open(name)) {
                file.read(ByteBuffer.wrap(header), 0);
            }
            headers.add(SegmentHeader.decode(header));
        }
        return headers;
    }

    private SegmentHeader newestLogSegment() throws IOException {
        return headers().stream()
                .filter(header -> header.kind() == SegmentHeader.LOG)
                .reduce((older, newer) -> newer)
                .orElseThrow();
    }

    private void overwrite(SegmentHeader segment, long at, byte[] bytes) throws IOException {
        try (LogFile file = files.open(Segment.name(segment.number()))) {
            file.write(ByteBuffer.wrap(bytes), at);
        }
    }

    @Test
    void under_a_steady_load_every_segment_is_a_recycled_file() {
        writeAndSync(BATCHES);
        int recycledBefore = files.renamedSegments;
        int filesBefore = segmentNames().size();

        writeAndSync(BATCHES);

        assertThat(files.renamedSegments - recycledBefore).isEqualTo(BATCHES / BATCHES_PER_SEGMENT);
        assertThat(segmentNames()).hasSize(filesBefore);
    }

    @Test
    void stale_records_never_complete_a_torn_batch() throws IOException {
        writeAndSync(BATCHES);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 10 * BATCHES_PER_SEGMENT; i++) {
            write();
            for (int cut = 0; cut < 10; cut++) {
                try (LogStore recovered = recover(files.afterPowerCut(random))) {
                    assertThat(Rows.scan(recovered, 0))
                            .isIn(rowsAfter(batches - 1), rowsAfter(batches));
                }
            }
            store.sync();
        }
        assertThat(newestLogSegment().salt()).isNotZero();
    }

    @Test
    void a_stale_record_in_place_of_a_synced_one_is_damage() throws IOException {
        writeAndSync(BATCHES + 1);
        SegmentHeader segment = newestLogSegment();
        long lastBatchAt = SegmentHeader.BYTES + (BATCHES_PER_SEGMENT - 1) * BATCH_BYTES;
        ByteBuffer stale = ByteBuffer.allocate(BATCH_BYTES);
        try (LogFile file = files.open(Segment.name(segment.number()))) {
            file.read(stale, lastBatchAt);
        }
        writeAndSync(BATCHES_PER_SEGMENT - 1);

        overwrite(segment, lastBatchAt, stale.array());

        assertThatThrownBy(() -> Rows.get(store, 0, key(0))).hasMessageContaining("is damaged");
        assertThatThrownBy(() -> LogRecovery.open(temp, files.afterKill(), config, Runnable::run))
                .hasMessageContaining("lost the end of its log");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_batch_that_is_missing_before_a_later_segment_is_a_hole_only_if_it_was_synced(
            boolean wasSynced) throws IOException {
        writeAndSync(BATCHES - 1);
        SegmentHeader segment = newestLogSegment();
        write();
        if (wasSynced) {
            store.sync();
        }
        write();
        assertThat(newestLogSegment().previousSegment()).isEqualTo(segment.number());

        overwrite(segment, newestLogSegment().previousLength() - BATCH_BYTES, new byte[8]);

        try (LogStore recovered = recover(files.afterKill())) {
            assertThat(Rows.scan(recovered, 0)).isEqualTo(rowsAfter(BATCHES - 1));
            assertThat(recovered.hasHole()).isEqualTo(wasSynced);
        }
    }

    @Test
    void files_keep_the_previous_format_until_recycling_is_allowed() throws IOException {
        mayRecycle = false;
        for (int i = 0; i < BATCHES; i++) {
            writeAndSync(1);
            assertThat(headers())
                    .allMatch(header -> header.salt() == 0 && header.kind() != SegmentHeader.SPARE);
        }

        mayRecycle = true;
        writeAndSync(BATCHES);

        assertThat(newestLogSegment().salt()).isNotZero();
        try (LogStore recovered = recover(files.afterKill())) {
            assertThat(Rows.scan(recovered, 0)).isEqualTo(rowsAfter(batches));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void spare_files_are_deleted_when_the_store_is_idle_or_the_disk_is_full(boolean diskIsFull) {
        writeAndSync(BATCHES);
        while (segmentBytesInFiles() - store.bytesOnDisk() < 3 * SEGMENT_BYTES) {
            writeAndSync(1);
            assertThat(batches).isLessThan(2 * BATCHES);
        }

        for (int tick = 0; tick < (diskIsFull ? 1 : 300); tick++) {
            store.runMaintenance(diskIsFull);
        }

        // The rest of the newest segment remains, and the file of the next one.
        assertThat(segmentBytesInFiles() - store.bytesOnDisk())
                .isLessThanOrEqualTo(2 * SEGMENT_BYTES);
    }

    private long segmentBytesInFiles() {
        return segmentNames().size() * (long) BATCHES_PER_SEGMENT * BATCH_BYTES;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_restart_frees_the_stale_part_of_the_files(boolean isKilled) throws IOException {
        writeAndSync(BATCHES + 1);
        if (!isKilled) {
            store.close();
        }
        MemoryFiles left = files.afterKill();
        if (isKilled) {
            store.close();
            store = recover(left);
        }

        try (LogFile newest = left.open(Segment.name(newestLogSegment().number()))) {
            assertThat(newest.size()).isEqualTo(SegmentHeader.BYTES + BATCH_BYTES);
        }
    }

    @Test
    void a_file_that_compaction_found_damaged_is_not_recycled() throws IOException {
        Rows.put(store, 1, "cold", "row");
        LogFile damaged = files.open(Segment.name(1));
        damaged.write(ByteBuffer.allocate(Long.BYTES), SegmentHeader.BYTES);

        // With a longer live row in each later segment, compaction chooses the first.
        for (int i = 0; i < BATCHES / BATCHES_PER_SEGMENT; i++) {
            writeAndSync(BATCHES_PER_SEGMENT);
            Rows.put(store, 2, key(i), row(i));
        }

        assertThat(files.names()).doesNotContain(Segment.name(1));
        ByteBuffer header = ByteBuffer.allocate(SegmentHeader.BYTES);
        damaged.read(header, 0);
        assertThat(SegmentHeader.decode(header.array()).number()).isEqualTo(1);
        assertThat(Rows.get(store, 1, "cold")).isEqualTo("row");
    }

    @Test
    void a_closed_store_leaves_no_file_open() {
        writeAndSync(BATCHES);
        write();

        store.close();

        assertThat(files.openFiles).isZero();
    }
}
