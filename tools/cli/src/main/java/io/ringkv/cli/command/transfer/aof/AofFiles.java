package io.ringkv.cli.command.transfer.aof;

import io.ringkv.cli.command.transfer.content.RespFile;
import io.ringkv.options.CommandException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files of an append-only log. Since Redis 7, a manifest lists a base file and the increments after it. */
public final class AofFiles {
    private static final String MANIFEST = ".manifest";
    private static final int MANIFEST_BYTES_MAX = 1 << 20;
    private static final Pattern PART = Pattern.compile(".+\\.[0-9]+\\.(base|incr)\\.(aof|rdb)");

    private AofFiles() {}

    /** Whether Redis gives this name to a file that holds only a part of the log. */
    public static boolean isPart(String file) {
        return PART.matcher(file).matches();
    }

    /**
     * Returns the files in the order of their replay.
     *
     * @param given Redis' {@code appendonlydir}, its manifest, or a single file
     */
    static List<Path> of(Path given) throws IOException {
        Path file = Files.isDirectory(given) ? manifestIn(given) : given;
        return file.toString().endsWith(MANIFEST) ? listedIn(file) : List.of(file);
    }

    private static Path manifestIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            // Redis writes a new manifest under this prefix, and then renames it.
            List<Path> manifests = all.filter(file -> file.toString().endsWith(MANIFEST)
                            && !String.valueOf(file.getFileName()).startsWith("temp-"))
                    .toList();
            if (manifests.size() != 1) {
                throw CommandException.usage(directory
                        + (manifests.isEmpty()
                                ? " is a directory without a manifest; name a file, or Redis' appendonlydir"
                                : " has the manifests of several servers; name one of them"));
            }
            return manifests.get(0);
        }
    }

    private static List<Path> listedIn(Path manifest) throws IOException {
        if (Files.size(manifest) > MANIFEST_BYTES_MAX) {
            throw new IOException("it is too large for a manifest");
        }
        List<Path> bases = new ArrayList<>();
        List<Path> increments = new ArrayList<>();
        for (String line : Files.readAllLines(manifest)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            Map<String, String> fields = fields(line);
            String name = fields.getOrDefault("file", "");
            String type = fields.getOrDefault("type", "");
            if (!name.matches("[^/\\\\\\x00]+") || !type.matches("[bih]")) {
                throw new IOException(
                        "a line of the manifest is not of the form: file NAME seq N type b|i|h");
            }
            // A file of the type "history" has been replaced by a rewrite.
            if (!type.equals("h")) {
                (type.equals("b") ? bases : increments).add(manifest.resolveSibling(name));
            }
        }
        if (bases.size() > 1 || bases.size() + increments.size() == 0) {
            throw new IOException(
                    "the manifest lists " + (bases.isEmpty() ? "no files" : "several base files"));
        }
        return Stream.concat(bases.stream(), increments.stream()).toList();
    }

    /** A line has pairs of names and values, which are quoted as in a command. */
    private static Map<String, String> fields(String line) throws IOException {
        List<String> words = RespFile.inlineWords(line.getBytes(StandardCharsets.UTF_8)).stream()
                .map(word -> new String(word, StandardCharsets.UTF_8))
                .toList();
        Map<String, String> fields = new HashMap<>();
        for (int i = 0; i + 1 < words.size(); i += 2) {
            fields.put(words.get(i), words.get(i + 1));
        }
        return fields;
    }
}
