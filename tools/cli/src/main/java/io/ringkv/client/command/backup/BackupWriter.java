package io.ringkv.client.command.backup;

import io.ringkv.client.command.content.ContentDigest;
import io.ringkv.client.command.content.Sha256;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.Version;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes a backup folder. The folder has a temporary name until everything is synced, and is removed if the backup
 * fails. Ctrl-C may close it from another thread.
 */
final class BackupWriter implements AutoCloseable {
    static final String PARTIAL = ".partial";
    private static final String USERS = "users";
    private static final long FILE_BYTES_MAX = 64 << 20;
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH-mm-ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final Path parent;
    private final Path folder;
    private final Consumer<String> warn;
    private final Map<Integer, DataFileWriter> openFiles = new TreeMap<>();
    private final Map<Integer, ContentDigest> digests = new TreeMap<>();
    private final List<Manifest.DataFile> files = new ArrayList<>();
    private long keys;
    private long format = Manifest.FORMAT_OF_STRINGS;
    private boolean isComplete;

    /**
     * Creates the folder, and its parent if that is missing.
     *
     * @param warn receives a message if a failed backup cannot be removed
     */
    BackupWriter(Path parent, Consumer<String> warn) {
        this.parent = parent;
        this.warn = warn;
        this.folder = parent.resolve(NAME.format(Instant.now()) + PARTIAL);
        try {
            if (!Files.isDirectory(parent)) {
                OwnerOnly.createFolder(parent);
            }
            OwnerOnly.createFolder(folder);
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "no backup can be written to " + parent + ": " + FileProblem.why(e)
                            + "; nothing was done. Name another directory, or correct this one");
        }
    }

    long keys() {
        return keys;
    }

    synchronized boolean isComplete() {
        return isComplete;
    }

    synchronized void add(int database, List<ListedKey> strings, List<CollectionPart> parts) {
        if (strings.isEmpty() && parts.isEmpty()) {
            return;
        }
        try {
            DataFileWriter file = openFiles.get(database);
            if (file == null) {
                file = new DataFileWriter(nextFile(database), database);
                openFiles.put(database, file);
            }
            ContentDigest digest = digests.computeIfAbsent(database, any -> new ContentDigest());
            keys += file.write(strings, parts);
            strings.forEach(digest::add);
            parts.forEach(digest::add);
            parts.forEach(this::requireFormatOf);
            file.throwIfFailed();
            if (file.bytes() > FILE_BYTES_MAX) {
                files.add(file.finish());
                openFiles.remove(database);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void requireFormatOf(CollectionPart part) {
        format = Math.max(
                format,
                part.needsFormat4()
                        ? Manifest.FORMAT_OF_REDIS_8_VALUES
                        : Manifest.FORMAT_OF_COLLECTIONS);
    }

    private Path nextFile(int database) {
        long fileCount =
                files.stream().filter(file -> file.database() == database).count();
        return folder.resolve(
                String.format(Locale.ROOT, "db%d-%04d.jsonl.gz", database, fileCount + 1));
    }

    private CommandException failed(IOException why) {
        return new CommandException(
                ExitCode.REJECTED,
                "the backup cannot be written to " + parent + ": " + FileProblem.why(why)
                        + "; it was aborted and removed. Free some space, and retry");
    }

    /**
     * Writes the manifest, and renames the folder to its final name.
     *
     * @param beginReply the reply to BACKUP BEGIN
     */
    synchronized Manifest finish(Reply beginReply, String cluster) {
        try {
            for (DataFileWriter file : openFiles.values()) {
                files.add(file.finish());
            }
            openFiles.clear();
            byte[] users = beginReply.block();
            if (users != null) {
                if (Users.decode(users).hasLibrariesOrSettings()) {
                    format = Math.max(format, Manifest.FORMAT_OF_COLLECTIONS);
                }
                OwnerOnly.write(folder.resolve(USERS), users);
                files.add(new Manifest.DataFile(
                        USERS, Manifest.DataFile.USERS, 0, users.length, Sha256.of(users)));
            }
            List<Manifest.Database> databases = new ArrayList<>();
            digests.forEach((number, digest) ->
                    databases.add(new Manifest.Database(number, digest.keys(), "" + digest)));
            Manifest manifest = new Manifest(
                    format,
                    Version.number(),
                    cluster,
                    beginReply.longField("epoch", 0),
                    beginReply.longField("at-ms", 0),
                    beginReply.longField("held-us", 0),
                    databases,
                    files);
            OwnerOnly.write(folder.resolve(Manifest.NAME), manifest.encode());
            OwnerOnly.sync(folder);
            Path unused = Files.move(folder, path());
            isComplete = true;
            OwnerOnly.sync(parent);
            return manifest;
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /** Returns the folder's final path. */
    Path path() {
        String name = String.valueOf(folder.getFileName());
        return parent.resolve(name.substring(0, name.length() - PARTIAL.length()));
    }

    /** Removes the folder if the backup is incomplete. */
    @Override
    public synchronized void close() {
        if (isComplete) {
            return;
        }
        openFiles.values().forEach(DataFileWriter::close);
        try {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
                for (Path file : all) {
                    Files.delete(file);
                }
            }
            Files.delete(folder);
        } catch (IOException e) {
            warn.accept(folder + " is an incomplete backup that could not be removed: "
                    + FileProblem.why(e) + "; remove it");
        }
    }
}
