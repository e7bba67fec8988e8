package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.invocation.InterruptHook;
import io.ringkv.cli.command.storage.Storage;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.runtime.process.FileProblem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** Makes one backup, for {@code kv backup create} and for the schedule. */
final class BackupCreator {
    record Created(BackupName name, Manifest manifest) {}

    private final Storage storage;
    private final String cluster;
    private final boolean isScheduled;
    private final Consumer<String> warn;

    BackupCreator(Storage storage, String cluster, boolean isScheduled, Consumer<String> warn) {
        this.isScheduled = isScheduled;
        this.storage = storage;
        this.cluster = cluster;
        this.warn = warn;
    }

    /**
     * @param chainAgeMax the backup is incremental if the last full one is younger; zero for a full backup
     * @param progress takes the number of keys so far
     */
    Created create(
            Duration chainAgeMax, Supplier<BackupSnapshot> snapshots, LongConsumer progress) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        List<StoredBackup> chain =
                chainAgeMax.isZero() ? List.of() : chainToExtend(now, chainAgeMax);
        try (KeyTable previous = new KeyTable(
                chain.stream().mapToLong(link -> link.manifest().indexEntries()).sum())) {
            try {
                KeyIndex.readFingerprints(chain, previous);
            } catch (IOException e) {
                warn.accept(e.getMessage() + "; making a full backup");
                return create(Duration.ZERO, snapshots, progress);
            }
            StoredBackup parent = chain.isEmpty() ? null : chain.get(chain.size() - 1);
            BackupName name =
                    new BackupName(now, parent == null ? now : nameOf(parent).chain());
            // The folder comes first, so that writes are paused only if the backup can be stored.
            return write(name, begin(name, parent, previous), snapshots, progress);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    "the backup cannot be written to " + storage + ": " + FileProblem.why(e)
                            + "; it was aborted. Check the space there, and retry");
        }
    }

    private static BackupName nameOf(StoredBackup backup) {
        return Objects.requireNonNull(BackupName.parse(backup.folder()));
    }

    /** Returns nothing if the backup must be a full one. */
    private List<StoredBackup> chainToExtend(Instant now, Duration ageMax) {
        String obstacle;
        try {
            StoredBackup last = new BackupListing(storage, warn).newest(Instant.MAX, cluster);
            if (last == null) {
                obstacle = storage + " has no backup of this cluster";
            } else {
                List<StoredBackup> links = BackupChain.linksOf(last);
                obstacle = obstacle(links, now, ageMax);
                if (obstacle == null) {
                    return links;
                }
            }
        } catch (NoSuchFileException e) {
            obstacle = storage + " is new";
        } catch (IOException e) {
            obstacle = e.getMessage();
        }
        warn.accept(obstacle + "; making a full backup");
        return List.of();
    }

    private @Nullable String obstacle(List<StoredBackup> links, Instant now, Duration ageMax)
            throws IOException {
        StoredBackup last = links.get(links.size() - 1);
        if (last.manifest().filesOf(Manifest.DataFile.INDEX).isEmpty()) {
            return last.folder() + " is from an older version";
        }
        // Retention keeps such a chain for ever.
        if (isScheduled && !links.stream().allMatch(link -> link.manifest().isScheduled())) {
            return last.folder() + " does not belong to the schedule";
        }
        if (!nameOf(last).started().isBefore(now)) {
            return last.folder() + " is ahead of this machine's clock";
        }
        if (links.size() >= BackupChain.LENGTH_MAX) {
            return "the chain has " + links.size() + " backups";
        }
        if (Duration.between(nameOf(last).chain(), now).compareTo(ageMax) >= 0) {
            return "the last full backup is from " + nameOf(last).chain();
        }
        return BackupChain.missingFiles(links).stream().findFirst().orElse(null);
    }

    private BackupWriter begin(BackupName name, @Nullable StoredBackup parent, KeyTable previous) {
        try {
            return new BackupWriter(storage, name, cluster, parent, previous, warn);
        } catch (IOException e) {
            throw CommandException.usage(
                    "no backup can be written to " + storage + ": " + FileProblem.why(e)
                            + "; nothing was done. Name another directory, or correct this one");
        }
    }

    private Created write(
            BackupName name,
            BackupWriter writer,
            Supplier<BackupSnapshot> snapshots,
            LongConsumer progress)
            throws IOException {
        try (writer;
                InterruptHook ignored = new InterruptHook(() -> interrupted(writer));
                BackupSnapshot snapshot = snapshots.get()) {
            for (BackupSnapshot.Page page = snapshot.next(); page != null; page = snapshot.next()) {
                writer.add(page);
                progress.accept(writer.keys());
            }
            return new Created(name, writer.finish(snapshot.beginReply(), isScheduled));
        }
    }

    private void interrupted(BackupWriter writer) {
        writer.close();
        if (!writer.isComplete()) {
            warn.accept("interrupted; there is no new backup");
        }
    }
}
