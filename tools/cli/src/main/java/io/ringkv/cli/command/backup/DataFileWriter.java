package io.ringkv.cli.command.backup;

import io.ringkv.cli.command.transfer.bulk.EntryWriter;
import io.ringkv.cli.command.transfer.bulk.FileFormat;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.keys.ListedKey;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;

/** Writes one data file: compressed JSON lines, as {@code kv load} reads them. */
final class DataFileWriter implements Closeable {
    private static final int BUFFER_BYTES = 64 << 10;

    private final ChecksummedFile file;
    private final int database;
    private final GZIPOutputStream compressed;
    private final PrintStream out;
    private final EntryWriter entries;
    private long keys;

    DataFileWriter(ChecksummedFile file, int database) throws IOException {
        this.file = file;
        this.database = database;
        this.compressed = new GZIPOutputStream(file, BUFFER_BYTES);
        this.out = new PrintStream(
                new BufferedOutputStream(compressed, BUFFER_BYTES), false, StandardCharsets.UTF_8);
        this.entries = new EntryWriter(FileFormat.jsonl, out, true, false);
    }

    void write(List<ListedKey> strings, List<CollectionPart> parts) throws IOException {
        entries.write(strings);
        parts.forEach(entries::write);
        keys += strings.size() + parts.stream().filter(part -> !part.more()).count();
        file.throwIfFailed();
    }

    /** Returns the size that the file has so far. */
    long bytes() {
        return file.bytes();
    }

    Manifest.DataFile finish() throws IOException {
        out.flush();
        compressed.finish();
        Manifest.DataFile finished = file.finish(database, keys);
        // Frees the compressor.
        compressed.close();
        return finished;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
