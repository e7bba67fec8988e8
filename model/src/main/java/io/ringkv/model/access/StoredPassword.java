package io.ringkv.model.access;

import io.ringkv.hashing.Digests;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A password as servers store it: PBKDF2 of its SHA-256. It is never sent to clients, which see the {@link #label}.
 *
 * @param salt in hexadecimal digits, like the hash
 */
public record StoredPassword(int rounds, String salt, String hash) {
    private static final String PREFIX = "pbkdf2:";
    private static final String LABEL_PREFIX = "stored:";
    private static final int LABEL_DIGITS = 16;
    private static final int ROUNDS_MAX = 10_000_000;
    private static final Pattern ENCODED =
            Pattern.compile(PREFIX + "([1-9][0-9]{0,7}):([0-9a-f]{32}):([0-9a-f]{64})");

    static boolean isEncoded(String text) {
        return text.startsWith(PREFIX);
    }

    static boolean isLabel(String text) {
        return text.startsWith(LABEL_PREFIX);
    }

    /** Throws IllegalArgumentException if the text is not a stored password. */
    static StoredPassword parse(String text) {
        var parts = ENCODED.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > ROUNDS_MAX) {
            throw new IllegalArgumentException("not a stored password");
        }
        return new StoredPassword(Integer.parseInt(parts.group(1)), parts.group(2), parts.group(3));
    }

    public String text() {
        return PREFIX + rounds + ':' + salt + ':' + hash;
    }

    /** Returns an identifier for this password that cannot be used to test guesses. */
    public String label() {
        return LABEL_PREFIX
                + Digests.sha256Hex(text().getBytes(StandardCharsets.UTF_8))
                        .substring(0, LABEL_DIGITS);
    }

    @Override
    public String toString() {
        return label();
    }
}
