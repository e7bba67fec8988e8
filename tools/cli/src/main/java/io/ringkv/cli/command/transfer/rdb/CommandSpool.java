package io.ringkv.cli.command.transfer.rdb;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Holds commands that must wait for a later one, and may not fit in memory. */
final class CommandSpool implements AutoCloseable {
    private final Spool spool = new Spool();
    private final DataOutputStream out = new DataOutputStream(new BufferedOutputStream(spool));
    private long commands;

    void add(List<byte[]> words) {
        try {
            out.writeInt(words.size());
            for (byte[] word : words) {
                out.writeInt(word.length);
                out.write(word);
            }
            commands++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void forEach(Consumer<List<byte[]>> action) {
        try {
            out.flush();
            DataInputStream in = new DataInputStream(new BufferedInputStream(spool.read()));
            for (long i = 0; i < commands; i++) {
                List<byte[]> words = new ArrayList<>();
                for (int left = in.readInt(); left > 0; left--) {
                    words.add(in.readNBytes(in.readInt()));
                }
                action.accept(words);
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
