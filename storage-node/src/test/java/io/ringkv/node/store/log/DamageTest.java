package io.ringkv.node.store.log;

import static io.ringkv.node.store.DamagedFiles.copy;
import static io.ringkv.node.store.DamagedFiles.flipBit;
import static io.ringkv.node.store.DamagedFiles.size;
import static io.ringkv.node.store.DamagedFiles.truncate;
import static io.ringkv.node.store.DamagedFiles.withSuffix;
import static io.ringkv.node.store.Rows.fill;
import static io.ringkv.node.store.Rows.get;
import static io.ringkv.node.store.Rows.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.store.SyncMark;
import io.ringkv.node.store.log.segment.DiskFiles;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.Segment;
import io.ringkv.node.store.log.segment.SegmentHeader;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A damaged store gives an error that names the file, when it is opened or read; it never loses rows silently. */
@Tag("thorough")
class DamageTest {
    private static final LogConfig ONE_SEGMENT = LogConfigs.of(1 << 20, 1 << 20, 2, 64 << 20);
    private static final LogConfig MANY_SEGMENTS = LogConfigs.of(4 << 10, 4 << 10, 2, 64 << 20);
    private static final int SYNCED = 60;
    private static final int ALL = 80;

    @TempDir
    Path temp;

    private Path original;
    private Path damaged;
    private List<String> all;
    private int syncedBytes;

    @BeforeEach
    void setDirectories() {
        original = temp.resolve("original");
        damaged = temp.resolve("damaged");
    }

    private static LogStore open(Path directory, LogConfig config) {
        return LogRecovery.open(directory, new DiskFiles(directory), config, Runnable::run);
    }

    /** Creates the store of a killed process: synced rows in one segment, and unsynced ones after them. */
    private void crashWithOneSegment() {
        Path live = temp.resolve("live");
        try (LogStore store = open(live, ONE_SEGMENT)) {
            fill(store, 1, 0, SYNCED);
            store.sync();
            syncedBytes = (int) store.bytesOnDisk();
            fill(store, 1, SYNCED, ALL);
            all = scan(store, 1);
            copy(live, original);
        }
        copy(original, damaged);
    }

    /** Creates a synced store with a saved index, and a log that continues after it. */
    private void crashWithManySegments() {
        Path live = temp.resolve("live");
        try (LogStore store = open(live, MANY_SEGMENTS)) {
            fill(store, 2, 0, 20);
            for (int round = 0; round < 10; round++) {
                fill(store, 1, 0, ALL);
            }
            store.sync();
            all = scan(store, 1);
            copy(live, original);
        }
        copy(original, damaged);
        assertThat(damaged.resolve(IndexFormat.FILE)).exists();
    }

    private List<String> openAndScan() {
        try (LogStore store = open(damaged, ONE_SEGMENT)) {
            return scan(store, 1);
        }
    }

    private boolean hasHole() {
        try (LogStore store = open(damaged, ONE_SEGMENT)) {
            return store.hasHole();
        }
    }

    private void assertCorrupt(String... reasons) {
        List<Path> files = withSuffix(damaged, "");
        assertThatThrownBy(this::openAndScan).isInstanceOfSatisfying(StoreException.class, e -> {
            assertThat(e.kind()).as(e.getMessage()).isEqualTo(Kind.CORRUPT);
            assertThat(e.getMessage()).contains(damaged.toString()).contains(reasons);
        });
        assertThat(withSuffix(damaged, ""))
                .as("the readable files are not deleted")
                .containsAll(files);
    }

    private Path segment() {
        return damaged.resolve(Segment.name(1));
    }

    @Test
    @Tag("slow")
    void a_log_truncated_after_the_synced_rows_keeps_a_prefix_of_the_others() {
        crashWithOneSegment();
        for (int length = size(segment()) - 1; length >= syncedBytes; length--) {
            copy(original, damaged);
            truncate(segment(), length);
            List<String> recovered = openAndScan();
            assertThat(recovered.size()).isBetween(SYNCED, ALL - 1);
            assertThat(recovered).isEqualTo(all.subList(0, recovered.size()));
        }
    }

    @Test
    void a_log_cut_before_the_last_synced_row_is_corrupt() {
        crashWithOneSegment();
        for (int length = 0; length < syncedBytes; length += 97) {
            copy(original, damaged);
            truncate(segment(), length);
            assertCorrupt("lost the end of its log");
        }
        assertCorrupt(
                "writes up to " + SYNCED + " were synced", Segment.name(1) + " is intact up to");
    }

    @Test
    void a_corrupt_store_leaves_the_limit_of_the_index_to_its_replacement() {
        crashWithOneSegment();
        copy(original, damaged);
        truncate(segment(), syncedBytes / 2);
        LogConfig shared = LogConfigs.of(1 << 20, 1 << 20, 2, 64 << 20);

        assertThatThrownBy(() -> open(damaged, shared)).isInstanceOf(StoreException.class);
        assertThat(shared.indexBytes()).hasValue(0);
    }

