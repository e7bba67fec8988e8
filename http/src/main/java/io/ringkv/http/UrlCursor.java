package io.ringkv.http;

import io.ringkv.protocol.keys.KeyText;

import java.util.HexFormat;

/**
 * The cursor of a list of keys in a form that URLs leave alone, so that it works whether or not a client encodes it. A byte that
 * means something in a URL is a tilde with two hex digits.
 */
final class UrlCursor {
    private UrlCursor() {}

    /** @param cursor as the protocol writes it */
    static String of(String cursor) {
        StringBuilder text = new StringBuilder();
        for (byte b : KeyText.parse(cursor)) {
            if (b > 0 && Character.isLetterOrDigit(b) || "-._:/".indexOf(b) >= 0) {
                text.append((char) b);
            } else {
                text.append('~').append(HexFormat.of().toHexDigits(b));
            }
        }
        return text.toString();
    }

    /** Returns the cursor as the protocol writes it. */
    static String parse(String given) {
        return KeyText.of(KeyText.parse(given.replaceAll("~(?=\\p{XDigit}{2})", "%")));
    }
}
