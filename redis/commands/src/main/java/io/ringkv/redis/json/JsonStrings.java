package io.ringkv.redis.json;

import io.ringkv.redis.collection.JsonText;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The escapes of strings in stored documents and in replies, which are those that Redis writes. */
final class JsonStrings {
    private static final String ESCAPED = "\"\\\b\f\n\r\t";
    private static final String ESCAPES = "\"\\bfnrt";

    private JsonStrings() {}

    static JsonText quote(String string) {
        return new JsonText(('"' + escape(string) + '"').getBytes(StandardCharsets.UTF_8));
    }

    static String escape(String string) {
        StringBuilder text = new StringBuilder(0);
        int plainFrom = 0;
        int at = 0;
        while (at < string.length()) {
            int character = string.codePointAt(at);
            // UTF-8 cannot encode half of a surrogate pair.
            boolean isHalf =
                    character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
            if (character < ' ' || character == '"' || character == '\\' || isHalf) {
                int shortEscape = ESCAPED.indexOf(character);
                text.append(string, plainFrom, at).append('\\');
                text.append(
                        shortEscape < 0
                                ? "u" + HexFormat.of().toHexDigits((char) character)
                                : ESCAPES.charAt(shortEscape));
                plainFrom = at + 1;
            }
            at += Character.charCount(character);
        }
        return plainFrom == 0 ? string : text.append(string, plainFrom, at).toString();
    }

    /** Whether a backslash and this character are one of the escapes that are written. */
    static boolean isShortEscape(int character) {
        return character >= 0 && ESCAPES.indexOf(character) >= 0;
    }

    /** The escapes must be valid. */
    static String unescape(String text) {
        StringBuilder string = new StringBuilder(0);
        int plainFrom = 0;
        for (int at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', plainFrom)) {
            char escape = text.charAt(at + 1);
            string.append(text, plainFrom, at);
            plainFrom = at + (escape == 'u' ? 6 : 2);
            string.append(
                    switch (escape) {
                        case 'u' -> (char) HexFormat.fromHexDigits(text, at + 2, plainFrom);
                        case '/' -> escape;
                        default -> ESCAPED.charAt(ESCAPES.indexOf(escape));
                    });
        }
        return plainFrom == 0
                ? text
                : string.append(text, plainFrom, text.length()).toString();
    }
}
