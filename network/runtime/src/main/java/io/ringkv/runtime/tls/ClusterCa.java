package io.ringkv.runtime.tls;

import io.ringkv.protocol.view.KubernetesNames;
import io.ringkv.runtime.auth.GeneratedSecret;
import io.ringkv.runtime.auth.Pbkdf2;
import io.ringkv.transport.tls.Identity;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;

/**
 * The cluster's CA, which issues the certificates for mutual TLS between servers. The CA's key is derived from the
 * cluster secret alone. Every server can therefore act as the CA and issue its own certificate at each start. No
 * certificate has to be distributed, stored or renewed.
 */
public final class ClusterCa {
    /** The limit of X.509. Hosts are checked against the alternative names, which may be longer. */
    private static final int COMMON_NAME_MAX = 64;

    private static final String CURVE = "secp256r1";
    private static final int ROUNDS = 210_000;
    /** More bits than a key has, so that all keys are equally likely. */
    private static final int SEED_BITS = 384;

    /**
     * The salt and the CA name date from when only coordinators used this CA. They must not change, because all servers
     * need the same values.
     */
    private static final byte[] SALT = "ringkv metadata log".getBytes(StandardCharsets.US_ASCII);

    private static final X500Name CA_NAME = named("RingKV coordinators");

    /** The long validity tolerates wrong clocks. A certificate lives only as long as its process. */
    private static final Date NOT_BEFORE = Date.from(Instant.parse("2020-01-01T00:00:00Z"));

    private static final Date NOT_AFTER = Date.from(Instant.parse("2120-01-01T00:00:00Z"));

    /** The metadata log and the connections of both roles need the same CA, so a process derives it once. */
    private static @Nullable ClusterCa latest;

    private final String secret;
    private final PrivateKey signer;
    private final X509Certificate certificate;

    private ClusterCa(String secret) throws GeneralSecurityException, IOException {
        this.secret = secret;
        int rounds = GeneratedSecret.matches(secret) ? 1 : ROUNDS;
        KeyPair keys = keyOf(Pbkdf2.derive(secret, SALT, rounds, SEED_BITS));
        signer = keys.getPrivate();
        certificate =
                certificate(CA_NAME, keys, Extension.basicConstraints, new BasicConstraints(true));
    }

    /** Derives the CA. Unless the secret was generated, this is slow on purpose, because people choose weak ones. */
    public static synchronized ClusterCa of(String secret) throws IOException {
        try {
            if (latest == null || !latest.secret.equals(secret)) {
                latest = new ClusterCa(secret);
            }
            return latest;
        } catch (GeneralSecurityException e) {
            throw failure(e);
        }
    }

    private static IOException failure(Exception cause) {
        return new IOException(
                "cannot derive a certificate from the cluster secret: " + cause.getMessage(),
                cause);
    }

    /** Returns the CA certificate, which all servers trust. */
    public X509Certificate certificate() {
        return certificate;
    }

    /** Returns a new identity for a server that is reached at this host. */
    public Identity issue(String host) throws IOException {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            KeyPair own = generator.generateKeyPair();
            X509Certificate issued = certificate(
                    named(host.substring(0, Math.min(host.length(), COMMON_NAME_MAX))),
                    own,
                    Extension.subjectAlternativeName,
                    new GeneralNames(Stream.of(host, KubernetesNames.withoutNamespace(host))
                            .distinct()
                            .map(ClusterCa::alternativeName)
                            .toArray(GeneralName[]::new)));
            return new Identity(List.of(issued), own.getPrivate());
        } catch (GeneralSecurityException e) {
            throw failure(e);
        }
    }

    /** Derives a key pair from a seed. The JDK generates only random ones. */
    static KeyPair keyOf(byte[] seed) throws GeneralSecurityException {
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(new ECGenParameterSpec(CURVE));
        ECParameterSpec curve = parameters.getParameterSpec(ECParameterSpec.class);
        BigInteger orderMinusOne = curve.getOrder().subtract(BigInteger.ONE);
        BigInteger privateScalar = new BigInteger(1, seed).mod(orderMinusOne).add(BigInteger.ONE);
        ECPoint point = CustomNamedCurves.getByName(CURVE)
                .getG()
                .multiply(privateScalar)
                .normalize();
        java.security.spec.ECPoint publicPoint = new java.security.spec.ECPoint(
                point.getAffineXCoord().toBigInteger(), point.getAffineYCoord().toBigInteger());
        KeyFactory keys = KeyFactory.getInstance("EC");
        return new KeyPair(
                keys.generatePublic(new ECPublicKeySpec(publicPoint, curve)),
                keys.generatePrivate(new ECPrivateKeySpec(privateScalar, curve)));
    }

    private static X500Name named(String name) {
        return new X500NameBuilder().addRDN(BCStyle.CN, name).build();
    }

    private static GeneralName alternativeName(String host) {
        boolean literal = host.indexOf(':') >= 0 || host.matches("[0-9]+(\\.[0-9]+){3}");
        return new GeneralName(literal ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private X509Certificate certificate(
            X500Name subject, KeyPair keys, ASN1ObjectIdentifier extension, ASN1Encodable content)
            throws GeneralSecurityException, IOException {
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                CA_NAME,
                new BigInteger(120, new SecureRandom()),
                NOT_BEFORE,
                NOT_AFTER,
                subject,
                keys.getPublic());
        boolean isCritical = extension.equals(Extension.basicConstraints);
        try {
            builder.addExtension(extension, isCritical, content);
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(
                            new JcaContentSignerBuilder("SHA256withECDSA").build(signer)));
        } catch (CertIOException | OperatorCreationException e) {
            throw failure(e);
        }
    }
}
