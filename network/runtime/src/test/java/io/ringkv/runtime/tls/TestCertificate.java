package io.ringkv.runtime.tls;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;

import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A new certificate that can sign others, and can be written as PEM files for servers and clients. */
public final class TestCertificate {
    private static final Duration VALID = Duration.ofDays(2);

    private final X509Certificate certificate;
    private final KeyPair keys;

    private TestCertificate(X509Certificate certificate, KeyPair keys) {
        this.certificate = certificate;
        this.keys = keys;
    }

    /** Returns a self-signed certificate for localhost. */
    public static TestCertificate make() throws Exception {
        return authority("localhost");
    }

    /** Like {@link #make()}, with an Ed25519 key. */
    public static TestCertificate ed25519() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        return make(new X500Name("CN=localhost"), keys, keys, "localhost", VALID);
    }

    public static TestCertificate authority(String name) throws Exception {
        KeyPair keys = newKeys();
        return make(new X500Name("CN=" + name), keys, keys, name, VALID);
    }

    /** Returns a new certificate that is signed by this one. */
    public TestCertificate sign(String name) throws Exception {
        return sign(name, VALID);
    }

    /** @param valid the validity period, which starts one day ago */
    public TestCertificate sign(String name, Duration valid) throws Exception {
        X500Name own = new X500Name(certificate.getSubjectX500Principal().getName());
        return make(own, keys, newKeys(), name, valid);
    }

    private static KeyPair newKeys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static TestCertificate make(
            X500Name signer, KeyPair signing, KeyPair keys, String name, Duration valid)
            throws Exception {
        Instant from = Instant.now().minus(Duration.ofDays(1));
        GeneralNames names = name.equals("localhost")
                ? new GeneralNames(new GeneralName[] {
                    new GeneralName(GeneralName.dNSName, name),
                    new GeneralName(GeneralName.iPAddress, "127.0.0.1")
                })
                : new GeneralNames(new GeneralName(GeneralName.dNSName, name));
        var builder = new JcaX509v3CertificateBuilder(
                        signer,
                        new BigInteger(120, new SecureRandom()),
                        Date.from(from),
                        Date.from(from.plus(valid)),
                        new X500Name("CN=" + name),
                        keys.getPublic())
                .addExtension(Extension.subjectAlternativeName, false, names)
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        var made = builder.build(new JcaContentSignerBuilder(
                        signing.getPrivate().getAlgorithm().equals("EC")
                                ? "SHA256withECDSA"
                                : "Ed25519")
                .build(signing.getPrivate()));
        return new TestCertificate(new JcaX509CertificateConverter().getCertificate(made), keys);
    }

    /** Writes the certificate as PEM, and returns the file. */
    public Path writeCertificate(Path file) throws Exception {
        return write(file, "CERTIFICATE", certificate.getEncoded());
    }

    public Path writeKey(Path file) throws IOException {
        return write(file, "PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    private static Path write(Path file, String what, byte[] bytes) throws IOException {
        return Files.writeString(
                file,
                "-----BEGIN " + what + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes)
                        + "\n-----END " + what + "-----\n");
    }

    /** Returns a client context that trusts only this certificate, and presents none. */
    public SSLContext trusted() throws IOException, GeneralSecurityException {
        return trusted(null);
    }

    /** @param clientCertificate the client certificate to present */
    public SSLContext trusted(@Nullable TestCertificate clientCertificate)
            throws IOException, GeneralSecurityException {
        KeyStore trustStore = KeyStore.getInstance("PKCS12");
        trustStore.load(null, null);
        trustStore.setCertificateEntry("one", certificate);
        TrustManagerFactory trust =
                TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trustStore);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                clientCertificate == null ? null : clientCertificate.keyManagers(),
                trust.getTrustManagers(),
                null);
        return context;
    }

    private KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
        char[] password = "changeit".toCharArray();
        KeyStore own = KeyStore.getInstance("PKCS12");
        own.load(null, null);
        own.setKeyEntry("own", keys.getPrivate(), password, new Certificate[] {certificate});
        KeyManagerFactory factory =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(own, password);
        return factory.getKeyManagers();
    }
}