    @Test
    void a_bit_flipped_in_the_log_is_corrupt_or_leaves_a_prefix_and_a_suspect_store() {
        crashWithOneSegment();
        int length = size(segment());
        int refused = 0;
        for (int at = 0; at < length; at += 7) {
            copy(original, damaged);
            flipBit(segment(), at, at % 8);
            try {
                List<String> recovered = openAndScan();
                // A flipped bit in the padding between two rows has no effect.
                assertThat(recovered.size())
                        .isGreaterThanOrEqualTo(at < syncedBytes ? ALL : SYNCED);
                assertThat(recovered).isEqualTo(all.subList(0, recovered.size()));
            } catch (StoreException e) {
                assertThat(e.kind()).as(e.getMessage()).isEqualTo(Kind.CORRUPT);
                assertThat(at).isLessThan(syncedBytes);
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(syncedBytes / 7 * 8 / 10);
        copy(original, damaged);
        flipBit(segment(), syncedBytes + 100, 1);
        assertThat(hasHole()).isTrue();
        copy(original, damaged);
        truncate(segment(), length - 10);
        assertThat(hasHole()).as("after a kill").isFalse();
    }

    /** Only a saved index may name the newest segment. Otherwise its loss shows only as missing synced writes. */
    private String newestLogSegment() throws IOException {
        String newest = "";
        for (Path file : withSuffix(original, ".seg")) {
            byte[] text = Files.readAllBytes(file);
            if (text.length > 0 && SegmentHeader.decode(text).kind() == SegmentHeader.LOG) {
                newest = file.getFileName().toString();
            }
        }
        return newest;
    }

    @Test
    void the_error_names_a_missing_file() throws IOException {
        crashWithManySegments();
        String newest = newestLogSegment();
        for (Path file : withSuffix(original, "")) {
            String fileName = file.getFileName().toString();
            boolean isEmpty = Files.size(file) == 0;
            copy(original, damaged);
            Files.delete(damaged.resolve(fileName));
            if (fileName.equals(SyncMark.FILE)
                    || fileName.equals(IndexFormat.TEMP_FILE)
                    || isEmpty) {
                assertThat(openAndScan()).as("without %s", fileName).isEqualTo(all);
            } else {
                assertCorrupt(fileName.equals(newest) ? "is corrupt: it" : fileName);
            }
        }
    }

    @Test
    void the_error_names_a_truncated_file() throws IOException {
        crashWithManySegments();
        for (Path file : withSuffix(original, ".seg")) {
            if (Files.size(file) > 0) {
                copy(original, damaged);
                truncate(damaged.resolve(file.getFileName()), size(file) / 2);
                assertCorrupt(file.getFileName().toString());
            }
        }
    }

    @Test
    void a_bit_flipped_in_the_saved_index_is_corrupt_unless_it_is_unused() {
        crashWithManySegments();
        int length = size(original.resolve(IndexFormat.FILE));
        int refused = 0;
        for (int at = 0; at < length; at += 61) {
            copy(original, damaged);
            flipBit(damaged.resolve(IndexFormat.FILE), at, at % 8);
            try (LogStore store = open(damaged, ONE_SEGMENT)) {
                assertThat(scan(store, 1)).isEqualTo(all);
                // An idle store loads the index pages that no request has read yet.
                for (int idleRound = 0; idleRound < 5; idleRound++) {
                    store.runMaintenance(false);
                }
            } catch (StoreException e) {
                assertThat(e.kind()).as(e.getMessage()).isEqualTo(Kind.CORRUPT);
                assertThat(e.getMessage()).contains("its file " + IndexFormat.FILE + " is damaged");
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(length / 61 * 9 / 10);
    }

    @Test
    void a_damaged_row_that_the_saved_index_covers_fails_only_its_own_reads() {
        crashWithManySegments();
        String first = get(open(damaged, MANY_SEGMENTS), 2, "key-00000");
        copy(original, damaged);
        Path oldest = withSuffix(damaged, ".seg").get(0);
        flipBit(
                oldest,
                SegmentHeader.BYTES + Records.BATCH_HEADER_BYTES + Records.HEADER_BYTES + 12,
                3);
        try (LogStore store = open(damaged, MANY_SEGMENTS)) {
            assertThat(first).startsWith("row-0-");
            assertThatThrownBy(() -> scan(store, 2))
                    .hasMessageContaining(oldest.getFileName().toString());
            assertThat(scan(store, 1)).isEqualTo(all);
        }
    }

    @Test
    void a_store_opens_if_only_its_sync_mark_is_damaged() {
        crashWithOneSegment();
        flipBit(damaged.resolve(SyncMark.FILE), 3, 0);
        assertThat(openAndScan()).isEqualTo(all);
    }
}
