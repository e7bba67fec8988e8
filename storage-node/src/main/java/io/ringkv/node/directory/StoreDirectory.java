package io.ringkv.node.directory;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreException.Kind;
import io.ringkv.node.store.StoreErrors;
import io.ringkv.node.store.StoreKind;
import io.ringkv.node.store.SyncMark;
import io.ringkv.node.store.rocksdb.LogScan;
import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.DirectoryTrees;
import io.ringkv.runtime.process.OwnerOnlyFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;

/**
 * The directory store/ inside a data directory. A file in it names the disk generation (data id) that the store belongs
 * to. Without that check, a store of an earlier generation that an operator restores would vote with outdated data.
 */
final class StoreDirectory {

    private static final String DATA_ID_FILE = "DATA_ID";

    /** The marker file that declares a copy of the store complete, so that the copy replaces the store. */
    private static final String DONE_FILE = "DONE";

    private final Path dataDir;
    private final Path storeDir;
    private final Path quarantine;
    private final Path copy;

    StoreDirectory(Path dataDir) {
        this.dataDir = dataDir;
        this.storeDir = dataDir.resolve("store");
        this.quarantine = dataDir.resolve("quarantine");
        this.copy = dataDir.resolve("store.new");
    }

    Path path() {
        return storeDir;
    }

    /** Returns the uptime of the store's file system, which may differ from the data directory's. */
    Uptime uptime() {
        return Uptime.of(Files.exists(storeDir) ? storeDir : dataDir);
    }

    /** Whether the directory has no store files. */
    boolean isEmpty() {
        return !hasFile(name -> name.equals(SyncMark.FILE)
                || Arrays.stream(StoreKind.values()).anyMatch(kind -> kind.ownsFile(name)));
    }

    private boolean hasFile(Predicate<String> wanted) {
        if (!Files.exists(storeDir)) {
            return false;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                storeDir, file -> wanted.test(String.valueOf(file.getFileName())))) {
            return files.iterator().hasNext();
        } catch (IOException e) {
            throw StoreErrors.of("list the store's files", storeDir, e);
        }
    }

    /**
     * Whether the store may have lost writes. Its logs may have a hole, and RocksDB then drops the writes after it. Or
     * an operator has removed the sync mark that records where the logs must end.
     */
    boolean isDamaged() {
        return !Files.exists(storeDir.resolve(SyncMark.FILE))
                || LogScan.of(storeDir).hasHole();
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
            return OwnerOnlyFiles.createDirectories(copy);
        } catch (IOException e) {
            throw StoreErrors.of("create the directory", copy, e);
        }
    }

    void deleteCopy() {
        try {
            DirectoryTrees.delete(copy);
        } catch (IOException e) {
            throw StoreErrors.of("delete the incomplete copy", copy, e);
        }
    }

    /** Marks the copy as complete. From now on it is the store, even if this process is killed. */
    void completeCopy(String dataId) {
        SmallFile.write(copy.resolve(DATA_ID_FILE), dataId.getBytes(StandardCharsets.US_ASCII));
        SmallFile.write(copy.resolve(DONE_FILE), new byte[0]);
    }

    /**
     * Replaces the store with a complete copy, and moves the old store to quarantine. It also resumes after a process
     * that was killed between any two steps.
     *
     * @return where the old store is now; null if there was nothing to do
     */
    @Nullable
    Path switchToCopy(String dataId) {
        if (!Files.exists(copy.resolve(DONE_FILE))) {
            return null;
        }
        Path old = Files.exists(storeDir) ? moveToQuarantine(dataId) : quarantine;
        try {
            Files.move(copy, storeDir);
            AtomicFile.syncDirectory(dataDir);
            Files.delete(storeDir.resolve(DONE_FILE));
        } catch (IOException e) {
            throw StoreErrors.of("put the copied store in its place", storeDir, e);
        }
        return old;
    }

    void create(String dataId) {
        try {
            OwnerOnlyFiles.createDirectories(storeDir);
            SmallFile.write(
                    storeDir.resolve(DATA_ID_FILE), dataId.getBytes(StandardCharsets.US_ASCII));
            AtomicFile.syncDirectory(dataDir);
        } catch (IOException e) {
            throw StoreErrors.of("create the store's directory", storeDir, e);
        }
    }

    /** Refuses a store of another engine. That store is intact, so it must not be treated as damaged. */
    void refuseAnotherKind(StoreKind wanted) {
        for (StoreKind other : StoreKind.values()) {
            if (other != wanted && hasFile(other::ownsFile)) {
                throw new StoreException(
                        Kind.IO,
                        storeDir + " was written with " + other.option() + ", and this start has "
                                + wanted.option() + ": start the node with " + other.option()
                                + ", or run kv migrate-store first");
            }
        }
    }

    void refuseAnotherGeneration(String dataId) {
        Path dataIdFile = storeDir.resolve(DATA_ID_FILE);
        try {
            String found = Files.exists(dataIdFile) ? Files.readString(dataIdFile) : "none";
            if (!found.equals(dataId)) {
                throw new StoreException(
                        Kind.CORRUPT,
                        storeDir + " belongs to another generation of this disk (its data id is "
                                + found
                                + ", the"
                                + " node's is " + dataId
                                + "): move it away, and the node copies its data"
                                + " from the others");
            }
        } catch (IOException e) {
            throw StoreErrors.of("read the store's data id", dataIdFile, e);
        }
    }

    /** Moves the whole store aside and deletes nothing. */
    Path moveToQuarantine(String dataId) {
        try {
            OwnerOnlyFiles.createDirectories(quarantine);
            Path target = quarantine.resolve(dataId);
            for (int n = 2; Files.exists(target); n++) {
                target = quarantine.resolve(dataId + "-" + n);
            }
            Files.move(storeDir, target);
            AtomicFile.syncDirectory(quarantine);
            AtomicFile.syncDirectory(dataDir);
            return target;
        } catch (IOException e) {
            throw StoreErrors.of("move the store to quarantine", storeDir, e);
        }
    }
}
