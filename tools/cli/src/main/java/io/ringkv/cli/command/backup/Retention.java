package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.storage.Storage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Deletes the old backups of a cluster's schedule, and none that somebody has made by hand. It deletes whole chains, and only those that had ended before a backup that is known to be
 * good. So two servers that do it at once cannot delete each other's last backup.
 */
final class Retention {
    /** An incomplete backup without a new file for so long has no writer any more. */
    private static final Duration ABANDONED = Duration.ofHours(1);

    @FunctionalInterface
    interface Check {
        boolean run() throws IOException;
    }

    private record Folder(String name, boolean isComplete) {}

    private final Storage storage;
    private final String cluster;
    private final Consumer<String> log;

    Retention(Storage storage, String cluster, Consumer<String> log) {
        this.storage = storage;
        this.cluster = cluster;
        this.log = log;
    }

    /**
     * Deletes the chains whose backups are all more than this period older than the good one.
     *
     * @param isIntact reads the good backup with its whole chain; it is called once, and only if a complete backup is to go
     * @return false if that has found damage; all complete backups are then kept
     */
    boolean apply(BackupName good, Duration period, Check isIntact) throws IOException {
        Map<Instant, Deque<String>> chains = new TreeMap<>();
        Set<Instant> kept = new HashSet<>(Set.of(good.chain()));
        for (String folder : storage.folders()) {
            BackupName name = BackupName.parse(folder);
            if (name != null) {
                chains.computeIfAbsent(name.chain(), any -> new ArrayDeque<>()).addFirst(folder);
                if (!name.started().plus(period).isBefore(good.started())) {
                    kept.add(name.chain());
                }
            }
        }
        chains.keySet().removeAll(kept);
        boolean isChecked = false;
        for (Deque<String> chain : chains.values()) {
            List<Folder> deletable = deletable(chain, good.started().minus(ABANDONED));
            if (!isChecked && deletable.stream().anyMatch(Folder::isComplete)) {
                if (!isIntact.run()) {
                    return false;
                }
                isChecked = true;
            }
            for (Folder folder : deletable) {
                delete(folder);
            }
        }
        return true;
    }

    /** Starts with the newest, so that those which an interruption leaves can still be restored. */
    private List<Folder> deletable(Deque<String> chain, Instant abandonedBefore)
            throws IOException {
        List<Folder> deletable = new ArrayList<>();
        for (String folder : chain) {
            if (storage.isLink(folder)) {
                break;
            }
            StoredBackup backup;
            try {
                backup = folder.endsWith(Storage.UNPUBLISHED)
                        ? null
                        : StoredBackup.find(storage, folder);
            } catch (IOException e) {
                log.accept(e.getMessage() + "; its owner is unknown, so delete its chain by hand");
                break;
            }
            if (backup != null && !backup.manifest().isScheduled()) {
                return List.of();
            }
            String owner = backup == null
                    ? ownerOfIncomplete(folder)
                    : backup.manifest().cluster();
            if (owner == null) {
                continue;
            }
            if (!owner.equals(cluster)
                    || backup == null && isBeingWritten(folder, abandonedBefore)) {
                break;
            }
            deletable.add(new Folder(folder, backup != null));
        }
        return deletable;
    }

    private void delete(Folder folder) throws IOException {
        String name = folder.name();
        if (folder.isComplete()) {
            // It must be incomplete before it loses any data, and must keep its owner until the
            // end.
            storage.delete(name, BackupWriter.OWNER);
            storage.write(name, BackupWriter.OWNER, cluster.getBytes(StandardCharsets.UTF_8));
            storage.delete(name, Manifest.NAME);
        }
        storage.deleteFolder(name, BackupWriter.OWNER);
        log.accept("deleted " + storage.addressOf(name));
    }

    private @Nullable String ownerOfIncomplete(String folder) throws IOException {
        try {
            return new String(
                    storage.read(folder, BackupWriter.OWNER, 1_024), StandardCharsets.UTF_8);
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    private boolean isBeingWritten(String folder, Instant abandonedBefore) throws IOException {
        return storage.files(folder).stream()
                .anyMatch(file -> file.modified().isAfter(abandonedBefore));
    }
}
