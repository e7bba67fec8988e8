package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.redis.rdb.RdbWriter;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A buffer that overflows into a temporary file. */
public final class Spool extends OutputStream implements RdbWriter.Buffer {
    private static final int MEMORY_BYTES = 4 << 20;

    private final ByteArrayOutputStream newest = new ByteArrayOutputStream();
    private @Nullable FileChannel file;

    @Override
    public void write(int next) throws IOException {
        write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        newest.write(bytes, from, length);
        if (newest.size() < MEMORY_BYTES) {
            return;
        }
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile("kv-rdb", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        newest.writeTo(Channels.newOutputStream(file));
        newest.reset();
    }

    public long size() throws IOException {
        return newest.size() + (file == null ? 0 : file.size());
    }

    /** Returns all that was written. Closing this buffer, and not the result, frees it. */
    public InputStream read() throws IOException {
        InputStream inMemory = new ByteArrayInputStream(newest.toByteArray());
        return file == null
                ? inMemory
                : new SequenceInputStream(Channels.newInputStream(file.position(0)), inMemory);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        read().transferTo(out);
    }

    /** Leaves the buffer empty, and ready for the next value. */
    @Override
    public void close() throws IOException {
        newest.reset();
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
