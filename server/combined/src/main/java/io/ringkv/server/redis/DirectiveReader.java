package io.ringkv.server.redis;

import io.ringkv.model.settings.RedisParameter;
import io.ringkv.redis.wire.InlineCommand;
import io.ringkv.redis.wire.RespProtocolException;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.text.TextInput;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads directives in the syntax of Redis, from files and from a command line. Later ones override earlier ones.
 * Redis changes its working directory at each {@code dir}, so an {@code include} is relative to the one before it, and other
 * paths are relative to the last.
 */
final class DirectiveReader {
    private static final int INCLUDE_DEPTH_MAX = 16;
    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final String COMMAND_LINE = "the command line";

    /** The directives whose files Redis opens after it has read its configuration. */
    private static final List<String> PATHS =
            List.of("aclfile", "unixsocket", "tls-cert-file", "tls-key-file", "tls-ca-cert-file");

    private final Problems problems;
    private final List<Directive> all = new ArrayList<>();
    private Path dir = Path.of("");
    private @Nullable Path missingDir;

    DirectiveReader(Problems problems) {
        this.problems = problems;
    }

    /** Returns all but {@code dir} and {@code include}, with their paths resolved. */
    List<Directive> directives() {
        return all.stream().map(this::resolved).toList();
    }

    private Directive resolved(Directive directive) {
        return PATHS.contains(directive.name())
                        && directive.arguments().size() == 1
                        && !directive.value().isEmpty()
                ? new Directive(
                        directive.name(),
                        List.of(dir.resolve(directive.value()).toString()),
                        directive.source())
                : directive;
    }

    /** Returns the empty path without a {@code dir}. */
    Path dir() {
        return dir;
    }

    /** Returns the first directory that a {@code dir} has named in vain; null if all exist. */
    @Nullable
    Path missingDir() {
        return missingDir;
    }

    /**
     * Separates the options of Redis from RingKV's. One takes all words up to the next that starts with two dashes.
     *
     * @param isOwn whether RingKV has an option of this name, which then keeps its meaning
     * @param found receives each option of Redis, with its dashes and its values, for {@link #addOption}
     * @return the other arguments
     */
    static String[] separate(String[] args, Predicate<String> isOwn, Consumer<List<String>> found) {
        List<String> own = new ArrayList<>();
        int next = 0;
        while (next < args.length) {
            String word = args[next++];
            String option = word.split("[\\s=]", 2)[0].toLowerCase(Locale.ROOT);
            if (!option.startsWith("--")
                    || isOwn.test(option)
                    || !RedisParameter.exists(option.substring(2))) {
                own.add(word);
                continue;
            }
            List<String> words = new ArrayList<>(List.of(word));
            // A password may start with dashes.
            if (next < args.length && word.strip().equalsIgnoreCase("--requirepass")) {
                words.add(args[next++]);
            }
            while (next < args.length && !args[next].startsWith("--")) {
                words.add(args[next++]);
            }
            found.accept(words);
        }
        return own.toArray(String[]::new);
    }

    /** Redis splits the argument with the name like a line of the file, and takes the others as they are. */
    void addOption(List<String> arguments) {
        String first = arguments.get(0).substring(2);
        List<String> words = first.matches("(?s)[^\\s=]*=.*")
                ? List.of(first.split("=", 2))
                : parse(
                        new String(
                                first.getBytes(StandardCharsets.UTF_8),
                                StandardCharsets.ISO_8859_1),
                        COMMAND_LINE,
                        DirectiveReader::words,
                        problems);
        if (!words.isEmpty()) {
            add(
                    Directive.of(
                            Stream.concat(words.stream(), arguments.stream().skip(1))
                                    .toList(),
                            COMMAND_LINE),
                    0);
        }
    }

    void addFile(String file, String namedBy) {
        lines(file, namedBy, DirectiveReader::words, problems).forEach(line -> add(line, 0));
    }

