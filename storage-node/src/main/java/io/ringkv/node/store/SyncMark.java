package io.ringkv.node.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The number of the last synced write, in a file of its own. Recovery must find at least the writes up to it. Without
 * the mark, a store would pass for an older but intact one after its log was deleted, or after a damaged record that
 * looks like a torn write. The file itself is not synced. After a power cut it may be older, and it is still a lower
 * bound.
 */
public final class SyncMark implements AutoCloseable {

    public static final String FILE = "SYNCED";

    private static final int NUMBER_BYTES = Long.BYTES;
    private static final int FILE_BYTES = NUMBER_BYTES + Integer.BYTES;

    private final Path file;
    private final FileChannel channel;
    private long number;

    private SyncMark(Path file, FileChannel channel, long number) {
        this.file = file;
        this.channel = channel;
        this.number = number;
    }

    public static SyncMark open(Path directory) {
        Path file = directory.resolve(FILE);
        long number = numberIn(directory);
        try {
            FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            return new SyncMark(file, channel, number);
        } catch (IOException e) {
            throw StoreErrors.of("open the sync mark", file, e);
        }
    }

    /** Returns 0 if no sync is known. */
    public static long numberIn(Path directory) {
        Path file = directory.resolve(FILE);
        try {
            return Files.exists(file) ? decode(Files.readAllBytes(file)) : 0;
        } catch (IOException e) {
            throw StoreErrors.of("read the sync mark", file, e);
        }
    }

    public synchronized long number() {
        return number;
    }

    public synchronized void raiseTo(long synced) {
        if (synced <= number) {
            return;
        }
        try {
            channel.write(encode(synced), 0);
        } catch (IOException e) {
            throw StoreErrors.of("write the sync mark", file, e);
        }
        number = synced;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw StoreErrors.of("close the sync mark", file, e);
        }
    }

    private static ByteBuffer encode(long number) {
        ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES).putLong(number);
        return bytes.putInt(Checksums.of(bytes.array(), NUMBER_BYTES)).flip();
    }

    /** Returns 0 for a damaged mark. Recovery then has no lower bound to check. */
    private static long decode(byte[] bytes) {
        if (bytes.length != FILE_BYTES) {
            return 0;
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        long number = buffer.getLong();
        return buffer.getInt() == Checksums.of(bytes, NUMBER_BYTES) ? number : 0;
    }
}
