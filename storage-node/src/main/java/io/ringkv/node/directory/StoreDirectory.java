package io.ringkv.node.directory;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.store.StoreErrors;
import io.ringkv.node.store.StoreKind;
import io.ringkv.node.store.SyncMark;
import io.ringkv.node.store.rocksdb.LogScan;
import io.ringkv.transport.process.AtomicFile;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The directory store/ inside a data directory. A file in it names the disk generation (data id) that the store belongs
 * to. Without that check, a store of an earlier generation that an operator restores would vote with outdated data.
 */
final class StoreDirectory {

    private static final String OWNER = "DATA_ID";

    /** The marker file that declares a copy of the store complete, so that the copy replaces the store. */
    private static final String DONE = "DONE";

    private final Path directory;
    private final Path folder;
    private final Path quarantine;
    private final Path copy;

    StoreDirectory(Path directory) {
        this.directory = directory;
        this.folder = directory.resolve("store");
        this.quarantine = directory.resolve("quarantine");
        this.copy = directory.resolve("store.new");
    }

    Path path() {
        return folder;
    }

    /** Returns the uptime of the store's file system, which may differ from the data directory's. */
    Uptime uptime() {
        return Uptime.of(Files.exists(folder) ? folder : directory);
    }

    /** Whether the directory has no store files. */
    boolean isEmpty() {
        return !hasFile(name -> name.equals(SyncMark.FILE)
                || Arrays.stream(StoreKind.values()).anyMatch(kind -> kind.ownsFile(name)));
    }

    private boolean hasFile(Predicate<String> wanted) {
        if (!Files.exists(folder)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                folder, file -> wanted.test(String.valueOf(file.getFileName())))) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            throw StoreErrors.of("list the store's files", folder, e);
        }
    }

    /**
     * Whether the store may have lost writes. Its logs may have a hole, and RocksDB then drops the writes after it. Or
     * an operator has removed the sync mark that records where the logs must end.
     */
    boolean isDamaged() {
        return !Files.exists(folder.resolve(SyncMark.FILE))
                || LogScan.of(folder).hasHole();
    }

    /** Returns the engine of the existing store; null if there is none. */
    @Nullable
    StoreKind kind() {
        for (StoreKind kind : StoreKind.values()) {
            if (hasFile(kind::ownsFile)) {
                return kind;
            }
        }
        return null;
    }

    /** Returns an empty directory for a copy of the store. */
    Path beginCopy() {
        deleteCopy();
        try {
            return Files.createDirectories(copy);
        } catch (IOException e) {
            throw StoreErrors.of("create the directory", copy, e);
        }
    }

    void deleteCopy() {
        if (!Files.exists(copy)) {
            return;
        }
        try (Stream<Path> files = Files.walk(copy)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw StoreErrors.of("delete the incomplete copy", copy, e);
        }
    }

    /** Marks the copy as complete. From now on it is the store, even if this process is killed. */
    void completeCopy(String dataId) {
        SmallFile.write(copy.resolve(OWNER), dataId.getBytes(StandardCharsets.US_ASCII));
        SmallFile.write(copy.resolve(DONE), new byte[0]);
    }

    /**
     * Replaces the store with a complete copy, and moves the old store to quarantine. It also resumes after a process
     * that was killed between any two steps.
     *
     * @return where the old store is now; null if there was nothing to do
     */
    @Nullable
    Path switchToCopy(String dataId) {
        if (!Files.exists(copy.resolve(DONE))) {
            return null;
        }
        Path old = Files.exists(folder) ? moveToQuarantine(dataId) : quarantine;
        try {
            Files.move(copy, folder);
            AtomicFile.syncDirectory(directory);
            Files.delete(folder.resolve(DONE));
        } catch (IOException e) {
            throw StoreErrors.of("put the copied store in its place", folder, e);
        }
        return old;
    }

    void create(String dataId) {
        try {
            Files.createDirectories(folder);
            SmallFile.write(folder.resolve(OWNER), dataId.getBytes(StandardCharsets.US_ASCII));
            AtomicFile.syncDirectory(directory);
        } catch (IOException e) {
            throw StoreErrors.of("create the store's directory", folder, e);
        }
    }

    /** Refuses a store of another engine. That store is intact, so it must not be treated as damaged. */
    void refuseAnotherKind(StoreKind wanted) {
        for (StoreKind other : StoreKind.values()) {
            if (other != wanted && hasFile(other::ownsFile)) {
                throw new StoreException(
                        Kind.IO,
                        folder + " was written with " + other.option() + ", and this start has "
                                + wanted.option() + ": start the node with " + other.option()
                                + ", or run kv migrate-store first");
            }
        }
    }

    void refuseAnotherGeneration(String dataId) {
        Path owner = folder.resolve(OWNER);
        try {
            String found = Files.exists(owner) ? Files.readString(owner) : "none";
            if (!found.equals(dataId)) {
                throw new StoreException(
                        Kind.CORRUPT,
                        folder + " belongs to another generation of this disk (its data id is "
                                + found
                                + ", the"
                                + " node's is " + dataId
                                + "): move it away, and the node copies its data"
                                + " from the others");
            }
        } catch (IOException e) {
            throw StoreErrors.of("read the store's data id", owner, e);
        }
    }

    /** Moves the whole store aside and deletes nothing. */
    Path moveToQuarantine(String dataId) {
        try {
            Files.createDirectories(quarantine);
            Path target = quarantine.resolve(dataId);
            for (int n = 2; Files.exists(target); n++) {
                target = quarantine.resolve(dataId + "-" + n);
            }
            Files.move(folder, target);
            AtomicFile.syncDirectory(quarantine);
            AtomicFile.syncDirectory(directory);
            return target;
        } catch (IOException e) {
            throw StoreErrors.of("move the store to quarantine", folder, e);
        }
    }
}
