package io.ringkv.runtime.process;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Detects that the data directory of a running process was removed or replaced. Writes to open files then still
 * succeed, but the next start would not find them, so the process must stop.
 */
public final class DataDirectoryGuard {
    private final Path directory;
    private final @Nullable Object fileKey;

    private DataDirectoryGuard(Path directory, @Nullable Object fileKey) {
        this.directory = directory;
        this.fileKey = fileKey;
    }

    /** Records the directory's current file key (its inode). */
    public static DataDirectoryGuard of(Path directory) {
        try {
            return new DataDirectoryGuard(directory, fileKey(directory));
        } catch (IOException e) {
            throw gone(directory, e);
        }
    }

    /** @throws ServerMain.OperatorError if the directory is gone, or another one is in its place */
    public void requireSame() {
        Object currentKey;
        try {
            currentKey = fileKey(directory);
        } catch (NoSuchFileException e) {
            throw gone(directory, e);
        } catch (IOException e) {
            throw new ServerMain.OperatorError(
                    "the data directory " + directory + " cannot be read any more: "
                            + FileProblem.why(e) + "; fix that, then start this process again",
                    e);
        }
        if (fileKey != null && !fileKey.equals(currentKey)) {
            throw gone(directory, null);
        }
    }

    /**
     * Returns the failure to report: the loss of the directory if that has happened, because it is the root cause of
     * other failures.
     */
    public Throwable rootCause(Throwable failure) {
        try {
            requireSame();
            return failure;
        } catch (ServerMain.OperatorError gone) {
            gone.addSuppressed(failure);
            return gone;
        }
    }

    /** Returns null on systems without file keys. */
    private static @Nullable Object fileKey(Path directory) throws IOException {
        return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    }

    private static ServerMain.OperatorError gone(Path directory, @Nullable IOException cause) {
        return new ServerMain.OperatorError(
                "the data directory " + directory + " was removed or replaced while it was in use:"
                        + " anything written now would be lost. Restore it if you"
                        + " can, then start this process again",
                cause);
    }
}