    private void add(Directive directive, int depth) {
        switch (directive.name()) {
            case "dir" -> enter(directive);
            case "include" -> include(directive, depth);
            default -> all.add(directive);
        }
    }

    private void enter(Directive directive) {
        if (directive.arguments().size() != 1 || directive.value().isEmpty()) {
            problems.add(
                    directive.describe("needs a directory; put one that has spaces in quotes"));
            return;
        }
        dir = dir.resolve(directive.value());
        try {
            dir = dir.toRealPath();
        } catch (NoSuchFileException e) {
            missingDir = missingDir == null ? dir : missingDir;
        } catch (IOException e) {
            problems.add(directive.describe(
                    dir + " cannot be entered: " + FileProblem.whyAndWhatToDo(e)));
        }
    }

    private void include(Directive include, int depth) {
        if (depth == INCLUDE_DEPTH_MAX) {
            throw new IllegalArgumentException(
                    include.describe("is nested too deeply; does a file include itself?"));
        }
        String given = include.value();
        if (include.arguments().size() != 1) {
            problems.add(include.describe("takes one path; put one that has spaces in quotes"));
            return;
        }
        try {
            for (Path file : PathPattern.hasWildcard(given)
                    ? PathPattern.files(dir, given)
                    : List.of(dir.resolve(given))) {
                lines(file.toString(), include + " ", DirectiveReader::words, problems)
                        .forEach(line -> add(line, depth + 1));
            }
        } catch (IOException e) {
            problems.add(
                    include.describe(given + " cannot be read: " + FileProblem.whyAndWhatToDo(e)));
        }
    }

    /** Returns the lines of an {@code aclfile}. Redis splits those at spaces only, so quotes are part of a password. */
    static List<Directive> linesOfAclFile(Directive aclfile, Problems problems) {
        return lines(
                aclfile.value(),
                aclfile + " ",
                line -> Stream.of(line.split(" "))
                        .map(String::trim)
                        .filter(word -> !word.isEmpty())
                        .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                        .toList(),
                problems);
    }

    /** Splits a line that has one character for each byte. */
    @FunctionalInterface
    private interface Syntax {
        List<byte[]> words(String line) throws RespProtocolException;
    }

    private static List<byte[]> words(String line) throws RespProtocolException {
        return InlineCommand.words(line.getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns the lines of a file that are not empty or comments.
     *
     * @param namedBy starts the message if the file cannot be read
     */
    private static List<Directive> lines(
            String file, String namedBy, Syntax syntax, Problems problems) {
        List<String> lines;
        try (InputStream in = TextInput.skipBom(Files.newInputStream(Path.of(file)))) {
            byte[] bytes = in.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new IOException("it is too large for a configuration");
            }
            // One character for each byte, because comments may be in any encoding.
            lines = new String(bytes, StandardCharsets.ISO_8859_1)
                    .lines()
                    .map(String::trim)
                    .toList();
        } catch (IOException e) {
            problems.add(namedBy + file + " cannot be read: " + FileProblem.whyAndWhatToDo(e));
            return List.of();
        }
        List<Directive> directives = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String source = file + ", line " + (i + 1);
            List<String> words = lines.get(i).startsWith("#")
                    ? List.of()
                    : parse(lines.get(i), source, syntax, problems);
            if (!words.isEmpty()) {
                directives.add(Directive.of(words, source));
            }
        }
        return directives;
    }

    /** Returns no words if the line is malformed. */
    private static List<String> parse(
            String line, String source, Syntax syntax, Problems problems) {
        try {
            List<String> words = new ArrayList<>();
            for (byte[] word : syntax.words(line)) {
                words.add(StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(word))
                        .toString());
            }
            return words;
        } catch (RespProtocolException e) {
            problems.add(source + ": a quote is not closed, or not followed by a space");
        } catch (CharacterCodingException e) {
            problems.add(source + ": this is not UTF-8; save the file in that encoding");
        }
        return List.of();
    }
}
