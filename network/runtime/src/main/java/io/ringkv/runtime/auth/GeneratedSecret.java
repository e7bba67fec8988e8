package io.ringkv.runtime.auth;

import java.util.regex.Pattern;

/** A cluster secret that a server has generated. Its form shows that it is too random to be guessed. */
public final class GeneratedSecret {
    private static final String PREFIX = "ringkv-";
    private static final int RANDOM_BYTES = 24;
    private static final Pattern FORM =
            Pattern.compile(PREFIX + "[0-9a-f]{" + 2 * RANDOM_BYTES + "}");

    private GeneratedSecret() {}

    public static String create() {
        return PREFIX + PasswordHash.randomHex(RANDOM_BYTES);
    }

    public static boolean matches(String secret) {
        return FORM.matcher(secret).matches();
    }
}
