package io.ringkv.runtime.tls;

import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.protocol.Reply;
import io.ringkv.transport.tls.ClientTls;
import io.ringkv.transport.tls.HandshakeProblem;
import io.ringkv.transport.tls.Identity;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Mutual TLS between servers, with certificates that are derived from the cluster secret. The certificates are created
 * on first use, and not on the event loop thread.
 */
final class PeerTls implements Outgoing {
    /**
     * The SNI name that a server sends when it dials another one, by which the accepting server distinguishes it from
     * clients. All server certificates have this name, because whoever knows the secret could issue one for any other
     * name anyway.
     */
    static final String NAME = "server.ringkv.internal";

    private static final Logger LOG = LoggerFactory.getLogger("io.ringkv.transport");

    private record Certificates(SslContext accepting, ClientTls dialing) {}

    private final String secret;
    private final RefusedServers refused;
    private final boolean always;
    private final Executor thread;
    /** The servers that have rejected a plaintext connection. All later connections to them use TLS. */
    private final Set<String> serversRequiringTls = ConcurrentHashMap.newKeySet();

    private @Nullable CompletableFuture<Certificates> cached;

    /** @param always whether every server is dialled with TLS, and not only those that require it */
    PeerTls(String secret, boolean always, Executor thread) {
        this.secret = secret;
        this.refused = new RefusedServers();
        this.always = always;
        this.thread = thread;
    }

    private synchronized CompletableFuture<Certificates> certificates() {
        if (cached == null) {
            cached = CompletableFuture.supplyAsync(this::create, thread);
        }
        return cached;
    }

    private Certificates create() {
        try {
            ClusterCa authority = ClusterCa.of(secret);
            Identity own = authority.issue(NAME);
            SslContext accepting = SslContextBuilder.forServer(own.key(), own.chain())
                    .sslProvider(ServerTls.provider())
                    .trustManager(authority.certificate())
                    .clientAuth(ClientAuth.REQUIRE)
                    .protocols("TLSv1.3")
                    .build();
            return new Certificates(accepting, ClientTls.of(List.of(authority.certificate()), own));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Completes with the TLS context for connections from other servers. */
    CompletionStage<SslContext> accepting() {
        return certificates().thenApply(Certificates::accepting);
    }

    /** Returns a handler that logs servers with a different secret. */
    ChannelHandler mismatchLogger() {
        return refused.newHandler();
    }

    private boolean needsTls(String host, int port) {
        return always || serversRequiringTls.contains(host + ":" + port);
    }

    /** Returns the connection, wrapped in TLS if necessary. This blocks, so it must not run on an event loop. */
    Socket wrap(Socket connected, String host, int port) throws IOException {
        return needsTls(host, port)
                ? certificates().join().dialing().wrap(connected, NAME, port)
                : connected;
    }

    @Override
    public CompletionStage<@Nullable SslHandler> protectionTo(String host, int port) {
        return needsTls(host, port)
                ? certificates()
                        .thenApply(
                                all -> new SslHandler(all.dialing().newEngine(NAME, port), thread))
                : PLAIN.protectionTo(host, port);
    }

    @Override
    public @Nullable Reply refusal(@Nullable Throwable failure) {
        return HandshakeProblem.isSecretMismatch(failure) ? ClusterSecret.REFUSAL : null;
    }

    @Override
    public boolean refusedPlain(String host, int port) {
        if (serversRequiringTls.add(host + ":" + port)) {
            LOG.info("{}:{} requires TLS; all later connections to it will use it", host, port);
        }
        return true;
    }
}
