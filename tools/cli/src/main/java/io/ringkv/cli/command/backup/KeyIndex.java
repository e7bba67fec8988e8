package io.ringkv.cli.command.backup;

import io.ringkv.hashing.Digests;
import io.ringkv.model.keys.CollectionPart;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * Writes the index of a backup, and decides which keys it stores. The index has a fingerprint of each stored key, and marks the
 * keys that the previous backup had and this one lacks. Comparing with it needs no tombstones.
 *
 * <pre>
 *   entry: key id 16 | fingerprint 8
 * </pre>
 */
final class KeyIndex implements Closeable {
    static final String NAME = "index";

    private static final int ENTRY_BYTES = 3 * Long.BYTES;
    private static final int BUFFER_BYTES = 64 << 10;

    /** The fingerprint of a deleted key. All others have the next bit set. */
    private static final long DELETED = 1;

    private static final long PRESENT = 2;

    private final MessageDigest sha256 = Digests.sha256();
    private final ChecksummedFile file;
    private final DataOutputStream out;

    /** The fingerprints of the previous backup, of the keys that have not come up yet. */
    private final KeyTable unseen;

    private long entries;

    /** @param previous filled by {@link #readFingerprints} */
    KeyIndex(ChecksummedFile file, KeyTable previous) {
        this.file = file;
        this.out = new DataOutputStream(new BufferedOutputStream(file, BUFFER_BYTES));
        this.unseen = previous;
    }

    /** Reads the fingerprints of all keys of a chain's last backup. */
    static void readFingerprints(List<StoredBackup> chain, KeyTable table) throws IOException {
        for (StoredBackup backup : chain) {
            read(backup, table::put);
        }
    }

    static void read(StoredBackup backup, KeyTable.Visitor visitor) throws IOException {
        for (Manifest.DataFile index : backup.manifest().filesOf(Manifest.DataFile.INDEX)) {
            backup.read(index, stream -> {
                byte[] entry = new byte[ENTRY_BYTES];
                InputStream in = new BufferedInputStream(stream, BUFFER_BYTES);
                for (long i = 0; i < index.keys(); i++) {
                    if (in.readNBytes(entry, 0, ENTRY_BYTES) < ENTRY_BYTES) {
                        throw new EOFException("it is too short");
                    }
                    ByteBuffer words = ByteBuffer.wrap(entry);
                    visitor.accept(new KeyId(words.getLong(), words.getLong()), words.getLong());
                }
            });
        }
    }

    /** Returns whether the key is new or has changed, and so must be stored. */
    boolean add(int database, byte[] key, long contentHash) throws IOException {
        KeyId id = KeyId.of(sha256, database, key);
        long fingerprint = contentHash | PRESENT;
        long before = unseen.get(id);
        if (before != KeyTable.ABSENT) {
            unseen.put(id, DELETED);
        }
        if (before != fingerprint) {
            write(id, fingerprint);
        }
        return before != fingerprint;
    }

    /**
     * Like {@link #add(int, byte[], long)}, for the first part of a collection. The version stands for the later parts.
     */
    boolean add(int database, CollectionPart first, String version) throws IOException {
        if (first.more()) {
            sha256.update(version.getBytes(StandardCharsets.UTF_8));
        }
        return add(
                database,
                first.key(),
                ByteBuffer.wrap(sha256.digest(first.encode())).getLong());
    }

    private void write(KeyId key, long fingerprint) throws IOException {
        out.writeLong(key.high());
        out.writeLong(key.low());
        out.writeLong(fingerprint);
        entries++;
    }

    Manifest.DataFile finish() throws IOException {
        unseen.forEach((key, fingerprint) -> {
            if (fingerprint != DELETED) {
                write(key, DELETED);
            }
        });
        out.flush();
        return file.finish(Manifest.DataFile.INDEX, entries);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
