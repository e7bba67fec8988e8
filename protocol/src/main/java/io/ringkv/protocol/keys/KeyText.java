package io.ringkv.protocol.keys;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Percent-encodes keys for use in an option or a field. Printable ASCII is unchanged, and any other byte is a percent
 * sign with two hex digits.
 */
public final class KeyText {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** The first character of a numeric cursor, as Redis clients use. No encoded key starts with it. */
    public static final char NUMERIC_CURSOR_PREFIX = '#';

    /** Stands for the empty key, because an empty cursor means the start of a scan. */
    private static final String EMPTY = "%EMPTY";

    private static final int NAME_BYTES_MAX = 200;

    private KeyText() {}

    public static String of(byte[] key) {
        StringBuilder text = new StringBuilder(key.length);
        for (byte b : key) {
            if (b > ' ' && b <= '~' && b != '%' && b != NUMERIC_CURSOR_PREFIX) {
                text.append((char) b);
            } else {
                text.append('%').append(HEX.toHexDigits(b));
            }
        }
        return key.length == 0 ? EMPTY : text.toString();
    }

    /** Names a key and its database. A long key is cut short. */
    public static String forMessage(long database, byte[] key) {
        String text = key.length > NAME_BYTES_MAX
                ? of(Arrays.copyOf(key, NAME_BYTES_MAX)) + "..."
                : of(key);
        return database == 0 ? text : text + " in database " + database;
    }

    /** Decodes a key. A percent sign without two hex digits is taken literally, since users may type it. */
    public static byte[] parse(String text) {
        byte[] typed = text.equals(EMPTY) ? new byte[0] : text.getBytes(StandardCharsets.UTF_8);
        byte[] key = new byte[typed.length];
        int length = 0;
        for (int i = 0; i < typed.length; i++) {
            boolean escaped = typed[i] == '%'
                    && i + 2 < typed.length
                    && HexFormat.isHexDigit(typed[i + 1])
                    && HexFormat.isHexDigit(typed[i + 2]);
            if (escaped) {
                key[length++] = (byte) (HexFormat.fromHexDigit(typed[i + 1]) << 4
                        | HexFormat.fromHexDigit(typed[i + 2]));
                i += 2;
            } else {
                key[length++] = typed[i];
            }
        }
        return Arrays.copyOf(key, length);
    }
}
