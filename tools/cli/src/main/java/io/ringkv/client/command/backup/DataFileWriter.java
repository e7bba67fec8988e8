package io.ringkv.client.command.backup;

import io.ringkv.client.command.bulk.EntryWriter;
import io.ringkv.client.command.bulk.FileFormat;
import io.ringkv.client.command.content.Sha256;
import io.ringkv.protocol.keys.CollectionPart;
import io.ringkv.protocol.keys.ListedKey;

import org.jspecify.annotations.Nullable;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Writes one data file: compressed JSON lines, as {@code kv load} reads them. */
final class DataFileWriter implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 << 10;

    private final Path file;
    private final int database;
    private final FileSink sink;
    private final PrintStream out;
    private final EntryWriter entries;
    private long keys;

    DataFileWriter(Path file, int database) throws IOException {
        this.file = file;
        this.database = database;
        this.sink = new FileSink(OwnerOnly.create(file));
        this.out = new PrintStream(
                new BufferedOutputStream(new GZIPOutputStream(sink, BUFFER_BYTES), BUFFER_BYTES),
                false,
                StandardCharsets.UTF_8);
        this.entries = new EntryWriter(FileFormat.jsonl, out, true, false);
    }

    /**
     * Counts and hashes the bytes written to the file, and records an IOException, which a PrintStream would swallow.
     */
    private static final class FileSink extends OutputStream {
        private final FileChannel channel;
        private final MessageDigest digest = Sha256.create();
        private long bytes;
        private @Nullable IOException failure;

        FileSink(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            try {
                ByteBuffer rest = ByteBuffer.wrap(from, offset, length);
                while (rest.hasRemaining()) {
                    channel.write(rest);
                }
            } catch (IOException e) {
                failure = e;
                throw e;
            }
            digest.update(from, offset, length);
            bytes += length;
        }

        @Override
        public void close() throws IOException {
            if (channel.isOpen()) {
                channel.force(true);
                channel.close();
            }
        }
    }

    /** Returns the number of keys written. A collection counts with its last part. */
    long write(List<ListedKey> strings, List<CollectionPart> parts) {
        entries.write(strings);
        parts.forEach(entries::write);
        long written =
                strings.size() + parts.stream().filter(part -> !part.more()).count();
        keys += written;
        return written;
    }

    /** Returns the size that the file has so far. */
    long bytes() {
        return sink.bytes;
    }

    /** Throws if something could not be written. */
    void throwIfFailed() throws IOException {
        IOException failure = sink.failure;
        if (failure != null) {
            throw failure;
        }
    }

    /** Finishes the file and syncs it to disk. */
    Manifest.DataFile finish() throws IOException {
        out.close();
        throwIfFailed();
        if (out.checkError()) {
            throw new IOException("a write to the file failed");
        }
        return new Manifest.DataFile(
                String.valueOf(file.getFileName()),
                database,
                keys,
                sink.bytes,
                HexFormat.of().formatHex(sink.digest.digest()));
    }

    @Override
    public void close() {
        out.close();
    }
}
