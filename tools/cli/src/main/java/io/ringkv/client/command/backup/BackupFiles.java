package io.ringkv.client.command.backup;

import io.ringkv.client.command.bulk.EntryReader;
import io.ringkv.client.command.content.ContentDigest;
import io.ringkv.client.command.content.Sha256;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.record.Row;
import io.ringkv.runtime.process.FileProblem;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;

/** Reads the files of a backup, and verifies them against the manifest. */
final class BackupFiles {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path folder;
    private final Manifest manifest;

    BackupFiles(Path folder, Manifest manifest) {
        this.folder = folder;
        this.manifest = manifest;
    }

    List<Manifest.DataFile> dataFiles() {
        return manifest.files().stream()
                .filter(file -> file.database() != Manifest.DataFile.USERS)
                .toList();
    }

    /** Reads the entries of a file: strings as PUT requests, and parts of collections. */
    void forEach(Manifest.DataFile file, Consumer<Request> strings, Consumer<CollectionPart> parts)
            throws IOException {
        try (InputStream in = Files.newInputStream(folder.resolve(file.name()))) {
            EntryReader entries = EntryReader.ofBackup(
                    new BufferedInputStream(new GZIPInputStream(in, BUFFER_BYTES), BUFFER_BYTES));
            for (Request next = entries.next(); next != null; next = entries.next()) {
                CollectionPart part = entries.part();
                if (part == null) {
                    strings.accept(next);
                } else {
                    parts.accept(part);
                }
            }
        }
    }

    static boolean isLive(long expiryMs, long atMs) {
        return expiryMs == Row.NEVER || expiryMs > atMs;
    }

    static long expiryMs(Request entry) {
        return entry.longOption(Option.UNTIL, Row.NEVER);
    }

    /** Computes each database's digest over the keys, and the hash fields, that have not expired at the given times. */
    Map<Integer, ContentDigest> digests(long atMs, long fieldsAtMs) throws IOException {
        Map<Integer, ContentDigest> digests = new TreeMap<>();
        for (Manifest.DataFile file : dataFiles()) {
            ContentDigest digest =
                    digests.computeIfAbsent(file.database(), any -> new ContentDigest());
            forEach(
                    file,
                    entry -> {
                        long expiryMs = expiryMs(entry);
                        if (isLive(expiryMs, atMs)) {
                            digest.add(entry.key(), entry.requiredValue(), expiryMs);
                        }
                    },
                    part -> {
                        if (isLive(part.expiryMs(), atMs)) {
                            digest.add(part, fieldsAtMs);
                        }
                    });
        }
        return digests;
    }

    /** Quickly checks for files that are missing or have the wrong size, and returns the problems. */
    List<String> missingOrWrongSize() {
        List<String> problems = new ArrayList<>();
        for (Manifest.DataFile file : manifest.files()) {
            try {
                long bytes = Files.size(folder.resolve(file.name()));
                if (bytes != file.bytes()) {
                    problems.add(
                            file.name() + " has " + bytes + " bytes instead of " + file.bytes());
                }
            } catch (IOException e) {
                problems.add(file.name() + " cannot be read: " + FileProblem.why(e));
            }
        }
        return problems;
    }

    /** Reads and verifies all files, and returns the problems. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(missingOrWrongSize());
        if (!problems.isEmpty()) {
            return problems;
        }
        try {
            for (Manifest.DataFile file : manifest.files()) {
                if (!Sha256.of(folder.resolve(file.name())).equals(file.sha256())) {
                    problems.add(file.name() + " is damaged, or belongs to another backup");
                }
            }
            if (problems.isEmpty()) {
                compareKeys(problems);
            }
        } catch (IOException e) {
            problems.add("a file cannot be read: " + FileProblem.why(e));
        }
        return problems;
    }

    private void compareKeys(List<String> problems) throws IOException {
        Map<Integer, ContentDigest> found = digests(manifest.atMs(), 0);
        for (Manifest.Database database : manifest.databases()) {
            ContentDigest digest = found.getOrDefault(database.number(), new ContentDigest());
            if (digest.keys() != database.keys() || !digest.toString().equals(database.digest())) {
                problems.add("the files have different keys for database " + database.number()
                        + " than were saved");
            }
        }
    }
}
