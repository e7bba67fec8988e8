package io.ringkv.server.redis;

import io.ringkv.protocol.access.RedisParameter;
import io.ringkv.redis.wire.InlineCommand;
import io.ringkv.redis.wire.RespProtocolException;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.Problems;
import io.ringkv.runtime.text.TextInput;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads directives in the syntax of Redis, from files and from a command line. Later ones override earlier ones. */
final class DirectiveReader {
    private static final int INCLUDE_DEPTH_MAX = 16;
    private static final int FILE_BYTES_MAX = 16 << 20;
    private static final String COMMAND_LINE = "the command line";

    private final Problems problems;
    private final List<Directive> all = new ArrayList<>();

    DirectiveReader(Problems problems) {
        this.problems = problems;
    }

    List<Directive> directives() {
        return all;
    }

    /**
     * Separates the options of Redis from RingKV's. One takes all words up to the next that starts with two dashes.
     *
     * @param isOwn whether RingKV has an option of this name, which then keeps its meaning
     * @param found receives the options of Redis
     * @return the other arguments
     */
    static String[] separate(String[] args, Predicate<String> isOwn, Consumer<Directive> found) {
        List<String> own = new ArrayList<>();
        int next = 0;
        while (next < args.length) {
            String word = args[next++];
            List<String> words =
                    new ArrayList<>(List.of(word.replaceFirst("^--", "").split("[ =]", 2)));
            String name = words.get(0).toLowerCase(Locale.ROOT);
            if (!word.startsWith("--") || isOwn.test("--" + name) || !RedisParameter.exists(name)) {
                own.add(word);
                continue;
            }
            // A password may start with dashes.
            if (words.size() == 1 && next < args.length && name.equals("requirepass")) {
                words.add(args[next++]);
            }
            while (next < args.length && !args[next].startsWith("--")) {
                words.add(args[next++]);
            }
            found.accept(Directive.of(words, COMMAND_LINE));
        }
        return own.toArray(String[]::new);
    }

    void add(Directive directive) {
        add(directive, 0);
    }

    void addFile(String file, String namedBy) {
        lines(file, namedBy, problems).forEach(this::add);
    }

    private void add(Directive directive, int depth) {
        if (!directive.name().equals("include")) {
            all.add(directive);
        } else if (depth == INCLUDE_DEPTH_MAX) {
            throw new IllegalArgumentException(
                    directive.describe("is nested too deeply; does a file include itself?"));
        } else {
            for (String file : matches(directive)) {
                lines(file, directive + " ", problems).forEach(line -> add(line, depth + 1));
            }
        }
    }

    private List<String> matches(Directive include) {
        String given = include.value();
        int nameAt = Math.max(given.lastIndexOf('/'), given.lastIndexOf(File.separatorChar)) + 1;
        if (!given.substring(nameAt).matches(".*[*?\\[].*")) {
            return List.of(given);
        }
        List<String> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(
                Path.of(given.substring(0, nameAt)), given.substring(nameAt))) {
            found.forEach(file -> files.add(file.toString()));
        } catch (NoSuchFileException e) {
            // As in Redis, a pattern need not match anything.
        } catch (IOException e) {
            problems.add(
                    include.describe(given + " cannot be read: " + FileProblem.whyAndWhatToDo(e)));
        }
        Collections.sort(files);
        return files;
    }

    /**
     * Returns the lines of a file that are not empty or comments.
     *
     * @param namedBy starts the message if the file cannot be read
     */
    static List<Directive> lines(String file, String namedBy, Problems problems) {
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
            try {
                if (!lines.get(i).isEmpty() && !lines.get(i).startsWith("#")) {
                    directives.add(Directive.of(words(lines.get(i)), source));
                }
            } catch (RespProtocolException e) {
                problems.add(source + ": a quote is not closed, or not followed by a space");
            } catch (CharacterCodingException e) {
                problems.add(source + ": this is not UTF-8; save the file in that encoding");
            }
        }
        return directives;
    }

    private static List<String> words(String line)
            throws RespProtocolException, CharacterCodingException {
        List<String> words = new ArrayList<>();
        for (byte[] word : InlineCommand.words(line.getBytes(StandardCharsets.ISO_8859_1))) {
            words.add(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(word))
                    .toString());
        }
        return words;
    }
}
