package io.ringkv.runtime.auth;

import io.ringkv.model.access.PasswordRule;
import io.ringkv.model.access.StoredPassword;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Computes the salted password hashes that servers store. Each call takes tens of milliseconds on purpose. */
public final class PasswordHash {
    private static final int ROUNDS = 100_000;
    private static final int SALT_BYTES = 16;
    private static final int HASH_BITS = 256;
    private static final SecureRandom RANDOM = new SecureRandom();

    private PasswordHash() {}

    public static String newSalt() {
        return randomHex(SALT_BYTES);
    }

    /** Returns random bytes as hexadecimal digits. */
    public static String randomHex(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** @param digest the SHA-256 of the password */
    public static StoredPassword of(byte[] digest, String salt) {
        return of(digest, salt, ROUNDS);
    }

    /** For a long random password, which cannot be guessed however fast its hash is. */
    public static StoredPassword ofGenerated(String password) {
        return quick(PasswordRule.digestOf(password.getBytes(StandardCharsets.UTF_8)), newSalt());
    }

    /** Returns a hash that does not slow down guessing. */
    public static StoredPassword quick(byte[] digest, String salt) {
        return of(digest, salt, 1);
    }

    private static StoredPassword of(byte[] digest, String salt, int rounds) {
        HexFormat hex = HexFormat.of();
        byte[] hash = Pbkdf2.derive(hex.formatHex(digest), hex.parseHex(salt), rounds, HASH_BITS);
        return new StoredPassword(rounds, salt, hex.formatHex(hash));
    }

    /** Whether the digest matches the stored password. Takes as long for a wrong password as for the right one. */
    static boolean matches(StoredPassword stored, byte[] digest) {
        return MessageDigest.isEqual(
                stored.hash().getBytes(StandardCharsets.US_ASCII),
                of(digest, stored.salt(), stored.rounds())
                        .hash()
                        .getBytes(StandardCharsets.US_ASCII));
    }
}
