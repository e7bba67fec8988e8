package io.ringkv.coordinator.server;

import io.ringkv.coordinator.log.RatisLogConfig;
import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.DirectoryLock;
import io.ringkv.runtime.process.ServerDirectory;
import io.ringkv.runtime.process.ServerMain;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Properties;

/**
 * A coordinator's data directory. It belongs to one process at a time, to one coordinator and to one cluster. The files
 * of the log in it belong to the log.
 */
final class CoordinatorDirectory implements AutoCloseable {
    private static final String IDENTITY = "coordinator.properties";
    private static final String FORMAT = "1";
    private static final String ID = "id";
    private static final String NEW_CLUSTER_ID = "cluster-id";
    private static final String CLUSTER = "cluster";
    private static final String DISK = "disk";
    private static final String REJOINING = "returns";
    private static final String STANDALONE = "standalone";
    /** The id in directories from before clusters had several coordinators. */
    private static final String FIRST_ID = "c1";

    private final Path directory;
    private final DirectoryLock lock;
    private final Properties identity;

    private final String newlyCreated;

    private CoordinatorDirectory(
            Path directory, DirectoryLock lock, Properties identity, boolean isNew) {
        this.directory = directory;
        this.newlyCreated = newlyCreated(directory.toAbsolutePath().normalize(), isNew);
        this.lock = lock;
        this.identity = identity;
    }

    /** @param id the coordinator that opens the directory; a directory always belongs to the same one */
    static CoordinatorDirectory open(Path directory, String id) throws IOException {
        ServerDirectory.prepareForCoordinator(directory);
        DirectoryLock lock = DirectoryLock.acquire(directory);
        try {
            boolean isNew = !Files.exists(directory.resolve(IDENTITY));
            return new CoordinatorDirectory(directory, lock, identity(directory, id), isNew);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    private static Properties identity(Path directory, String id) throws IOException {
        Path file = directory.resolve(IDENTITY);
        Properties found = new Properties();
        if (!Files.exists(file)) {
            if (hasLog(directory)) {
                throw new IOException("the data directory " + directory + " holds a log but no "
                        + IDENTITY + ", so its owner is unknown; put that file back");
            }
            found.setProperty(ID, id);
            found.setProperty(NEW_CLUSTER_ID, randomId());
            write(file, found);
            return found;
        }
        found.load(new StringReader(Files.readString(file)));
        if (!FORMAT.equals(found.getProperty("format"))
                || found.getProperty(NEW_CLUSTER_ID, "").isEmpty()) {
            throw new IOException(file + " is damaged or belongs to a newer program: its format is "
                    + found.getProperty("format", "missing") + ", and this program knows "
                    + FORMAT);
        }
        if (!id.equals(found.getProperty(ID, FIRST_ID))) {
            throw new IOException("the data directory " + directory + " belongs to coordinator "
                    + found.getProperty(ID, FIRST_ID) + ", and this one is " + id
                    + "; give each coordinator a directory of its own, or the right --id");
        }
        return found;
    }

    private static void write(Path file, Properties identity) throws IOException {
        StringBuilder text = new StringBuilder("format=" + FORMAT + "\n");
        for (String name : List.of(ID, NEW_CLUSTER_ID, CLUSTER, DISK, REJOINING, STANDALONE)) {
            if (identity.containsKey(name)) {
                text.append(name).append('=').append(identity.getProperty(name)).append('\n');
            }
        }
        AtomicFile.write(file, text.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private static String newlyCreated(Path directory, boolean isNew) {
        if (isNew) {
            return "a new, empty directory " + directory;
        }
        return hasLog(directory) ? "" : "a new, empty log in " + directory;
    }

    /**
     * Names the new directory or log that this start has created; empty if the coordinator continues an old one. The
     * operator should see it, because a mistyped path or an unmounted disk also looks new.
     */
    String newlyCreated() {
        return newlyCreated;
    }

    /** Returns the random id that a cluster gets if this coordinator creates it. */
    String newClusterId() {
        return identity.getProperty(NEW_CLUSTER_ID, "");
    }

    static String randomId() {
        return Long.toHexString(new SecureRandom().nextLong(1L << 60, 1L << 62));
    }

    /** Returns the cluster of this directory; empty while it is unknown. */
    String cluster() {
        return identity.getProperty(CLUSTER, "");
    }

    /** Binds the directory to a cluster. */
    synchronized void bindToCluster(String cluster) {
        if (!cluster().isEmpty() && !cluster.equals(cluster())) {
            throw new ServerMain.OperatorError(
                    "the data directory " + directory + " belongs to cluster " + cluster()
                            + ", but its log belongs to cluster " + cluster
                            + "; start this coordinator with an empty --data-dir",
                    null);
        }
        if (!cluster.equals(cluster())) {
            identity.setProperty(CLUSTER, cluster);
            try {
                write(directory.resolve(IDENTITY), identity);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * Returns the name by which an existing log distinguishes this directory from others of the same id; empty for an
     * initial member of the log.
     */
    String disk() {
        return identity.getProperty(DISK, "");
    }

    /** Gives the directory a permanent name before it joins an existing log. */
    synchronized void nameDisk() throws IOException {
        if (disk().isEmpty()) {
            identity.setProperty(DISK, newClusterId());
            write(directory.resolve(IDENTITY), identity);
        }
    }

    /**
     * Whether this directory is replacing the coordinator's earlier one. The earlier one is removed from the group
     * first. Until this one is added, only this mark shows that it belongs to the group.
     */
    boolean rejoining() {
        return identity.containsKey(REJOINING);
    }

    void rejoining(boolean value) throws IOException {
        mark(REJOINING, value);
    }

    /** Whether this coordinator was started without peers, and has been the only member since. */
    boolean standalone() {
        return identity.containsKey(STANDALONE);
    }

    void standalone(boolean value) throws IOException {
        mark(STANDALONE, value);
    }

    private synchronized void mark(String name, boolean value) throws IOException {
        if (value != identity.containsKey(name)) {
            if (value) {
                identity.setProperty(name, "yes");
            } else {
                identity.remove(name);
            }
            write(directory.resolve(IDENTITY), identity);
        }
    }

    boolean hasLog() {
        return hasLog(directory);
    }

    private static boolean hasLog(Path directory) {
        return Files.isDirectory(RatisLogConfig.directoryIn(directory));
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
