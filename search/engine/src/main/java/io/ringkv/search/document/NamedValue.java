package io.ringkv.search.document;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A value of a key as a client gets it.
 *
 * @param isNumber whether it is a JSON number, or that of a numeric field
 */
public record NamedValue(String name, byte[] text, boolean isNumber) {
    /** The memory of a value besides its name and its text. */
    public static final int BYTES = 96;

    /** Marks a name that is not UTF-8, and has one character for each byte. No UTF-8 text has half a surrogate pair. */
    private static final char BINARY = '\ud800';

    /** Returns the name of a hash field, from which {@link #nameBytes} gets any bytes back. */
    public static String nameOf(byte[] field) {
        String text = new String(field, StandardCharsets.UTF_8);
        return text.indexOf('\ufffd') < 0
                        || Arrays.equals(field, text.getBytes(StandardCharsets.UTF_8))
                ? text
                : BINARY + new String(field, StandardCharsets.ISO_8859_1);
    }

    public byte[] nameBytes() {
        return name.isEmpty() || name.codePointAt(0) != BINARY
                ? name.getBytes(StandardCharsets.UTF_8)
                : name.substring(1).getBytes(StandardCharsets.ISO_8859_1);
    }
}
