package io.ringkv.node.directory;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.DiskSpace;
import io.ringkv.node.store.StoreErrors;
import io.ringkv.node.store.StoreKind;
import io.ringkv.runtime.process.DirectoryLock;
import io.ringkv.runtime.process.OwnerOnlyFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A node's data directory. It belongs to one process at a time, to one node and to one cluster, and it determines the
 * health of its store. It is opened before the store and closed after it. It holds lock, identity.properties, view,
 * users, ballast, store/, indexes/ and quarantine/. Any thread may change the identity; one thread saves views.
 */
public final class DataDirectory implements AutoCloseable {

    private final DirectoryLock lock;
    private final IdentityFile identityFile;
    private final ViewFile viewFile;
    private final CatalogFile catalogFile;
    private final StoreDirectory store;
    private final DiskSpace disk;
    private final boolean isNew;
    private final StoreKind kind;
    private Identity identity;
    private StoreHealth health;
    private volatile int savedFormat;

    private DataDirectory(Path directory, DirectoryLock lock, OpenOptions options) {
        this.lock = lock;
        this.identityFile = new IdentityFile(directory.resolve("identity.properties"));
        this.viewFile = new ViewFile(directory.resolve("view"));
        this.catalogFile = new CatalogFile(directory.resolve("users"));
        this.store = new StoreDirectory(directory);
        this.disk = new DiskSpace(directory);
        disk.freeSpaceToOpen();
        Identity before = identityFile.load();
        this.isNew = before == null;
        if (before != null) {
            store.switchToCopy(before.generation().dataId());
        }
        this.kind = kindFor(options);
        Identity found = DirectoryRules.admit(directory, before, options, store);
        this.health = DirectoryRules.checkHealth(found, options, store);
        this.identity = DirectoryRules.identityForStart(found, options, store, health);
        saveAndPrepare(options.memory());
        this.savedFormat = identityFile.clusterFormat();
    }

    private StoreKind kindFor(OpenOptions options) {
        StoreKind wanted = options.store() == null ? store.kind() : options.store();
        return wanted == null ? StoreKind.LOG : wanted;
    }

    /**
     * Opens the directory.
     *
     * @throws StoreException with a message of one line, if the directory is in use, belongs to another node or
     *     cluster, or has a newer format
     */
    public static DataDirectory open(Path directory, OpenOptions options) {
        try {
            OwnerOnlyFiles.createDirectories(directory);
        } catch (IOException e) {
            throw StoreErrors.of("create the data directory", directory, e);
        }
        DirectoryLock lock = lock(directory);
        try {
            return new DataDirectory(directory, lock, options);
        } catch (RuntimeException e) {
            unlock(lock, directory);
            throw e;
        }
    }

