package io.ringkv.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.security.GeneralSecurityException;
import java.util.List;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Stored passwords and the certificates of released servers were derived by the JDK. */
class Pbkdf2Test {
    static List<String> secrets() {
        return List.of("s3cret", "gr\u00fc\u00df \ud83d\udd11", "longer than a block ".repeat(9));
    }

    @ParameterizedTest
    @MethodSource("secrets")
    void derives_the_same_bytes_as_the_jdk(String secret) throws GeneralSecurityException {
        byte[] salt = {1, 2, -3};
        byte[] expected = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(secret.toCharArray(), salt, 100, 384))
                .getEncoded();

        assertThat(Pbkdf2.derive(secret, salt, 100, 384)).isEqualTo(expected);
    }
}
