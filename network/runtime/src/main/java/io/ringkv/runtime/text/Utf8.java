package io.ringkv.runtime.text;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Checks whether bytes are text in UTF-8, and guesses the encoding of those that are not. */
public final class Utf8 {
    /** A superset of the printable characters of Latin-1, which older Windows programs write. */
    private static final Charset WINDOWS = Charset.forName("windows-1252");

    private static final String REPLACEMENT_CHARACTER = "\uFFFD";

    private static final int CHUNK_CHARS = 1_024;

    private Utf8() {}

    /** Returns what is wrong with a line, as a phrase that follows "line N"; null if the line is valid text. */
    public static @Nullable String problem(byte[] line) {
        int ascii = 0;
        while (ascii < line.length && line[ascii] > 0) {
            ascii++;
        }
        if (ascii == line.length) {
            return null;
        }
        if (line[ascii] == 0) {
            return "has a zero byte between its letters, as UTF-16 without a byte-order mark has;"
                    + " save it as UTF-8";
        }
        int validBytes = validPrefixLength(line);
        if (validBytes == line.length) {
            return null;
        }
        String letter = new String(line, validBytes, 1, WINDOWS);
        return String.format(
                        Locale.ROOT, "has the byte 0x%02X, which is not UTF-8", line[validBytes])
                + (letter.equals(REPLACEMENT_CHARACTER)
                        ? ""
                        : "; in Latin-1 and Windows-1252 it is '" + letter + "'")
                + "; save it as UTF-8";
    }

    /** Whether the bytes are valid UTF-8, which may include zero bytes. */
    public static boolean isValid(byte[] bytes) {
        for (byte next : bytes) {
            if (next < 0) {
                return validPrefixLength(bytes) == bytes.length;
            }
        }
        return true;
    }

    /** Returns the length of the longest prefix that is valid UTF-8. */
    private static int validPrefixLength(byte[] bytes) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(CHUNK_CHARS);
        while (decoder.decode(in, out, true).isOverflow()) {
            out.clear();
        }
        return in.position();
    }
}
