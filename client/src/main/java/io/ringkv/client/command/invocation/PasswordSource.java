package io.ringkv.client.command.invocation;

import io.ringkv.transport.process.FileProblem;
import io.ringkv.transport.text.NoTextException;
import io.ringkv.transport.text.TextLines;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Where commands get passwords from: a file or the environment. Arguments can be seen by other users of a machine. */
public final class PasswordSource {
    /** A pipe can be read only once, while a command asks for its password several times, and a shell with each line. */
    private static final Map<Path, String> OF_PIPES = new ConcurrentHashMap<>();

    private PasswordSource() {}

    /**
     * Returns the password; empty if there is none.
     *
     * @param option names the file
     * @param variable is taken without a file
     */
    public static String read(
            String option, @Nullable Path file, String variable, Map<String, String> environment) {
        if (file == null) {
            return environment.getOrDefault(variable, "");
        }
        return Files.isRegularFile(file)
                ? read(option, file)
                : OF_PIPES.computeIfAbsent(file, pipe -> read(option, pipe));
    }

    private static String read(String option, Path file) {
        try {
            return String.join("\n", TextLines.of(file)).strip();
        } catch (NoTextException e) {
            throw new CommandException(ExitCode.USAGE, option + "=" + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new CommandException(
                    ExitCode.USAGE,
                    option + "=" + file + " cannot be read: " + FileProblem.why(e)
                            + "; check the path");
        }
    }
}
