package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.text.TextLines;
import io.ringkv.runtime.text.Utf8;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Reads entries from lines with a key, a space and the value. Empty lines are skipped. */
final class LineEntries implements EntryReader {
    private static final int INSPECTED_BYTES = 2 * Limits.DEFAULT.keyBytesMax();
    private static final Pattern REDIS_COMMAND = Pattern.compile(
            "(?i:p?setex|[mh]?set(nx)?|hmset|[lr]push|[sz]add) \\S+ |SELECT [0-9]+$");
    private static final String OR_LINES = ", or --format=lines if the first word is a key";

    private final TextLines lines;
    private final boolean guessed;

    /**
     * @param guessed whether the format was inferred from the file name; lines that look like another format are then
     *     rejected
     */
    LineEntries(InputStream in, boolean guessed) throws IOException {
        this.lines = new TextLines(in);
        this.guessed = guessed;
    }

    @Override
    public @Nullable Request next() throws IOException {
        byte[] line = lines.nextBytes();
        while (line != null && isBlank(line)) {
            line = lines.nextBytes();
        }
        try {
            return line == null ? null : entry(line);
        } catch (IOException e) {
            throw new IOException("line " + lines.number() + ": " + e.getMessage(), e);
        }
    }

    private static boolean isBlank(byte[] line) {
        return IntStream.range(0, line.length).allMatch(i -> line[i] == ' ');
    }

    private Request entry(byte[] line) throws IOException {
        String start = new String(
                line, 0, Math.min(line.length, INSPECTED_BYTES), StandardCharsets.ISO_8859_1);
        int space = start.indexOf(' ');
        int tab = start.indexOf('\t');
        if (tab >= 0 && (space < 0 || guessed && tab < space)) {
            throw new IOException(
                    "a tab follows the key, where a space belongs; for columns with tabs,"
                            + " add a header with key and value, and --format=csv"
                            + (space < 0 ? "" : OR_LINES));
        }
        if (guessed && REDIS_COMMAND.matcher(start).lookingAt()) {
            throw new IOException("this looks like a Redis command; add --format=resp" + OR_LINES);
        }
        if (space < 1) {
            throw new IOException("a line needs a key of 1 to " + Limits.DEFAULT.keyBytesMax()
                    + " bytes, a space and the value");
        }
        return EntryFields.putOf(
                        Arrays.copyOf(line, space),
                        Arrays.copyOfRange(line, space + 1, line.length))
                .build();
    }

    /** Whether this key and value survive a round trip through this format. */
    static boolean canHold(byte[] key, byte[] value) {
        String name = new String(key, StandardCharsets.UTF_8);
        return key.length > 0
                && isOneLine(key)
                && isOneLine(value)
                && !name.contains(" ")
                && !name.startsWith("\uFEFF");
    }

    private static boolean isOneLine(byte[] text) {
        for (byte next : text) {
            if (next == '\n' || next == '\r' || next == 0) {
                return false;
            }
        }
        return Utf8.isValid(text);
    }
}
