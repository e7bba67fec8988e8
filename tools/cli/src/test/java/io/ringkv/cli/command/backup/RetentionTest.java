package io.ringkv.cli.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.cli.command.storage.Storage;
import io.ringkv.model.settings.CrossSlot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

class RetentionTest {
    private static final Instant NOW = Instant.parse("2030-01-20T00:00:00Z");
    private static final Duration KEEP = Duration.ofDays(7);

    @TempDir
    private Path dir = Path.of("");

    private boolean isGoodIntact = true;

    private static BackupName name(int daysAgo, int chainDaysAgo) {
        return new BackupName(
                NOW.minus(Duration.ofDays(daysAgo)), NOW.minus(Duration.ofDays(chainDaysAgo)));
    }

    private String add(int daysAgo, int chainDaysAgo, String cluster) throws IOException {
        return add(daysAgo, chainDaysAgo, cluster, true);
    }

    private String add(int daysAgo, int chainDaysAgo, String cluster, boolean isScheduled)
            throws IOException {
        Path folder =
                Files.createDirectory(dir.resolve(name(daysAgo, chainDaysAgo).toString()));
        Files.write(
                folder.resolve(Manifest.NAME),
                new Manifest(
                                "0",
                                cluster,
                                1,
                                1,
                                1,
                                CrossSlot.RELAXED,
                                isScheduled,
                                null,
                                List.of(),
                                List.of())
                        .encode());
        Files.writeString(folder.resolve("data"), "keys");
        return String.valueOf(folder.getFileName());
    }

    private String addIncomplete(int daysAgo, int chainDaysAgo, String cluster, Instant written)
            throws IOException {
        String name = name(daysAgo, chainDaysAgo) + Storage.UNPUBLISHED;
        Path owner = Files.createDirectory(dir.resolve(name)).resolve(BackupWriter.OWNER);
        Files.setLastModifiedTime(Files.writeString(owner, cluster), FileTime.from(written));
        return name;
    }

    private List<String> foldersAfter(BackupName good) throws IOException {
        try (Storage storage = Storage.at(dir.toString(), Map.of())) {
            assertThat(new Retention(storage, "own", line -> {})
                            .apply(good, KEEP, () -> isGoodIntact))
                    .isEqualTo(isGoodIntact);
            return storage.folders();
        }
    }

    @Test
    void a_chain_is_deleted_only_when_all_its_backups_are_old() throws IOException {
        add(12, 12, "own");
        add(11, 12, "own");
        List<String> kept =
                List.of(add(10, 10, "own"), add(9, 10, "own"), add(7, 10, "own"), add(0, 0, "own"));
        assertThat(foldersAfter(name(0, 0))).isEqualTo(kept);
    }

    @Test
    void neither_the_good_backup_nor_a_later_one_is_deleted_however_old_they_are()
            throws IOException {
        List<String> kept =
                List.of(add(900, 900, "own"), add(800, 900, "own"), add(700, 700, "own"));
        assertThat(foldersAfter(name(800, 900))).isEqualTo(kept);
    }

    @Test
    void old_backups_stay_if_the_new_one_cannot_be_restored() throws IOException {
        List<String> kept = List.of(add(12, 12, "own"), add(0, 0, "own"));
        isGoodIntact = false;
        assertThat(foldersAfter(name(0, 0))).isEqualTo(kept);
    }

    @Test
    void a_link_to_a_backup_elsewhere_is_not_followed(@TempDir Path archive) throws IOException {
        String name = add(12, 12, "own");
        Path archived = Files.move(dir.resolve(name), archive.resolve(name));
        Files.createSymbolicLink(dir.resolve(name), archived);
        assertThat(foldersAfter(name(0, 0))).containsExactly(name);
        assertThat(archived.resolve(Manifest.NAME)).exists();
    }

    @Test
    void what_is_not_known_to_be_the_clusters_own_stays() throws IOException {
        String damaged = add(13, 13, "own");
        Files.writeString(dir.resolve(damaged).resolve(Manifest.NAME), "{");
        Files.move(dir.resolve(add(14, 14, "own")), dir.resolve("before-the-upgrade"));
        List<String> kept = List.of(
                damaged,
                add(12, 12, "other"),
                addIncomplete(11, 11, "other", Instant.EPOCH),
                "before-the-upgrade");
        assertThat(foldersAfter(name(0, 0))).isEqualTo(kept);
    }

    @Test
    void an_abandoned_backup_is_deleted_but_one_in_progress_keeps_its_chain() throws IOException {
        addIncomplete(12, 12, "own", Instant.EPOCH);
        List<String> kept = List.of(add(10, 10, "own"), addIncomplete(9, 10, "own", NOW));
        assertThat(foldersAfter(name(0, 0))).isEqualTo(kept);
    }

    @Test
    void a_chain_with_a_backup_that_was_made_by_hand_stays_whole() throws IOException {
        add(20, 20, "own");
        List<String> kept = List.of(
                add(15, 15, "own", false),
                add(12, 12, "own"),
                add(11, 12, "own", false),
                add(10, 12, "own"),
                add(0, 0, "own"));
        assertThat(foldersAfter(name(0, 0))).isEqualTo(kept);
    }
}
