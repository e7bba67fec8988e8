package io.ringkv.transport.process;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * The data directory that a process has opened. If it is removed or replaced, open files still take what is written,
 * but the next start finds nothing of it. Such a process must not go on.
 */
public final class DirectoryInUse {
    private final Path directory;
    private final @Nullable Object key;

    private DirectoryInUse(Path directory, @Nullable Object key) {
        this.directory = directory;
        this.key = key;
    }

    /** Remembers the directory as it is now. */
    public static DirectoryInUse of(Path directory) {
        try {
            return new DirectoryInUse(directory, key(directory));
        } catch (IOException e) {
            throw gone(directory, e);
        }
    }

    /** @throws ServerMain.Explained if the directory is gone, or another one is in its place */
    public void requireSame() {
        Object now;
        try {
            now = key(directory);
        } catch (NoSuchFileException e) {
            throw gone(directory, e);
        } catch (IOException e) {
            throw new ServerMain.Explained(
                    "the data directory " + directory + " cannot be read any more: "
                            + FileProblem.why(e) + "; mend that, then start this process again",
                    e);
        }
        if (key != null && !key.equals(now)) {
            throw gone(directory, null);
        }
    }

    /** Returns the failure to report: the loss of the directory if that has happened, because it causes others. */
    public Throwable explain(Throwable failure) {
        try {
            requireSame();
            return failure;
        } catch (ServerMain.Explained gone) {
            gone.addSuppressed(failure);
            return gone;
        }
    }

    /** Returns null on systems that have no such key. */
    private static @Nullable Object key(Path directory) throws IOException {
        return Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
    }

    private static ServerMain.Explained gone(Path directory, @Nullable IOException cause) {
        return new ServerMain.Explained(
                "the data directory " + directory + " was removed or replaced while it was in use:"
                        + " nothing that is written now would be found again. Put it back if you"
                        + " can, then start this process again",
                cause);
    }
}
