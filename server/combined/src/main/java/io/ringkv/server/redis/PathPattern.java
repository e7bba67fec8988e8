package io.ringkv.server.redis;

import io.ringkv.model.keys.Glob;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Expands the argument of {@code include} like glob(3), which Redis uses. Every part of the path may have wildcards. */
final class PathPattern {
    private static final int MATCHES_MAX = 100_000;

    private PathPattern() {}

    static boolean hasWildcard(String text) {
        return text.matches("(?s).*[*?\\[].*");
    }

    /** Returns the files in sorted order. A directory that cannot be read is an error, because it may hold a password. */
    static List<Path> files(Path base, String pattern) throws IOException {
        String text = pattern.replace(File.separatorChar, '/');
        int fixed = text.lastIndexOf('/', text.split("[*?\\[]", 2)[0].length()) + 1;
        List<Path> found = List.of(base.resolve(text.substring(0, fixed)));
        for (String part : text.substring(fixed).split("/+")) {
            List<Path> below = new ArrayList<>();
            for (Path parent : found) {
                if (!hasWildcard(part)) {
                    addIfPresent(parent, part, below);
                } else {
                    addMatches(parent, part, below);
                }
            }
            found = below;
        }
        return found.stream()
                .filter(file -> !Files.isDirectory(file))
                .sorted(Comparator.comparing(Path::toString))
                .toList();
    }

    private static void addIfPresent(Path parent, String name, List<Path> found) {
        if (!Files.isRegularFile(parent) && !Files.notExists(parent.resolve(name))) {
            found.add(parent.resolve(name));
        }
    }

    private static void addMatches(Path parent, String part, List<Path> found) throws IOException {
        Glob glob = new Glob(part.replace("[!", "[^").getBytes(StandardCharsets.UTF_8));
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if ((part.startsWith(".") || !name.startsWith("."))
                        && glob.matches(name.getBytes(StandardCharsets.UTF_8))) {
                    found.add(entry);
                }
                if (found.size() > MATCHES_MAX) {
                    throw new IOException("it matches more than " + MATCHES_MAX + " files");
                }
            }
        } catch (NoSuchFileException | NotDirectoryException e) {
            // As in Redis, a pattern need not match anything.
        }
    }
}
