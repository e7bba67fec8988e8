package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.storage.Storage;
import io.ringkv.hashing.Digests;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** A new file of a backup. It counts and hashes its bytes, and keeps an exception that a PrintStream would swallow. */
final class ChecksummedFile extends OutputStream {
    private final String name;
    private final Storage.NewFile file;
    private final MessageDigest digest = Digests.sha256();
    private long bytes;
    private @Nullable IOException failure;

    ChecksummedFile(Storage storage, String folder, String name) throws IOException {
        this.name = name;
        this.file = storage.create(folder, name);
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
        try {
            file.write(from, offset, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        digest.update(from, offset, length);
        bytes += length;
    }

    long bytes() {
        return bytes;
    }

    void throwIfFailed() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    /** Makes the file durable, closes it, and returns its entry for the manifest. */
    Manifest.DataFile finish(int database, long keys) throws IOException {
        throwIfFailed();
        file.finish();
        file.close();
        return new Manifest.DataFile(
                name, database, keys, bytes, HexFormat.of().formatHex(digest.digest()));
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
