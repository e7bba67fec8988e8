package io.ringkv.runtime.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Allows only one process in a data directory. The operating system releases the lock when the process exits, for
 * whatever reason. It also releases the lock when this process closes any other descriptor of the file, so a locked
 * file is never opened a second time.
 */
public final class DirectoryLock implements AutoCloseable {
    private static final String FILE = "lock";
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private final FileChannel channel;

    private DirectoryLock(Path file, FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** @throws InUse if another process has locked the directory, or this one already has */
    public static DirectoryLock acquire(Path directory) throws IOException {
        Path file = directory.toRealPath().resolve(FILE);
        if (!HELD.add(file)) {
            throw new InUse(directory, "process " + ProcessHandle.current().pid());
        }
        try {
            return new DirectoryLock(file, locked(directory, file));
        } catch (IOException | RuntimeException e) {
            HELD.remove(file);
            throw e;
        }
    }

    private static FileChannel locked(Path directory, Path file) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (!tryLock(channel)) {
            channel.close();
            throw new InUse(directory, holder(file));
        }
        channel.truncate(0);
        String holder = ProcessHandle.current().pid() + "\n";
        channel.write(ByteBuffer.wrap(holder.getBytes(StandardCharsets.US_ASCII)));
        return channel;
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** On Windows, other processes cannot read a locked file. */
    private static String holder(Path file) {
        try {
            String id = Files.readString(file).strip();
            return id.isEmpty() ? "another process" : "process " + id;
        } catch (IOException e) {
            return "another process";
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        HELD.remove(file);
    }

    /** The message says which process holds the lock, and what to do. */
    public static final class InUse extends IOException {
        private static final long serialVersionUID = 1;

        InUse(Path directory, String holder) {
            super("the data directory " + directory + " is in use by " + holder
                    + ": two servers in one would destroy it; stop that one, or give this server a"
                    + " directory of its own");
        }
    }
}
