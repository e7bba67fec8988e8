package io.ringkv.runtime.process;

import io.ringkv.runtime.text.NoTextException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/** Explains why a file or directory cannot be used. The message of a file system exception is often only a path. */
public final class FileProblem {
    static final String BELONGS_TO = " belongs to ";

    private FileProblem() {}

    public static String why(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (cause instanceof AccessDeniedException denied) {
            return "permission denied" + ownerSuffix(denied.getFile());
        }
        String reason =
                cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
        return reason == null
                ? "the file system refuses it"
                : reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1);
    }

    /** Like {@link #why}, for a file that an option names, with advice on how to fix it. */
    public static String whyAndWhatToDo(IOException cause) {
        // The message of an encoding error already includes advice.
        return why(cause)
                + (cause instanceof NoTextException ? "" : "; check the path and its permissions");
    }

    /** Names the owner of the file, or of its nearest existing parent. The usual cause is a first start as root. */
    private static String ownerSuffix(@Nullable String file) {
        Path at = file == null ? null : Path.of(file).toAbsolutePath();
        while (at != null && !Files.exists(at)) {
            at = at.getParent();
        }
        String owner = at == null ? "" : owner(at);
        return owner.isEmpty() ? "" : ": " + owner;
    }

    /** Names the file and its owner, if that is another user; empty otherwise. */
    static String owner(Path file) {
        String user = System.getProperty("user.name", "");
        try {
            String owner = Files.getOwner(file).getName();
            return owner.equals(user)
                    ? ""
                    : file + BELONGS_TO + owner + ", and this process runs as " + user;
        } catch (IOException | UnsupportedOperationException unknownOwner) {
            return "";
        }
    }
}
