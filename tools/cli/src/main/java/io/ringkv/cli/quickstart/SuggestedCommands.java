package io.ringkv.cli.quickstart;

import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Builds the commands that the quickstart suggests. They can be pasted as shown, since they use the program's
 * invocation path and the given directory.
 */
final class SuggestedCommands {
    /** The system property in which the launcher script passes the path that it was invoked by. */
    private static final String INVOKED_AS_PROPERTY = "kv.command";

    private static final String PROGRAM = "kv";

    /** The directory if there is no {@code --dir}. */
    private static final Path DIR_DEFAULT = Path.of("ringkv-data");

    private final String program;
    private final String dir;

    private SuggestedCommands(String program, String dir) {
        this.program = program;
        this.dir = dir;
    }

    static SuggestedCommands workingDir(Path dir) {
        return of(
                System.getProperty(INVOKED_AS_PROPERTY, PROGRAM),
                Path.of("").toAbsolutePath(),
                System.getenv(),
                dir);
    }

    static SuggestedCommands of(
            String invokedAs, Path workingDir, Map<String, String> env, Path dir) {
        String given = dir.equals(DIR_DEFAULT) ? "" : " --dir " + quoted(dir.toString());
        return new SuggestedCommands(
                quoted(program(invokedAs, workingDir, env.getOrDefault("PATH", ""))), given);
    }

    /**
     * Returns the program's name if the search path finds it, and its relative path if it lies below this directory.
     */
    private static String program(String invokedAs, Path workingDir, String searchPath) {
        Path file = path(invokedAs);
        if (!file.isAbsolute()) {
            return invokedAs;
        }
        String name = String.valueOf(file.getFileName());
        for (String entry : searchPath.split(File.pathSeparator, -1)) {
            if (!entry.isEmpty() && path(entry).resolve(name).equals(file)) {
                return name.endsWith(".bat") ? PROGRAM : name;
            }
        }
        if (!file.startsWith(workingDir)) {
            return invokedAs;
        }
        Path relative = workingDir.relativize(file);
        return (relative.getNameCount() == 1 ? "." + File.separator : "") + relative;
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            return Path.of(PROGRAM);
        }
    }

    private static String quoted(String word) {
        if (word.matches("[-A-Za-z0-9_./:\\\\]+")) {
            return word;
        }
        boolean windows = File.separatorChar == '\\';
        return windows ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
    }

    String kv(String words) {
        return program + " " + words;
    }

    /** Returns the command that sets a variable in this system's shell. */
    static String variable(String name, String value) {
        return (File.separatorChar == '\\' ? "set " : "export ") + name + "=" + value;
    }

    String quickstart(String action) {
        return program + " quickstart " + action + dir;
    }
}
