package io.ringkv.client.command.rdb;

import io.ringkv.redis.rdb.RdbWriter;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A buffer that overflows into a temporary file. */
final class Spool extends OutputStream implements RdbWriter.Buffer {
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
                    Files.createTempFile("kv-export", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        newest.writeTo(Channels.newOutputStream(file));
        newest.reset();
    }

    /** Leaves the buffer empty. */
    @Override
    public void writeTo(OutputStream out) throws IOException {
        if (file != null) {
            Channels.newInputStream(file.position(0)).transferTo(out);
        }
        newest.writeTo(out);
        newest.reset();
        close();
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
