package io.ringkv.transport.tls;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The certificate chain and private key with which one side of a connection authenticates itself.
 *
 * @param chain its own certificate first, then the CA certificates up to one that the peer trusts
 * @param key the private key of the first certificate
 */
public record Identity(List<X509Certificate> chain, PrivateKey key)
        implements ChangingFiles.Certified {
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");

    /** Copies the chain. */
    public Identity {
        chain = List.copyOf(chain);
    }

    /**
     * Reads two PEM files. Fails if the key does not match the certificate, which the JDK would detect only in a
     * handshake.
     */
    public static Identity read(byte[] certificates, byte[] key) throws GeneralSecurityException {
        List<X509Certificate> chain = certificates(certificates);
        return new Identity(chain, key(key, chain.get(0).getPublicKey()));
    }

    /** Reads all certificates of a PEM file; there is at least one. */
    public static List<X509Certificate> certificates(byte[] file) throws CertificateException {
        List<X509Certificate> all = new ArrayList<>();
        for (Certificate one : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(file))) {
            all.add((X509Certificate) one);
        }
        if (all.isEmpty()) {
            throw new CertificateException("the certificate file contains no certificate");
        }
        return all;
    }

    @Override
    public Instant end() {
        return chain.get(0).getNotAfter().toInstant();
    }

    /** Whether Netty's BoringSSL can serve this key; it cannot with Ed25519. */
    public boolean suitsBoringSsl() {
        return List.of("RSA", "EC").contains(key.getAlgorithm());
    }

    private static PrivateKey key(byte[] file, PublicKey publicKey)
            throws GeneralSecurityException {
        Matcher pem = PRIVATE_KEY.matcher(new String(file, StandardCharsets.ISO_8859_1));
        if (!pem.find()) {
            throw new InvalidKeyException("the key file contains no private key");
        }
        PrivateKey key = KeyFactory.getInstance(publicKey.getAlgorithm())
                .generatePrivate(
                        new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem.group(1))));
        Signature signature = Signature.getInstance(
                switch (publicKey.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> publicKey.getAlgorithm();
                });
        signature.initSign(key);
        // Java 17 cannot verify an EdDSA signature of an empty message.
        signature.update(publicKey.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(publicKey.getEncoded());
        if (!signature.verify(signed)) {
            throw new InvalidKeyException("the key does not match the certificate");
        }
        return key;
    }

    /** Says what is wrong with two files, and what to do. */
    public static String problem(Path certificates, Path key, Exception why) {
        return "no TLS with " + certificates + " and " + key + ": " + why.getMessage()
                + "; give PEM files with a certificate chain and its own key, unencrypted and in PKCS #8"
                + " (openssl pkcs8 -topk8 -nocrypt converts others)";
    }

    /** Omits the private key, which must never be logged. */
    @Override
    public String toString() {
        return "certificate of " + chain.get(0).getSubjectX500Principal();
    }
}
