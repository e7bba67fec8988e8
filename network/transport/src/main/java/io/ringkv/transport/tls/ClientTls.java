package io.ringkv.transport.tls;

import io.netty.handler.ssl.SslHandler;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * A client's TLS configuration: the CAs that it trusts, and its own certificate. Each server's host name is verified.
 */
public final class ClientTls implements Outgoing {
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final char[] NO_PASSWORD = new char[0];

    private final SSLContext context;

    private ClientTls(SSLContext context) {
        this.context = context;
    }

    /**
     * Creates the configuration that all connections of a client share.
     *
     * @param trustedCas the trusted CAs; null for the JVM's default trust store
     * @param identity the client certificate for servers that request one; null for none
     */
    public static ClientTls of(
            @Nullable List<X509Certificate> trustedCas, @Nullable Identity identity) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trustedCas == null ? null : storeOf(trustedCas));
            context.init(
                    identity == null ? null : keyManagers(identity),
                    trust.getTrustManagers(),
                    null);
            return new ClientTls(context);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JVM does not support TLS: " + e.getMessage(), e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static KeyStore storeOf(List<X509Certificate> trustedCas)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (int i = 0; i < trustedCas.size(); i++) {
            store.setCertificateEntry("authority" + i, trustedCas.get(i));
        }
        return store;
    }

    private static KeyManager[] keyManagers(Identity identity)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        store.setKeyEntry(
                "own", identity.key(), NO_PASSWORD, identity.chain().toArray(Certificate[]::new));
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        return keys.getKeyManagers();
    }

    /** Returns the TLS engine for one connection. The server's certificate must match this host. */
    public SSLEngine newEngine(String host, int port) {
        SSLEngine engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(withHostVerification(engine.getSSLParameters()));
        return engine;
    }

    /** Wraps a connected blocking socket in TLS, with the same checks as {@link #newEngine}. */
    public Socket wrap(Socket connected, String host, int port) throws IOException {
        SSLSocket secure =
                (SSLSocket) context.getSocketFactory().createSocket(connected, host, port, true);
        secure.setSSLParameters(withHostVerification(secure.getSSLParameters()));
        return secure;
    }

    private static SSLParameters withHostVerification(SSLParameters parameters) {
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setProtocols(PROTOCOLS);
        return parameters;
    }

    @Override
    public CompletionStage<@Nullable SslHandler> protectionTo(String host, int port) {
        return CompletableFuture.completedStage(new SslHandler(newEngine(host, port)));
    }
}
