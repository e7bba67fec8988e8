package io.ringkv.runtime.process;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Replaces a small file atomically: after a crash it has either the old or the new bytes. */
public final class AtomicFile {
    private AtomicFile() {}

    /** Writes a file that only its owner may read, if the file system has POSIX permissions. */
    public static void writeForOwner(Path file, byte[] bytes) throws IOException {
        Path temporary = temporary(file);
        Files.deleteIfExists(temporary);
        Files.createFile(temporary, OwnerOnlyFiles.ofFile(temporary));
        write(file, bytes);
    }

    /** Writes the bytes. When the call returns, the bytes and the file's name are on the disk. */
    public static void write(Path file, byte[] bytes) throws IOException {
        Path temporary = temporary(file);
        writeInPlace(temporary, bytes);
        Files.move(
                temporary,
                file,
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        syncDirectory(file.toAbsolutePath().getParent());
    }

    /** Writes and syncs the bytes. A crash may leave a part of them. */
    public static void writeInPlace(Path file, byte[] bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
    }

    private static Path temporary(Path file) {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    /**
     * Syncs a directory, so that created, moved and removed names survive a power cut. Windows has no such call and
     * does not need one.
     */
    public static void syncDirectory(@Nullable Path directory) throws IOException {
        if (directory == null || File.separatorChar == '\\') {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
