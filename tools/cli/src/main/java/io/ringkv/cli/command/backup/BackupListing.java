package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.storage.Storage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Finds backups among the folders of a storage. Several clusters may share that. */
final class BackupListing {
    /** How far the clock of the machine that names a backup may be ahead of the cluster's. */
    private static final Duration CLOCK_ERROR = Duration.ofMinutes(5);

    private final Storage storage;
    private final Consumer<String> warn;

    /** The newest is first. */
    private final List<String> folders;

    BackupListing(Storage storage, Consumer<String> warn) throws IOException {
        this.storage = storage;
        this.warn = warn;
        this.folders = storage.folders().stream()
                .filter(folder -> !folder.endsWith(Storage.UNPUBLISHED))
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Returns the newest backup whose snapshot is not after the time; null if there is none.
     *
     * @param cluster null for any
     * @throws IOException if a manifest is damaged that may be that of the result
     */
    @Nullable
    StoredBackup newest(Instant limit, @Nullable String cluster) throws IOException {
        Set<Instant> foreignChains = new HashSet<>();
        for (String folder : folders) {
            BackupName name = BackupName.parse(folder);
            if (name == null
                    || name.started().minus(CLOCK_ERROR).isAfter(limit)
                    || foreignChains.contains(name.chain())) {
                continue;
            }
            StoredBackup backup = find(folder, name.started().isAfter(limit));
            if (backup != null
                    && cluster != null
                    && !backup.manifest().cluster().equals(cluster)) {
                foreignChains.add(name.chain());
            } else if (backup != null
                    && !Instant.ofEpochMilli(backup.manifest().atMs()).isAfter(limit)) {
                return backup;
            }
        }
        return null;
    }

    private @Nullable StoredBackup find(String folder, boolean isLikelyTooNew) throws IOException {
        try {
            return StoredBackup.find(storage, folder);
        } catch (IOException e) {
            if (!isLikelyTooNew) {
                throw e;
            }
            warn.accept(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Lists all folders that look like backups. One is complete if its files and those of its chain have their sizes. */
    static Report list(Storage storage, Consumer<String> warn) throws IOException {
        Report report = new Report(
                "backups", List.of("backup", "at", "keys", "bytes", "complete", "type", "cluster"));
        Set<Manifest.Parent> complete = new HashSet<>();
        for (String folder : storage.folders()) {
            try {
                StoredBackup backup = folder.endsWith(Storage.UNPUBLISHED)
                        ? null
                        : StoredBackup.find(storage, folder);
                if (backup != null) {
                    addRow(backup, complete, report, warn);
                } else if (folder.endsWith(Storage.UNPUBLISHED)
                        || BackupName.parse(folder) != null
                                && !storage.files(folder).isEmpty()) {
                    report.row(folder, "-", 0, 0, false, "-", "-");
                }
            } catch (IOException e) {
                warn.accept(String.valueOf(e.getMessage()));
                report.row(folder, "-", 0, 0, false, "-", "-");
            }
        }
        return report;
    }

    private static void addRow(
            StoredBackup backup,
            Set<Manifest.Parent> complete,
            Report report,
            Consumer<String> warn)
            throws IOException {
        Manifest manifest = backup.manifest();
        Manifest.Parent parent = manifest.parent();
        List<String> problems = new ArrayList<>(backup.missingFiles());
        if (parent != null && !complete.contains(parent)) {
            problems.add(backup.folder() + " needs " + parent.folder()
                    + ", which is missing or incomplete");
        }
        problems.forEach(warn);
        if (problems.isEmpty()) {
            complete.add(new Manifest.Parent(backup.folder(), backup.sha256()));
        }
        report.row(
                backup.folder(),
                Instant.ofEpochMilli(manifest.atMs()),
                manifest.keys(),
                manifest.bytes(),
                problems.isEmpty(),
                parent == null ? "full" : "incremental",
                manifest.cluster());
    }
}
