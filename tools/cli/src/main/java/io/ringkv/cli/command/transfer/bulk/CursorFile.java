package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.options.CommandException;
import io.ringkv.runtime.process.AtomicFile;
import io.ringkv.runtime.process.FileProblem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores the cursor from which a command resumes after a restart. The file is replaced atomically. */
final class CursorFile {
    private static final long BYTES_MAX = 1 << 20;

    private final Path file;

    CursorFile(Path file) {
        this.file = file;
    }

    /** Returns null if there is no file yet. */
    byte @Nullable [] read() {
        if (!Files.exists(file)) {
            return null;
        }
        try {
            if (Files.size(file) > BYTES_MAX) {
                throw new IOException("it is too long for a cursor");
            }
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw ioError("read", e);
        }
    }

    void write(byte[] cursor) {
        try {
            AtomicFile.write(file, cursor);
        } catch (IOException e) {
            throw ioError("written", e);
        }
    }

    private CommandException ioError(String how, IOException cause) {
        return CommandException.usage("--cursor-file=" + file + " cannot be " + how + ": "
                + FileProblem.why(cause) + "; check the path");
    }
}
