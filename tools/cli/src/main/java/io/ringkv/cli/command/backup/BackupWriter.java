package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.storage.Storage;
import io.ringkv.cli.command.transfer.bulk.BackupSnapshot;
import io.ringkv.cli.command.transfer.content.ContentDigest;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.runtime.process.Version;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes the folder of one backup. The manifest comes last, and the folder is removed if the backup fails. Ctrl-C may close
 * it from another thread.
 */
final class BackupWriter implements AutoCloseable {
    /** Has the id of the cluster while the folder has no manifest, so that {@link Retention} can delete what a crash has left. */
    static final String OWNER = "incomplete";

    private static final String USERS = "users";
    private static final long FILE_BYTES_MAX = 64 << 20;

    private final Storage storage;
    private final BackupName name;
    private final String cluster;
    private final @Nullable StoredBackup parent;
    private final Consumer<String> warn;
    private final String folder;
    private final KeyIndex index;
    private final Map<Integer, DataFileWriter> openFiles = new TreeMap<>();
    private final Map<Integer, ContentDigest> digests = new TreeMap<>();
    private final List<Manifest.DataFile> files = new ArrayList<>();

    /** The unchanged collections whose last part is still to come, each with its database. */
    private final Set<Map.Entry<Integer, ByteBuffer>> skipped = new HashSet<>();

    private boolean isComplete;
    private boolean isClosed;

    /**
     * @param parent null for a full backup
     * @param previous the fingerprints of the parent's keys
     * @param warn receives a message if a failed backup cannot be removed
     */
    BackupWriter(
            Storage storage,
            BackupName name,
            String cluster,
            @Nullable StoredBackup parent,
            KeyTable previous,
            Consumer<String> warn)
            throws IOException {
        this.storage = storage;
        this.name = name;
        this.cluster = cluster;
        this.parent = parent;
        this.warn = warn;
        folder = storage.begin(name.toString());
        storage.write(folder, OWNER, cluster.getBytes(StandardCharsets.UTF_8));
        index = new KeyIndex(new ChecksummedFile(storage, folder, KeyIndex.NAME), previous);
    }

    /** Returns the number of keys so far, including the unchanged ones. */
    synchronized long keys() {
        return digests.values().stream().mapToLong(ContentDigest::keys).sum();
    }

    synchronized boolean isComplete() {
        return isComplete;
    }

    synchronized void add(BackupSnapshot.Page page) throws IOException {
        requireOpen();
        if (page.strings().isEmpty() && page.parts().isEmpty()) {
            return;
        }
        int database = page.database();
        ContentDigest digest = digests.computeIfAbsent(database, any -> new ContentDigest());
        List<ListedKey> strings = new ArrayList<>();
        for (ListedKey string : page.strings()) {
            if (index.add(database, string.key(), digest.add(string))) {
                strings.add(string);
            }
        }
        List<CollectionPart> parts = new ArrayList<>();
        for (BackupSnapshot.Part each : page.parts()) {
            digest.add(each.content());
            if (hasChanged(database, each)) {
                parts.add(each.content());
            }
        }
        if (!strings.isEmpty() || !parts.isEmpty()) {
            write(database, strings, parts);
        }
    }

    private boolean hasChanged(int database, BackupSnapshot.Part part) throws IOException {
        CollectionPart content = part.content();
        Map.Entry<Integer, ByteBuffer> key = Map.entry(database, ByteBuffer.wrap(content.key()));
        boolean hasChanged = content.isFirst()
                ? index.add(database, content, part.version())
                : !skipped.remove(key);
        if (!hasChanged && content.more()) {
            skipped.add(key);
        }
        return hasChanged;
    }

    private void write(int database, List<ListedKey> strings, List<CollectionPart> parts)
            throws IOException {
        DataFileWriter file = openFiles.get(database);
        if (file == null) {
            long number = 1
                    + files.stream()
                            .filter(earlier -> earlier.database() == database)
                            .count();
            String fileName = String.format(Locale.ROOT, "db%d-%04d.jsonl.gz", database, number);
            file = new DataFileWriter(new ChecksummedFile(storage, folder, fileName), database);
            openFiles.put(database, file);
        }
        file.write(strings, parts);
        if (file.bytes() > FILE_BYTES_MAX) {
            files.add(file.finish());
            openFiles.remove(database);
        }
    }

    private void requireOpen() throws IOException {
        if (isClosed) {
            throw new IOException("it was interrupted");
        }
    }

    /** @param beginReply the reply to BACKUP BEGIN */
    synchronized Manifest finish(Reply beginReply, boolean isScheduled) throws IOException {
        requireOpen();
        for (DataFileWriter file : openFiles.values()) {
            files.add(file.finish());
        }
        openFiles.clear();
        writeUsers(beginReply.block());
        files.add(index.finish());
        requireAllStored();
        List<Manifest.Database> databases = new ArrayList<>();
        digests.forEach((number, digest) ->
                databases.add(new Manifest.Database(number, digest.keys(), "" + digest)));
        Manifest manifest = new Manifest(
                Version.number(),
                cluster,
                beginReply.longField("epoch", 0),
                beginReply.longField("at-ms", 0),
                beginReply.longField("held-us", 0),
                CrossSlot.reportedAs(beginReply.field("cross-slot")),
                isScheduled,
                parent == null ? null : new Manifest.Parent(parent.folder(), parent.sha256()),
                databases,
                files);
        storage.write(folder, Manifest.NAME, manifest.encode());
        storage.publish(folder, name.toString());
        isComplete = true;
        return manifest;
    }

    private void writeUsers(byte @Nullable [] users) throws IOException {
        if (users == null) {
            return;
        }
        try (ChecksummedFile file = new ChecksummedFile(storage, folder, USERS)) {
            file.write(users);
            files.add(file.finish(Manifest.DataFile.USERS, 0));
        }
    }

    /** A user may have deleted files meanwhile, or a store may have lost them in a crash. */
    private void requireAllStored() throws IOException {
        List<String> missing = new ArrayList<>(StoredBackup.missingFiles(storage, folder, files));
        if (parent != null && StoredBackup.find(storage, parent.folder()) == null) {
            missing.add(parent.address() + " has been deleted");
        }
        if (!missing.isEmpty()) {
            throw new IOException(missing.get(0));
        }
    }

    /** Removes the folder if the backup is incomplete. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            if (isComplete) {
                storage.delete(name.toString(), OWNER);
                return;
            }
            for (DataFileWriter file : openFiles.values()) {
                file.close();
            }
            index.close();
            // Its upload may have succeeded without a reply.
            storage.delete(folder, Manifest.NAME);
            storage.deleteFolder(folder, OWNER);
        } catch (IOException | CommandException e) {
            warn.accept(
                    isComplete
                            ? "the backup is complete, but its file named " + OWNER
                                    + " could not be removed: " + e.getMessage()
                            : storage.addressOf(folder)
                                    + " is an incomplete backup that could not be removed: "
                                    + e.getMessage());
        }
    }
}
