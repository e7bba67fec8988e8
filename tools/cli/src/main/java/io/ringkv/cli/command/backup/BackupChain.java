package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.transfer.bulk.EntryReader;
import io.ringkv.cli.command.transfer.content.ContentDigest;
import io.ringkv.hashing.Digests;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.zip.GZIPInputStream;

/** A backup with all those that it needs. Each IOException of this class has a message for the user, which names the file. */
final class BackupChain implements AutoCloseable {
    /** Each link costs every later backup of the chain, and its restore, a few requests. */
    static final int LENGTH_MAX = 100;

    private static final int BUFFER_BYTES = 64 << 10;

    /** Takes the entries of a backup. */
    interface Entries {
        /** @param put writes the string */
        void string(int database, Request put);

        void part(int database, CollectionPart part);
    }

    /** The full backup is the first. */
    private final List<StoredBackup> links;

    private final MessageDigest sha256 = Digests.sha256();

    /** For each key that an incremental backup has stored or deleted, the position of the last one that did. */
    private @Nullable KeyTable lastLinks;

    BackupChain(StoredBackup last) throws IOException {
        this.links = linksOf(last);
    }

    static List<StoredBackup> linksOf(StoredBackup last) throws IOException {
        List<StoredBackup> links = new ArrayList<>(List.of(last));
        for (Manifest.Parent parent = last.manifest().parent();
                parent != null;
                parent = links.get(0).manifest().parent()) {
            StoredBackup found = StoredBackup.find(last.storage(), parent.folder());
            // The checksums also rule out a cycle.
            if (found == null || !found.sha256().equals(parent.sha256())) {
                throw new IOException(
                        last.storage().addressOf(parent.folder()) + "/" + Manifest.NAME
                                + (found == null ? " is missing" : " belongs to another backup")
                                + ", and " + last.folder() + " needs it");
            }
            links.add(0, found);
        }
        return links;
    }

    StoredBackup last() {
        return links.get(links.size() - 1);
    }

    static List<String> missingFiles(List<StoredBackup> links) throws IOException {
        List<String> problems = new ArrayList<>();
        for (StoredBackup link : links) {
            problems.addAll(link.missingFiles());
        }
        return problems;
    }

    static boolean isLive(long expiryMs, long atMs) {
        return expiryMs == Row.NEVER || expiryMs > atMs;
    }

    static long expiryMs(Request put) {
        return put.longOption(Option.UNTIL, Row.NEVER);
    }

    private KeyTable lastLinks() throws IOException {
        if (lastLinks == null) {
            KeyTable table = new KeyTable(links.stream()
                    .skip(1)
                    .mapToLong(link -> link.manifest().indexEntries())
                    .sum());
            lastLinks = table;
            for (int i = 1; i < links.size(); i++) {
                long position = i;
                KeyIndex.read(links.get(i), (key, fingerprint) -> table.put(key, position));
            }
        }
        return lastLinks;
    }

    /** Passes on each key of the last backup once, from the link that stores it. */
    void forEach(IntPredicate databases, Entries entries) throws IOException {
        KeyTable later = links.size() == 1 ? null : lastLinks();
        for (int i = 0; i < links.size(); i++) {
            long position = i;
            for (Manifest.DataFile file : links.get(i).manifest().dataFiles()) {
                Predicate<byte[]> isCurrent = key -> later == null
                        || later.get(KeyId.of(sha256, file.database(), key)) <= position;
                if (databases.test(file.database())) {
                    links.get(i).read(file, in -> forEach(in, file.database(), isCurrent, entries));
                }
            }
        }
    }

    private static void forEach(
            InputStream file, int database, Predicate<byte[]> isCurrent, Entries entries)
            throws IOException {
        try (InputStream in =
                new BufferedInputStream(new GZIPInputStream(file, BUFFER_BYTES), BUFFER_BYTES)) {
            EntryReader reader = EntryReader.ofBackup(in);
            for (Request next = reader.next(); next != null; next = reader.next()) {
                CollectionPart part = reader.part();
                if (part == null && isCurrent.test(next.key())) {
                    entries.string(database, next);
                } else if (part != null && isCurrent.test(part.key())) {
                    entries.part(database, part);
                }
            }
        }
    }

    /**
     * Computes each database's digest over the keys, and the hash fields, that have not expired at the given times.
     *
     * @param progress takes the number of entries so far
     */
    Map<Integer, ContentDigest> digests(long atMs, long fieldsAtMs, LongConsumer progress)
            throws IOException {
        Map<Integer, ContentDigest> digests = new TreeMap<>();
        forEach(any -> true, new Entries() {
            private long keys;

            @Override
            public void string(int database, Request put) {
                if (isLive(expiryMs(put), atMs)) {
                    digest(database).add(put.key(), put.requiredValue(), expiryMs(put));
                }
                progress.accept(++keys);
            }

            @Override
            public void part(int database, CollectionPart part) {
                if (isLive(part.expiryMs(), atMs)) {
                    digest(database).add(part, fieldsAtMs);
                }
                progress.accept(part.more() ? keys : ++keys);
            }

            private ContentDigest digest(int database) {
                return digests.computeIfAbsent(database, any -> new ContentDigest());
            }
        });
        return digests;
    }

    /** Reads all files, and compares the keys that they add up to with those of the snapshot. Returns the problems. */
    List<String> problems(LongConsumer progress) {
        try {
            List<String> problems = missingFiles(links);
            return problems.isEmpty() ? contentProblems(progress) : problems;
        } catch (IOException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private List<String> contentProblems(LongConsumer progress) throws IOException {
        for (StoredBackup link : links) {
            byte[] unused = link.users();
        }
        KeyIndex.read(links.get(0), (key, fingerprint) -> {});
        Map<Integer, ContentDigest> found = digests(last().manifest().atMs(), 0, progress);
        Set<Integer> differing = new TreeSet<>();
        found.forEach((number, digest) -> {
            if (digest.keys() > 0) {
                differing.add(number);
            }
        });
        for (Manifest.Database database : last().manifest().databases()) {
            ContentDigest digest = found.getOrDefault(database.number(), new ContentDigest());
            if (digest.keys() == database.keys() && digest.toString().equals(database.digest())) {
                differing.remove(database.number());
            } else {
                differing.add(database.number());
            }
        }
        return differing.stream()
                .map(number ->
                        "the files have different keys for database " + number + " than were saved")
                .toList();
    }

    @Override
    public void close() throws IOException {
        if (lastLinks != null) {
            lastLinks.close();
        }
    }
}
