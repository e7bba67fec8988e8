package io.ringkv.runtime.auth;

import io.ringkv.model.access.StoredPassword;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An LRU cache of successful password checks, so that these passwords are not hashed again. Its keys are HMACs, which
 * are useless without a secret that exists only in the memory of this process.
 */
final class VerifiedPasswordCache {
    private static final int ENTRIES_MAX = 10_000;
    private static final String HMAC = "HmacSHA256";

    private final Mac mac;
    private final Map<String, StoredPassword> entries = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, StoredPassword> eldest) {
            return size() > ENTRIES_MAX;
        }
    };

    VerifiedPasswordCache() {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        try {
            mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JVM supports " + HMAC, e);
        }
    }

    /** Returns the cache key of a login attempt. */
    String keyOf(String user, byte[] digest) {
        mac.update(digest);
        return HexFormat.of().formatHex(mac.doFinal(user.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the stored password that this attempt matched before; null if there is none. */
    @Nullable
    StoredPassword find(String attempt) {
        return entries.get(attempt);
    }

    void add(String attempt, StoredPassword matched) {
        entries.put(attempt, matched);
    }
}
