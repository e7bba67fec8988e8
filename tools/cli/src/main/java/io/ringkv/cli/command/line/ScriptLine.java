package io.ringkv.cli.command.line;

import io.ringkv.runtime.text.Utf8;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Helpers that inspect a raw input line, for example for {@code exit}, comments and blank lines. */
final class ScriptLine {
    private ScriptLine() {}

    /** Whether the line is empty or a comment. White space before it has been skipped already. */
    static boolean isIgnored(byte[] line) {
        return lengthWithoutLineEnding(line) == 0 || line[0] == '#';
    }

    /**
     * Returns the length of a leading program name with its space; usually 0. Lines copied from a command line have
     * one, as in {@code kv get k} and {@code bin/kv get k}.
     */
    static int programPrefixLength(byte[] line) {
        int end = 0;
        while (end < line.length && line[end] != ' ' && line[end] != '\n') {
            end++;
        }
        boolean hasFirstWord = end >= 2 && end < line.length && line[end] == ' ';
        boolean program = hasFirstWord
                && line[end - 1] == 'v'
                && line[end - 2] == 'k'
                && (end == 2 || line[end - 3] == '/');
        return program ? end + 1 : 0;
    }

    /** Removes a leading {@code kv} from a typed line. */
    static String stripProgramPrefix(String line) {
        byte[] bytes = line.stripLeading().getBytes(StandardCharsets.UTF_8);
        int program = programPrefixLength(bytes);
        return program == 0
                ? line
                : new String(bytes, program, bytes.length - program, StandardCharsets.UTF_8);
    }

    /** Describes why the line is not valid UTF-8, as in a file with another encoding; null if it is valid. */
    static @Nullable String encodingProblem(byte[] line) {
        String problem = Utf8.problem(line);
        return problem == null ? null : "the line " + problem;
    }

    /**
     * Whether the line seems to announce a data block. Without the block's length, the start of the next line cannot be
     * found.
     */
    static boolean mayAnnounceBlock(byte[] line) {
        return new String(line, StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT)
                .contains("length=");
    }

    static String firstWord(byte[] line) {
        String text = new String(line, StandardCharsets.ISO_8859_1).strip();
        int end = text.indexOf(' ');
        return end < 0 ? text : text.substring(0, end);
    }

    static int lengthWithoutLineEnding(byte[] line) {
        int length = line.length;
        length -= length > 0 && line[length - 1] == '\n' ? 1 : 0;
        return length > 0 && line[length - 1] == '\r' ? length - 1 : length;
    }

    /** Whether the line is {@code exit}, with or without an exit code. */
    static boolean isExit(byte[] line) {
        return firstWord(line).equals("exit");
    }

    /** Returns the text after {@code exit}, which may be empty. */
    static String exitStatus(byte[] line) {
        return new String(line, StandardCharsets.ISO_8859_1)
                .strip()
                .substring("exit".length())
                .strip();
    }
}
