package io.ringkv.server.redis;

import io.ringkv.runtime.process.AtomicFile;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * The checksums of the files of Redis that this server has loaded, written or found when it joined. Any other file has been put
 * there to be loaded, and a start must not ignore it.
 */
final class KnownFiles {
    private static final String NAME = "redis-files.properties";
    private static final String SNAPSHOT = "snapshot";
    private static final String LOG = "log";

    /** The checksum and the path of the snapshot that this server has saved last, or is about to rename. */
    private static final String SAVED = "saved";

    /** Present from before this server announces a load until it has seen that the cluster is empty. */
    private static final String UNCHECKED = "unchecked";

    private final Path record;
    private final RedisFiles files;
    private final Properties known;

    /** @param hasRunBefore whether the server has started with a configuration of Redis before */
    KnownFiles(Path dataDir, RedisFiles files, boolean hasRunBefore) throws IOException {
        this.record = dataDir.toAbsolutePath().normalize().resolve(NAME);
        this.files = files;
        boolean isNew = !Files.exists(record);
        known = isNew ? new Properties() : read(record);
        if (isNew && hasRunBefore) {
            // The server was upgraded, and has loaded these files long ago.
            addAll();
        } else if (isNew) {
            store();
        }
    }

    private static Properties read(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(in);
        }
        return properties;
    }

    private void store() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        known.store(bytes, "The files of Redis that this server knows");
        AtomicFile.writeForOwner(record, bytes.toByteArray());
    }

    private String checksum(Path file) throws IOException {
        CRC32C sum = new CRC32C();
        long bytes = 0;
        for (Path part : files.partsOf(file)) {
            bytes +=
                    Files.copy(part, new CheckedOutputStream(OutputStream.nullOutputStream(), sum));
        }
        return bytes + "-" + Long.toHexString(sum.getValue());
    }

    private String kindOf(Path file) {
        return file.equals(files.snapshot()) ? SNAPSHOT : LOG;
    }

    boolean has(Path file) throws IOException {
        String expected = known.getProperty(kindOf(file));
        if (expected == null) {
            return false;
        }
        String found = checksum(file);
        if (!found.equals(expected) && savedAs(found).equals(known.getProperty(SAVED))) {
            // The server has stopped just after the rename.
            known.put(SNAPSHOT, found);
            store();
        }
        return found.equals(known.getProperty(kindOf(file)));
    }

    /** Returns the file that an empty cluster loads; null if there is none. */
    @Nullable
    Path toLoad() throws IOException {
        Path log = files.loadsLog() ? files.log() : null;
        if (!RedisFiles.exists(files.snapshot())) {
            return log;
        }
        boolean prefersLog = log != null
                && !(Files.exists(outdatedLog())
                        && Files.readString(outdatedLog()).equals(checksum(log)));
        return prefersLog ? log : files.snapshot();
    }

    /** Has the checksum of a log that is older than the snapshot. It is in {@code dir}, to outlast the data directory. */
    private Path outdatedLog() {
        return files.snapshot().resolveSibling("ringkv-outdated-log");
    }

    /** Records the files that are there now. */
    void addAll() throws IOException {
        Path log = files.log();
        if (log != null) {
            known.put(LOG, checksum(log));
        }
        if (RedisFiles.exists(files.snapshot())) {
            known.put(SNAPSHOT, checksum(files.snapshot()));
        }
        store();
    }

    private String savedAs(String checksum) {
        return checksum + " " + files.snapshot();
    }

    boolean hasSaved() {
        return known.containsKey(SAVED);
    }

    /** Runs the rename of a new snapshot. After a crash at any point, the file that is in place is known. */
    void replaceSnapshot(Path temporary, Rename rename) throws IOException {
        String checksum = checksum(temporary);
        known.putIfAbsent(SNAPSHOT, checksum);
        known.put(SAVED, savedAs(checksum));
        store();
        rename.run();
        // From now on, the previous file is an old backup that somebody may put back.
        known.put(SNAPSHOT, checksum);
        store();
        String log = known.getProperty(LOG);
        if (log != null) {
            AtomicFile.write(outdatedLog(), log.getBytes(StandardCharsets.UTF_8));
        }
    }

    @FunctionalInterface
    interface Rename {
        void run() throws IOException;
    }

    /** Servers on one machine may share a {@code dir}. Their data directories are then beside each other. */
    boolean isSavedByNeighbor(Path file) throws IOException {
        Path parent = Objects.requireNonNull(record.getParent()).getParent();
        if (parent == null || !Files.isReadable(parent) || !file.equals(files.snapshot())) {
            return false;
        }
        List<Path> records;
        try (Stream<Path> entries = Files.list(parent)) {
            records = entries.map(entry -> entry.resolve(NAME))
                    .filter(other -> !other.equals(record) && Files.isReadable(other))
                    .toList();
        }
        String saved = savedAs(checksum(file));
        for (Path other : records) {
            if (saved.equals(read(other).getProperty(SAVED))) {
                return true;
            }
        }
        return false;
    }

    boolean isUnchecked() {
        return known.containsKey(UNCHECKED);
    }

    void setUnchecked(boolean isUnchecked) throws IOException {
        known.compute(UNCHECKED, (name, old) -> isUnchecked ? "true" : null);
        store();
    }
}
