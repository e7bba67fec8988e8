package io.ringkv.protocol.codec;

import io.ringkv.protocol.record.Bytes;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A cursor over the words of one line, bare or quoted, for both requests and replies. Reused from line to line. After
 * {@link #next}, the word is a range of the line, or a separate array if it had to be unquoted.
 */
final class Words {
    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private byte[] bytes = new byte[0];
    private int at;
    private int end;
    private int wordFrom;
    private int wordTo;
    private byte @Nullable [] unquoted;

    void start(byte[] line, int from, int to) {
        bytes = line;
        at = from;
        end = to;
        unquoted = null;
    }

    byte[] bytes() {
        return bytes;
    }

    int at() {
        return at;
    }

    int end() {
        return end;
    }

    void moveTo(int position) {
        at = position;
    }

    /** Skips spaces. Returns whether a word follows. */
    boolean more() {
        while (at < end && bytes[at] == ' ') {
            at++;
        }
        return at < end;
    }

    boolean startsWith(char c) {
        return at < end && bytes[at] == c;
    }

    /** Whether an option starts here, or the {@code --} that ends the options. */
    boolean startsWithDashes() {
        return at + 1 < end && bytes[at] == '-' && bytes[at + 1] == '-';
    }

    /** Reads a word, which is quoted if it starts with a quote. Returns false if its quotes are malformed. */
    boolean next() {
        if (startsWith('"')) {
            return quoted();
        }
        bare();
        return true;
    }

    /** Reads up to the next space, and treats quotes as ordinary characters. */
    void bare() {
        unquoted = null;
        wordFrom = at;
        at = skipVisible(bytes, at, end);
        while (at < end && bytes[at] != ' ') {
            at++;
        }
        wordTo = at;
    }

    /** Skips visible ASCII characters eight at a time (SWAR), and so may stop before their end. */
    static int skipVisible(byte[] line, int from, int to) {
        int position = from;
        for (; position + Long.BYTES <= to; position += Long.BYTES) {
            long eight = Bytes.getLong(line, position);
            // Only a byte from '!' to '~' keeps its highest bit clear in both results.
            if (((eight - '!' * EACH_BYTE | eight + EACH_BYTE) & HIGH_BITS) != 0) {
                break;
            }
        }
        return position;
    }

    /** Returns the word in a separate array. */
    byte[] copy() {
        byte[] decoded = unquoted;
        return decoded != null ? decoded : Arrays.copyOfRange(bytes, wordFrom, wordTo);
    }

    String text() {
        byte[] decoded = unquoted;
        return decoded != null
                ? new String(decoded, StandardCharsets.UTF_8)
                : new String(bytes, wordFrom, wordTo - wordFrom, StandardCharsets.UTF_8);
    }

    /** Returns where the last bare word begins; {@link #wordTo} returns where it ends. */
    int wordFrom() {
        return wordFrom;
    }

    int wordTo() {
        return wordTo;
    }

    boolean wasQuoted() {
        return unquoted != null;
    }

    /**
     * Reads {@code "..."} with its escapes. The quotes must be closed, and a space or the end of the line must follow.
     */
    private boolean quoted() {
        byte[] word = new byte[end - at];
        int length = 0;
        int i = at + 1;
        while (i < end && bytes[i] != '"') {
            if (bytes[i] != '\\') {
                word[length++] = bytes[i++];
                continue;
            }
            int value = escape(i + 1);
            if (value < 0) {
                return false;
            }
            word[length++] = (byte) value;
            i += bytes[i + 1] == 'x' ? 4 : 2;
        }
        if (i >= end || i + 1 < end && bytes[i + 1] != ' ') {
            return false;
        }
        unquoted = Arrays.copyOf(word, length);
        at = i + 1;
        return true;
    }

    private int escape(int i) {
        if (i >= end) {
            return -1;
        }
        return switch (bytes[i]) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case '0' -> 0;
            case '"' -> '"';
            case '\\' -> '\\';
            case 'x' -> i + 2 < end ? hex(bytes[i + 1]) << 4 | hex(bytes[i + 2]) : -1;
            default -> -1;
        };
    }

    /** Returns the value of a hex digit, or -1, which stays negative when shifted. */
    private static int hex(byte digit) {
        return Character.digit(digit, 16);
    }
}
