package io.ringkv.search.lucene;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.search.index.IndexStore;
import io.ringkv.search.index.Snapshot;

import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexWriter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class LuceneIndexTest {
    private final Fixture fixture = new Fixture("SCHEMA tag TAG text TEXT number NUMERIC");

    @TempDir
    Path directory;

    private LuceneIndex index;

    @BeforeEach
    void open() {
        index = fixture.open(directory);
    }

    @AfterEach
    void close() {
        index.close();
    }

    private void reopen() {
        close();
        open();
    }

    private void put(String key) {
        index.put(fixture.hash(
                key,
                Fixture.bytes("red"),
                Fixture.bytes("the text of " + key),
                Fixture.bytes("1")));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !file.endsWith(IndexWriter.WRITE_LOCK_NAME))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void a_commit_keeps_its_documents_and_checkpoint_and_later_changes_are_lost() {
        put("a");
        Fixture.commit(index, 7);
        put("b");
        index.remove(Fixture.bytes("a"));
        index.releaseMemory();
        reopen();
        assertThat(index.checkpoint()).isEqualTo(7);
        assertThat(Fixture.keys(index)).containsExactly("a");
    }

    @Test
    void a_commit_that_includes_later_changes_has_no_checkpoint() {
        put("a");
        Fixture.commit(index, 6);
        Runnable commit = index.prepareCommit(7, false);
        put("b");
        commit.run();
        reopen();
        assertThat(index.checkpoint()).isEqualTo(IndexStore.NO_CHECKPOINT);
    }

    @Test
    void a_new_checkpoint_alone_is_committed_only_if_it_is_the_first_or_the_last()
            throws IOException {
        Fixture.commit(index, 7);
        List<Path> before = files();
        Fixture.commit(index, 8);
        index.prepareCommit(7, true).run();
        assertThat(index.checkpoint()).isEqualTo(7);
        assertThat(files()).isEqualTo(before);
        index.prepareCommit(9, true).run();
        reopen();
        assertThat(index.checkpoint()).isEqualTo(9);
    }

    @Test
    void an_overtaken_commit_leaves_the_newer_checkpoint() {
        put("a");
        Runnable older = index.prepareCommit(7, true);
        put("b");
        Fixture.commit(index, 8);
        older.run();
        assertThat(index.checkpoint()).isEqualTo(8);
    }

    @Test
    void a_checkpoint_matches_the_documents_of_a_commit_that_runs_beside_puts() {
        for (int round = 0; round < 8; round++) {
            put("first" + round);
            int count = Fixture.keys(index).size();
            CompletableFuture<Void> commit =
                    CompletableFuture.runAsync(index.prepareCommit(count, true));
            for (int i = 0; i < round % 4 * 50; i++) {
                put(round + ":" + i);
            }
            commit.join();
            reopen();
            assertThat(index.checkpoint())
                    .isIn(IndexStore.NO_CHECKPOINT, (long) Fixture.keys(index).size());
        }
    }

    @Test
    void a_commit_after_closing_fails() {
        put("a");
        Runnable commit = index.prepareCommit(7, false);
        index.close();
        assertThatThrownBy(commit::run).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void another_definition_starts_empty() {
        put("a");
        Fixture.commit(index, 7);
        index.close();
        Fixture other = new Fixture("SCHEMA tag TEXT");
        index = other.open(directory);
        assertThat(index.checkpoint()).isEqualTo(IndexStore.NO_CHECKPOINT);
        assertThat(Fixture.keys(index)).isEmpty();
        assertThat(index.diskBytes()).isLessThan(500);
        index.put(other.hash("b", Fixture.bytes("now a text")));
        assertThat(Fixture.keys(index)).containsExactly("b");
    }

    enum Damage {
        FLIPPED,
        TRUNCATED,
        MISSING;

        void applyTo(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / 2] ^= (byte) (this == FLIPPED ? 1 : 0);
            Files.delete(file);
            if (this != MISSING) {
                Files.write(
                        file,
                        Arrays.copyOf(bytes, this == FLIPPED ? bytes.length : bytes.length - 1));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void damage_to_any_file_is_found_by_verifying_and_by_opening(Damage damage) throws IOException {
        IntStream.range(0, 20).forEach(i -> put("key" + i));
        index.releaseMemory();
        put("key0");
        Fixture.commit(index, 7);
        assertThat(files()).hasSizeGreaterThan(4);
        for (Path file : files()) {
            byte[] intact = Files.readAllBytes(file);
            damage.applyTo(file);
            assertThatThrownBy(index::verify, "%s", file).isInstanceOf(UncheckedIOException.class);
            index.close();
            assertThatThrownBy(this::open, "%s", file).isInstanceOf(UncheckedIOException.class);
            Files.write(file, intact);
            open();
            assertThat(Fixture.keys(index)).hasSize(20);
        }
    }

    @Test
    void a_failed_merge_fails_the_next_call() throws IOException {
        IntStream.range(0, 50).forEach(i -> put("key" + i));
        index.releaseMemory();
        Damage.FLIPPED.applyTo(directory.resolve("_0.cfs"));
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 50; i++) {
                        put("more" + i);
                        index.releaseMemory();
                        Fixture.awaitMerges(index);
                    }
                })
                .hasRootCauseInstanceOf(CorruptIndexException.class);
        assertThatThrownBy(index::snapshot).hasRootCauseInstanceOf(CorruptIndexException.class);
        assertThatThrownBy(index::verify).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void a_snapshot_stays_the_same_beside_puts_and_after_closing() {
        IntStream.range(0, 1_100).forEach(i -> put("key" + i));
        Snapshot other = index.snapshot();
        put("key5");
        try (Snapshot snapshot = index.snapshot()) {
            List<String> keys = Fixture.keys(snapshot);
            CompletableFuture<Void> reading =
                    CompletableFuture.runAsync(() -> IntStream.range(0, 20)
                            .forEach(i -> assertThat(Fixture.keys(snapshot)).isEqualTo(keys)));
            for (int i = 0; i < 1_100; i++) {
                index.remove(Fixture.bytes("key" + i));
                put("other" + i);
                index.snapshot().close();
            }
            Fixture.commit(index, 7);
            index.close();
            other.close();
            other.close();
            reading.join();
            assertThat(Fixture.keys(snapshot)).hasSize(1_100).isEqualTo(keys);
        }
    }

    @Test
    void a_load_without_searches_writes_no_segment() throws IOException {
        IntStream.range(0, 3_000).forEach(i -> put("key" + i));
        assertThat(files()).noneMatch(file -> file.toString().endsWith(".si"));
        assertThat(index.heapBytes()).isPositive();
        index.releaseMemory();
        assertThat(index.heapBytes()).isZero();
    }

    @Test
    void overwrites_do_not_make_the_files_grow() {
        IntStream.range(0, 1_000).forEach(i -> put("key" + i));
        Fixture.commit(index, 1);
        long loaded = index.diskBytes();
        Random random = new Random(1);
        for (int round = 0; round < 16; round++) {
            random.ints(300, 0, 1_000).forEach(i -> put("key" + i));
            index.snapshot().close();
            Fixture.commit(index, 1);
            Fixture.awaitMerges(index);
            Fixture.commit(index, 1);
            assertThat(index.diskBytes()).isLessThan(3 * loaded);
        }
    }
}
