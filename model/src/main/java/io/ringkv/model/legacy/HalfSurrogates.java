package io.ringkv.model.legacy;

import java.util.HexFormat;

/**
 * Finds halves of surrogate pairs in JSON text, which can have them only as escapes. Redis and Valkey refuse them, and so
 * do the commands here. But release 0.4.0 stored such documents, and they must remain usable.
 */
public final class HalfSurrogates {
    private static final int ESCAPE_BYTES = 6;

    private HalfSurrogates() {}

    public static boolean areIn(byte[] text) {
        int at = 0;
        while (at < text.length) {
            if (text[at] != '\\') {
                at++;
            } else if (!Character.isSurrogate(escapedAt(text, at))) {
                at += 2;
            } else if (Character.isSurrogatePair(
                    escapedAt(text, at), escapedAt(text, at + ESCAPE_BYTES))) {
                at += 2 * ESCAPE_BYTES;
            } else {
                return true;
            }
        }
        return false;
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
