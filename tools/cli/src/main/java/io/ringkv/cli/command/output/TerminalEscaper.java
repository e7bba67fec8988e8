package io.ringkv.cli.command.output;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.runtime.text.WhiteSpace;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;

/**
 * Makes text safe for a terminal. Control characters could move the cursor, change colours or set the window title, so
 * they are escaped as in the text protocol's quoted strings. Newlines and tabs are kept.
 */
public final class TerminalEscaper {
    private TerminalEscaper() {}

    /** Returns bytes as escaped text. If they are not valid UTF-8, each non-ASCII byte is escaped. */
    public static String escape(byte[] bytes) {
        try {
            return escape(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            StringBuilder shown = new StringBuilder();
            String text = new String(bytes, ISO_8859_1);
            text.chars().forEach(c -> append(shown, c, c > '~'));
            return shown.toString();
        }
    }

    /** Returns the bytes to write: escaped for a terminal, and unchanged for a file or a pipe. */
    public static byte[] escapeIf(boolean toTerminal, byte[] bytes) {
        return toTerminal ? escape(bytes).getBytes(UTF_8) : bytes;
    }

    public static String escape(String text) {
        StringBuilder shown = new StringBuilder();
        text.codePoints().forEach(c -> append(shown, c, c == 0x7F || c >= 0x80 && c < 0xA0));
        return shown.toString();
    }

    /** Formats a key for a message. The key is quoted if it has escapes, or leading or trailing white space. */
    public static String key(String key) {
        String shown = escape(key).replace("\t", "\\t").replace("\n", "\\n");
        return shown.equals(key) && key.equals(WhiteSpace.strip(key)) ? key : '"' + shown + '"';
    }

    private static void append(StringBuilder shown, int c, boolean mustEscape) {
        if (mustEscape || c < ' ' && c != '\n' && c != '\t') {
            HexFormat.of().toHexDigits(shown.append("\\x"), (byte) c);
        } else {
            shown.appendCodePoint(c);
        }
    }
}
