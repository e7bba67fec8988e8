package io.ringkv.server.redis;

import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.ServerDirectory;
import io.ringkv.runtime.process.ServerMain;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where Redis keeps its data, and how that is loaded.
 *
 * @param dir empty for the working directory
 * @param missingDir the first directory that a {@code dir} names in vain; null if all exist
 * @param logDir has the append-only files since Redis 7
 * @param loadsLog whether {@code appendonly} is on
 * @param allowsTruncation whether an append-only file may end in the middle of a command
 * @param partial whether data that cannot be loaded is left out
 */
public record RedisFiles(
        Path dir,
        @Nullable Path missingDir,
        Path snapshot,
        Path logDir,
        String logName,
        boolean loadsLog,
        boolean allowsTruncation,
        boolean partial) {
    static RedisFiles of(
            Directives directives, Path dir, @Nullable Path missingDir, boolean partial) {
        return new RedisFiles(
                dir,
                missingDir,
                dir.resolve(name(directives, "dbfilename", "dump.rdb")).toAbsolutePath(),
                dir.resolve(name(directives, "appenddirname", "appendonlydir")).toAbsolutePath(),
                name(directives, "appendfilename", "appendonly.aof"),
                directives.has("appendonly", "yes"),
                directives.takeChoice("aof-load-truncated", "yes", "no").equals("yes"),
                partial);
    }

    private static String name(Directives directives, String name, String byDefault) {
        Directive given = directives.take(name);
        if (given != null && !given.value().matches("[^/\\\\]+")) {
            directives.refuse(given, "must be a name, not a path; give the directory in dir");
        }
        return given == null ? byDefault : given.value();
    }

    /** A misspelt directory, or a volume that is not mounted, must not become an empty database. */
    public void requireDir(Path dataDir) {
        if (missingDir != null && !ServerDirectory.hasServerFiles(dataDir)) {
            throw new ServerMain.OperatorError(
                    "the directory " + missingDir
                            + " does not exist; correct dir, mount its volume, or create it",
                    null);
        }
    }

    /** Returns the manifest of the append-only files, or the single file of Redis 6; null if there is neither. */
    @Nullable
    Path log() {
        return Stream.of(logDir.resolve(logName + ".manifest"), snapshot.resolveSibling(logName))
                .filter(RedisFiles::exists)
                .findFirst()
                .orElse(null);
    }

    /** Returns all files that hold the data of {@link #snapshot} or {@link #log}. */
    List<Path> partsOf(Path file) throws IOException {
        List<Path> parts = new ArrayList<>(List.of(file));
        if (logDir.equals(file.getParent())) {
            try (Stream<Path> entries = Files.list(logDir)) {
                entries.filter(entry -> String.valueOf(entry.getFileName()).startsWith(logName))
                        .filter(entry -> !entry.equals(file))
                        .sorted()
                        .forEach(parts::add);
            }
        }
        return parts;
    }

    /** A file that cannot be read must not count as absent. */
    static boolean exists(Path file) {
        try {
            Files.newInputStream(file).close();
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new ServerMain.OperatorError(
                    "the data of Redis in " + file + " cannot be read: "
                            + FileProblem.whyAndWhatToDo(e),
                    e);
        }
    }
}