    private static DirectoryLock lock(Path directory) {
        try {
            return DirectoryLock.acquire(directory);
        } catch (DirectoryLock.InUse e) {
            throw new StoreException(StoreException.Kind.IO, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw StoreErrors.of("lock the data directory", directory, e);
        }
    }

    private static void unlock(DirectoryLock lock, Path directory) {
        try {
            lock.close();
        } catch (IOException e) {
            throw StoreErrors.of("unlock the data directory", directory, e);
        }
    }

    /** Whether no node had used the directory before it was opened this time. */
    public boolean isNew() {
        return isNew;
    }

    public synchronized StoreHealth health() {
        return health;
    }

    public String nodeId() {
        return identity.nodeId();
    }

    public synchronized @Nullable String clusterId() {
        return identity.clusterId();
    }

    /** Returns the id of the disk's generation, which changes whenever the store starts empty. */
    public String dataId() {
        return identity.generation().dataId();
    }

    public synchronized boolean everyWriteSynced() {
        return identity.lastUse().everyWriteSynced();
    }

    /** Returns the storage engine. */
    public StoreKind kind() {
        return kind;
    }

    public Path storePath() {
        return store.path();
    }

    /** Returns the directory of the search indexes, which need not exist. */
    public Path indexesPath() {
        return store.path().resolveSibling("indexes");
    }

    public DiskSpace disk() {
        return disk;
    }

    /** Saves the cluster that the node has joined. Throws if the directory belongs to another cluster. */
    public synchronized void joinCluster(String clusterId) {
        OpenOptions.checkId("cluster id", clusterId);
        DirectoryRules.refuseAnotherCluster(identity, clusterId);
        if (identity.clusterId() == null) {
            save(identity.inCluster(clusterId));
        }
    }

    /** Whether the node has joined a cluster that had an earlier format, as far as it knows. */
    public synchronized boolean isOlderThan(int format) {
        return identity.clusterId() != null && identityFile.clusterFormat() < format;
    }

    /** Raises the directory's format to the cluster's, so that earlier versions refuse it. */
    public synchronized void raiseFormat(int format) {
        if (identityFile.raiseFormat(format)) {
            save(identity);
            savedFormat = format;
        }
    }

    /** Returns the format that is durable, without waiting for a save in progress. */
    public int format() {
        return savedFormat;
    }

    /**
     * Records an incarnation before it registers.
     *
     * @return the others that have started since {@link #lastRegistered}
     */
    public synchronized List<Long> markStarted(long incarnation) {
        if (!identity.generation().startedSince().contains(incarnation)) {
            save(identity.with(identity.generation().started(incarnation)));
        }
        return identity.generation().startedSince().stream()
                .filter(other -> other != incarnation)
                .toList();
    }

    /**
     * Records that the cluster has admitted this incarnation.
     *
     * @param oldCopy the cluster knows of a later incarnation than this directory does
     */
    public synchronized void markRegistered(long incarnation, boolean oldCopy) {
        Identity.Generation generation = identity.generation().registered(incarnation);
        if (oldCopy && health == StoreHealth.INTACT) {
            health = StoreHealth.SUSPECT;
            generation = generation.withSuspect(true);
        }
        save(identity.with(generation));
    }

    /** Returns the incarnation that last registered with this directory; 0 for none. */
    public long lastRegistered() {
        return identity.generation().lastRegistered();
    }

    /**
     * Persists that the store is suspect, because its content is unknown. The next start treats it as after a power
     * failure.
     */
    public synchronized void markSuspectOnDisk() {
        if (!identity.generation().suspect()) {
            save(identity.with(identity.generation().withSuspect(true)));
        }
    }

    /** Marks the store as suspect for this process too, because opening it revealed lost writes. */
    public synchronized void markSuspectNow() {
        markSuspectOnDisk();
        health = StoreHealth.SUSPECT;
    }

    /** Clears the suspect flag, because every slot has been brought in sync since the store was opened. */
    public synchronized void markInSync() {
        save(identity.with(identity.generation().withSuspect(false)));
        if (health == StoreHealth.SUSPECT) {
            health = StoreHealth.INTACT;
        }
    }

    /**
     * Marks a clean stop, so that the next start trusts the store. Call it only after the store was synced and
     * closed.
     */
    public synchronized void markCleanStop() {
        Identity.LastUse use = identity.lastUse();
        save(identity.with(new Identity.LastUse(use.uptime(), true, use.everyWriteSynced())));
    }

    /**
     * Moves a corrupt, closed store to quarantine and starts a new, empty generation of the disk.
     *
     * @return where the store is now
     */
    public synchronized Path quarantineStore() {
        Path target = store.moveToQuarantine(dataId());
        identity = identity.with(Identity.Generation.create());
        health = StoreHealth.EMPTY;
        saveAndPrepare(false);
        return target;
    }

    /** Returns an empty directory for a copy of the store. */
    public Path beginCopy() {
        return store.beginCopy();
    }

    /** Deletes an incomplete copy. */
    public void deleteCopy() {
        store.deleteCopy();
    }

    /**
     * Replaces the store with the copy, in a crash-safe way. Both stores must be closed.
     *
     * @return where the old store is now
     */
    public synchronized Path switchToCopy() {
        store.completeCopy(dataId());
        return Objects.requireNonNull(store.switchToCopy(dataId()));
    }

    /** Returns the kind of the store in a data directory; null if there is none. */
    public static @Nullable StoreKind kindIn(Path directory) {
        return new StoreDirectory(directory).kind();
    }

    /** Saves a view. The view is synced when the call returns. */
    public void saveView(SavedView next) {
        viewFile.save(next);
    }

    /**
     * Returns the view that was saved last.
     *
     * @throws StoreException if the file is damaged
     */
    public Optional<SavedView> savedView() {
        return viewFile.load();
    }

    /** Saves the users. They are synced when the call returns. */
    public void saveCatalog(byte[] next) {
        catalogFile.save(next);
    }

    /**
     * Returns the users that were saved last.
     *
     * @throws StoreException if the file is damaged
     */
    public Optional<byte[]> savedCatalog() {
        return catalogFile.load();
    }

    /** Releases the directory. The next start assumes a crash unless {@link #markCleanStop} was called. */
    @Override
    public void close() {
        unlock(lock, storePath());
    }

    /** Writes the identity before it creates the store. */
    private void saveAndPrepare(boolean memory) {
        save(identity);
        if (!memory && health == StoreHealth.EMPTY) {
            store.create(dataId());
        }
    }

    private void save(Identity next) {
        identityFile.save(next, kind);
        identity = next;
    }
}
