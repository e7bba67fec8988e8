package io.ringkv.client;

import io.ringkv.transport.tls.ClientTls;
import io.ringkv.transport.tls.Identity;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The TLS configuration for all connections of a client. Each server must present a certificate for the host name that
 * the client connects to. Files are read once, by the method that is given them.
 */
public final class Tls {
    private final @Nullable List<X509Certificate> authorities;
    private final @Nullable Identity identity;

    private Tls(@Nullable List<X509Certificate> authorities, @Nullable Identity identity) {
        this.authorities = authorities;
        this.identity = identity;
    }

    /** Trusts the CAs in the JVM's default trust store. */
    public static Tls system() {
        return new Tls(null, null);
    }

    /**
     * Trusts only the certificates in a PEM file, and certificates signed by them.
     *
     * @throws IOException if the file cannot be read, or has no certificate
     */
    public static Tls trusting(Path authorities) throws IOException {
        byte[] file = Files.readAllBytes(authorities);
        try {
            return new Tls(Identity.certificates(file), null);
        } catch (GeneralSecurityException e) {
            throw new IOException(
                    authorities + " has no certificate that can be read; give a PEM file", e);
        }
    }

    /**
     * Returns a copy that presents a client certificate, which servers may map to a user.
     *
     * @param certificate a PEM file with the certificate chain
     * @param key a PEM file with its private key, unencrypted and in PKCS #8
     * @throws IOException if the files cannot be read, or do not match
     */
    public Tls with(Path certificate, Path key) throws IOException {
        byte[] chain = Files.readAllBytes(certificate);
        byte[] secret = Files.readAllBytes(key);
        try {
            return new Tls(authorities, Identity.read(chain, secret));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(Identity.problem(certificate, key, e), e);
        }
    }

    /** Returns the TLS context that the connections of one client share. */
    public ClientTls protection() {
        return ClientTls.of(authorities, identity);
    }

    @Override
    public String toString() {
        return "TLS" + (identity == null ? "" : " with the " + identity);
    }
}
