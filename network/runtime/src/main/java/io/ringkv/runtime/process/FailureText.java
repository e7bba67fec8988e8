package io.ringkv.runtime.process;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Formats the last message of a process that cannot start or continue: what happened, why, and what to do. */
final class FailureText {
    private FailureText() {}

    static String of(Throwable failure) {
        FileSystemException file = file(failure);
        if (file != null) {
            return file.getFile() + " cannot be used: " + FileProblem.why(file)
                    + (file instanceof AccessDeniedException
                            ? "; chown it to this user, or choose another --data-dir"
                            : "; fix that, then start this process again");
        }
        String message = failure.getMessage();
        if (failure instanceof UnsatisfiedLinkError) {
            return "a library of this program cannot be loaded: " + message
                    + "; its directory must allow files to be executed. Mount it without"
                    + " noexec, or name another directory with"
                    + " KV_JAVA_OPTS=-Djava.io.tmpdir=DIR";
        }
        return message == null ? failure.getClass().getSimpleName() : message;
    }

    /**
     * Returns the message for a failed start. A first start as root leaves files that the service's user cannot write,
     * and each library reports this differently.
     *
     * @param dataDir null if it is not known
     */
    static String ofStart(Throwable failure, @Nullable Path dataDir) {
        String text = of(failure);
        Path foreign = dataDir == null ? null : foreignFile(dataDir);
        return foreign == null || text.contains(FileProblem.BELONGS_TO)
                ? text
                : text + "; " + FileProblem.owner(foreign)
                        + ". Give the whole directory to this user:" + " chown -R "
                        + System.getProperty("user.name") + " " + dataDir;
    }

    /** Returns the first file in the directory that belongs to another user and is not writable for this one. */
    private static @Nullable Path foreignFile(Path dataDir) {
        try (Stream<Path> all = Files.walk(dataDir)) {
            return all.filter(file ->
                            !Files.isWritable(file) && !FileProblem.owner(file).isEmpty())
                    .findFirst()
                    .orElse(null);
        } catch (IOException | UncheckedIOException e) {
            // The failure itself names a directory that cannot be read.
            return null;
        }
    }

    /** Returns the underlying exception if it names a file, or else null. Its message is often only the path. */
    static @Nullable FileSystemException file(Throwable failure) {
        Throwable cause =
                failure instanceof UncheckedIOException unchecked ? unchecked.getCause() : failure;
        return cause instanceof FileSystemException file && file.getFile() != null ? file : null;
    }
}
