package io.ringkv.options;

import io.ringkv.runtime.text.NoTextException;
import io.ringkv.runtime.text.TextLines;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reads a password from a file or the environment. Arguments are not used, since other local users can see them. */
public final class PasswordSource {
    /**
     * Caches passwords read from pipes, which can be read only once. A command needs its password several times, and a
     * shell for each line.
     */
    private static final Map<Path, String> PIPE_CACHE = new ConcurrentHashMap<>();

    private PasswordSource() {}

    /**
     * Returns the password; empty if there is none.
     *
     * @param option the option that names the file, for error messages
     * @param variable the environment variable to use if there is no file
     */
    public static String read(
            String option, @Nullable Path file, String variable, Map<String, String> environment) {
        if (file == null) {
            return environment.getOrDefault(variable, "");
        }
        return Files.isRegularFile(file)
                ? read(option, file)
                : PIPE_CACHE.computeIfAbsent(file, pipe -> read(option, pipe));
    }

    private static String read(String option, Path file) {
        try {
            return String.join("\n", TextLines.of(file)).strip();
        } catch (NoTextException e) {
            throw CommandException.usage(option + "=" + file + ": " + e.getMessage());
        } catch (IOException e) {
            throw CommandException.unreadable(option + "=" + file, e);
        }
    }
}
