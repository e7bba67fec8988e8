package io.ringkv.protocol.value;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Finds halves of surrogate pairs in JSON text, which can have them only as escapes. Redis and Valkey refuse them, and so
 * do the commands here. But release 0.4.0 stored such documents, and they must remain usable.
 */
public final class HalfSurrogates {
    private static final byte[] REPLACEMENT = "\\ufffd".getBytes(StandardCharsets.US_ASCII);
    private static final int ESCAPE_BYTES = REPLACEMENT.length;

    private HalfSurrogates() {}

    public static boolean areIn(byte[] text) {
        return find(text, 0) >= 0;
    }

    /** Returns a copy with the replacement character for each half. */
    public static byte[] replaced(byte[] text) {
        byte[] copy = text.clone();
        for (int at = find(copy, 0); at >= 0; at = find(copy, at)) {
            System.arraycopy(REPLACEMENT, 0, copy, at, ESCAPE_BYTES);
        }
        return copy;
    }

    /** Returns the position of the next half, or -1. */
    private static int find(byte[] text, int from) {
        int at = from;
        while (at < text.length) {
            if (text[at] != '\\') {
                at++;
            } else if (!Character.isSurrogate(escapedAt(text, at))) {
                at += 2;
            } else if (Character.isSurrogatePair(
                    escapedAt(text, at), escapedAt(text, at + ESCAPE_BYTES))) {
                at += 2 * ESCAPE_BYTES;
            } else {
                return at;
            }
        }
        return -1;
    }

    /** Returns the character of a hexadecimal escape, or 0 if there is none at this position. */
    private static char escapedAt(byte[] text, int at) {
        if (at + ESCAPE_BYTES > text.length || text[at] != '\\' || text[at + 1] != 'u') {
            return 0;
        }
        int character = 0;
        for (int i = at + 2; i < at + ESCAPE_BYTES; i++) {
            if (!HexFormat.isHexDigit(text[i])) {
                return 0;
            }
            character = character << 4 | HexFormat.fromHexDigit(text[i]);
        }
        return (char) character;
    }
}
