package io.ringkv.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.runtime.auth.GeneratedSecret;
import io.ringkv.runtime.auth.Pbkdf2;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.Collection;
import java.util.List;

@Tag("thorough")
class ClusterCaTest {
    /** From RFC 6979, A.2.5. */
    @Test
    void the_public_key_matches_the_test_vector() throws Exception {
        BigInteger number = new BigInteger(
                "C9AFA9D845BA75166B5C215767B1D6934E50C3DB36E89B127B8A622B120F6721", 16);
        KeyPair keys = ClusterCa.keyOf(number.subtract(BigInteger.ONE).toByteArray());
        ECPublicKey publicKey = (ECPublicKey) keys.getPublic();
        assertThat(publicKey.getW().getAffineX().toString(16).toUpperCase(java.util.Locale.ROOT))
                .isEqualTo("60FED4BA255A9D31C961EB74C6356D68C049B8923B61FA6CE669622E60F29FB6");
        assertThat(publicKey.getW().getAffineY().toString(16).toUpperCase(java.util.Locale.ROOT))
                .isEqualTo("7903FE1008B8BC99A41AE9E95628BC64F2F1B20C2D7E9F5177A3C294D4462299");
    }

    @Test
    void the_public_key_verifies_signatures_of_the_private_key() throws Exception {
        KeyPair keys = ClusterCa.keyOf(
                "any seed, which is long enough for it".getBytes(StandardCharsets.UTF_8));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(new byte[] {1, 2, 3});
        byte[] signed = signature.sign();
        signature.initVerify(keys.getPublic());
        signature.update(new byte[] {1, 2, 3});
        assertThat(signature.verify(signed)).isTrue();
    }

    @Test
    void only_certificates_from_the_same_secret_are_trusted() throws Exception {
        ClusterCa ca = ClusterCa.of("s3cret");
        ClusterCa otherCa = ClusterCa.of("guess");
        X509Certificate trusted = ClusterCa.of("s3cret").certificate();
        ca.issue("db-2.example").chain().get(0).verify(trusted.getPublicKey());
        X509Certificate foreign = otherCa.issue("db-2.example").chain().get(0);
        assertThatThrownBy(() -> foreign.verify(trusted.getPublicKey()))
                .isInstanceOf(SignatureException.class);
    }

    @Test
    void only_a_generated_secret_is_derived_in_one_round() throws Exception {
        String generated = GeneratedSecret.create();
        assertThat(ClusterCa.of(generated).certificate().getPublicKey())
                .isEqualTo(publicKeyOf(generated, 1));

        // The first is what the previous release generated.
        for (String other : List.of(generated.substring("ringkv-".length()), "ringkv-cafe")) {
            assertThat(ClusterCa.of(other).certificate().getPublicKey())
                    .isEqualTo(publicKeyOf(other, 210_000));
        }
    }

    private static PublicKey publicKeyOf(String secret, int rounds) throws Exception {
        byte[] salt = "ringkv metadata log".getBytes(StandardCharsets.US_ASCII);
        return ClusterCa.keyOf(Pbkdf2.derive(secret, salt, rounds, 384)).getPublic();
    }

    @Test
    void a_certificate_names_one_host() throws Exception {
        assertThat(namesOf("db-2.example")).containsExactly(List.of(2, "db-2.example"));
        assertThat(namesOf("10.0.0.7")).containsExactly(List.of(7, "10.0.0.7"));
        assertThat(namesOf("::1")).hasSize(1);
        String pod = "ringkv-0.ringkv." + "n".repeat(63) + ".svc";
        assertThat(namesOf(pod)).containsExactly(List.of(2, pod), List.of(2, "ringkv-0.ringkv"));
    }

    private static Collection<List<?>> namesOf(String host) throws Exception {
        return ClusterCa.of("s3cret").issue(host).chain().get(0).getSubjectAlternativeNames();
    }
}
