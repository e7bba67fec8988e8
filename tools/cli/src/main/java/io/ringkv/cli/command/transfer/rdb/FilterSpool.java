package io.ringkv.cli.command.transfer.rdb;

import io.ringkv.redis.collection.bloom.FilterChunk;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/** Holds the bits of a Bloom filter until its header is complete, which a server needs first. */
final class FilterSpool implements AutoCloseable {
    private final Spool spool = new Spool();
    private final DataOutputStream out = new DataOutputStream(spool);
    private long chunks;

    void add(FilterChunk chunk) {
        try {
            out.writeLong(chunk.cursor());
            out.writeInt(chunk.bytes().length);
            out.write(chunk.bytes());
            chunks++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void forEach(Consumer<FilterChunk> action) {
        try {
            DataInputStream in = new DataInputStream(spool.read());
            for (long i = 0; i < chunks; i++) {
                action.accept(new FilterChunk(in.readLong(), in.readNBytes(in.readInt())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            spool.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
