package io.ringkv.cli.quickstart;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.function.Consumer;

/**
 * A file lock on a quickstart directory. If two processes start or stop the same cluster, the second waits, and then
 * sees the result of the first.
 */
final class QuickstartLock implements AutoCloseable {
    static final String FILE = "quickstart.lock";

    private final FileChannel channel;

    private QuickstartLock(FileChannel channel) {
        this.channel = channel;
    }

    static QuickstartLock acquire(Path dir, Consumer<String> log) throws IOException {
        Path file = dir.resolve(FILE);
        while (true) {
            Files.createDirectories(dir);
            FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            @Nullable Object opened = identity(file);
            FileLock lock = channel.tryLock();
            if (lock == null) {
                log.accept("another quickstart is running in " + dir + "; waiting for it");
                lock = channel.lock();
            }
            if (opened != null && opened.equals(identity(file))) {
                return new QuickstartLock(channel);
            }
            // The file was removed while this process waited for it, so its lock excludes no other
            // process.
            channel.close();
        }
    }

    private static @Nullable Object identity(Path file) throws IOException {
        try {
            Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return key == null ? file : key;
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    /** The operating system releases the lock with the channel. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
