package io.ringkv.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.Collection;
import java.util.List;

class ClusterAuthorityTest {
    /** From RFC 6979, A.2.5. */
    @Test
    void a_key_is_the_one_that_belongs_to_its_number() throws Exception {
        BigInteger number = new BigInteger(
                "C9AFA9D845BA75166B5C215767B1D6934E50C3DB36E89B127B8A622B120F6721", 16);
        KeyPair keys = ClusterAuthority.keyOf(number.subtract(BigInteger.ONE).toByteArray());
        ECPublicKey open = (ECPublicKey) keys.getPublic();
        assertThat(open.getW().getAffineX().toString(16).toUpperCase(java.util.Locale.ROOT))
                .isEqualTo("60FED4BA255A9D31C961EB74C6356D68C049B8923B61FA6CE669622E60F29FB6");
        assertThat(open.getW().getAffineY().toString(16).toUpperCase(java.util.Locale.ROOT))
                .isEqualTo("7903FE1008B8BC99A41AE9E95628BC64F2F1B20C2D7E9F5177A3C294D4462299");
    }

    @Test
    void what_one_half_signs_the_other_half_knows() throws Exception {
        KeyPair keys = ClusterAuthority.keyOf(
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
    void whoever_has_the_secret_is_known_by_all_others_and_nobody_else_is() throws Exception {
        ClusterAuthority authority = ClusterAuthority.of("s3cret");
        ClusterAuthority stranger = ClusterAuthority.of("guess");
        X509Certificate known = ClusterAuthority.of("s3cret").certificate();
        authority.issue("db-2.example").chain().get(0).verify(known.getPublicKey());
        X509Certificate foreign = stranger.issue("db-2.example").chain().get(0);
        assertThatThrownBy(() -> foreign.verify(known.getPublicKey()))
                .isInstanceOf(SignatureException.class);
    }

    @Test
    void a_certificate_is_of_one_host() throws Exception {
        assertThat(namesOf("db-2.example")).containsExactly(List.of(2, "db-2.example"));
        assertThat(namesOf("10.0.0.7")).containsExactly(List.of(7, "10.0.0.7"));
        assertThat(namesOf("::1")).hasSize(1);
        String pod = "ringkv-0.ringkv." + "n".repeat(63) + ".svc";
        assertThat(namesOf(pod)).containsExactly(List.of(2, pod), List.of(2, "ringkv-0.ringkv"));
    }

    private static Collection<List<?>> namesOf(String host) throws Exception {
        return ClusterAuthority.of("s3cret")
                .issue(host)
                .chain()
                .get(0)
                .getSubjectAlternativeNames();
    }
}
