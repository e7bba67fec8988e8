package io.ringkv.http;

import io.ringkv.protocol.keys.KeyText;

import java.util.HexFormat;

/**
 * Encodes a scan cursor so that percent-encoding does not change it, and it works whether or not a client encodes it. A
 * byte that is special in URLs becomes a tilde and two hex digits.
 */
final class UrlCursor {
    private static final String EMPTY_KEY = "~";

    private UrlCursor() {}

    /** @param cursor in the text protocol's format */
    static String of(String cursor) {
        StringBuilder text = new StringBuilder();
        for (byte b : KeyText.parse(cursor)) {
            if (b > 0 && Character.isLetterOrDigit(b) || "-._:/".indexOf(b) >= 0) {
                text.append((char) b);
            } else {
                text.append('~').append(HexFormat.of().toHexDigits(b));
            }
        }
        return text.isEmpty() ? EMPTY_KEY : text.toString();
    }

    /** Returns the cursor in the text protocol's format. */
    static String parse(String given) {
        return KeyText.of(
                given.equals(EMPTY_KEY)
                        ? new byte[0]
                        : KeyText.parse(given.replaceAll("~(?=\\p{XDigit}{2})", "%")));
    }
}
