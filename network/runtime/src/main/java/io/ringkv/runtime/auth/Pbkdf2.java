package io.ringkv.runtime.auth;

import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;

import java.nio.charset.StandardCharsets;

/**
 * PBKDF2 with HMAC-SHA256. The JDK's implementation hashes the key again in every round, and takes three times as long
 * without the optimizing compiler, which coordinators lack.
 */
public final class Pbkdf2 {
    private Pbkdf2() {}

    public static byte[] derive(String secret, byte[] salt, int rounds, int bits) {
        PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new SHA256Digest());
        generator.init(secret.getBytes(StandardCharsets.UTF_8), salt, rounds);
        return ((KeyParameter) generator.generateDerivedParameters(bits)).getKey();
    }
}
