package io.ringkv.grpc;

import io.ringkv.transport.tls.ChangingFiles;
import io.ringkv.transport.tls.Identity;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/** The server certificate of the gRPC port. It is reloaded when its files change, and applies to new connections. */
final class PortCertificate extends X509ExtendedKeyManager {
    private static final String ALIAS = "port";

    private final ChangingFiles<Identity> reloader;

    PortCertificate(Path certificate, Path key) throws IOException {
        reloader = new ChangingFiles<>(List.of(certificate, key), content -> {
            try {
                Identity identity = Identity.read(content[0], content[1]);
                if (!identity.suitsBoringSsl()) {
                    throw new IOException(
                            key + " is a key of type " + identity.key().getAlgorithm()
                                    + ", which the gRPC port cannot serve; use an RSA or ECDSA key");
                }
                return identity;
            } catch (GeneralSecurityException | IllegalArgumentException e) {
                throw new IOException(Identity.problem(certificate, key, e), e);
            }
        });
    }

    /** @param thread polls the files for changes */
    void watch(ScheduledExecutorService thread) {
        reloader.watch(thread);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return keyType.equals(getPrivateKey(ALIAS).getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return chooseEngineServerAlias(keyType, issuers, null);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String name) {
        return reloader.current().chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String name) {
        return reloader.current().key();
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
