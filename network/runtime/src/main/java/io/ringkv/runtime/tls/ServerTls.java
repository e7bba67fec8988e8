package io.ringkv.runtime.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.ringkv.runtime.process.DaemonThreads;
import io.ringkv.runtime.process.ListenOptions.Tls;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;

import javax.net.ssl.SSLException;

/**
 * The TLS setup of one server process. Client connections use its configured certificate, if it has one; connections
 * between servers use certificates derived from the cluster secret, if there is one.
 */
public final class ServerTls implements AutoCloseable {
    /** Polls the certificate files and runs the expensive handshake tasks, so that no request waits for them. */
    private final ScheduledExecutorService thread = DaemonThreads.scheduler("tls");

    private final @Nullable ServerCertificate certificate;
    private final @Nullable PeerTls peers;
    private final boolean required;

    private ServerTls(@Nullable Tls options, boolean required, String secret) throws IOException {
        this.required = required;
        certificate = options == null ? null : ServerCertificate.open(options, thread);
        peers = secret.isEmpty() ? null : new PeerTls(secret, required, thread);
    }

    /**
     * @param options null if TLS is disabled for clients
     * @param secret the cluster secret; empty if there is none
     * @throws IOException if the files cannot be read, or have no matching certificate and key
     */
    public static ServerTls open(@Nullable Tls options, String secret) throws IOException {
        return new ServerTls(options, options != null && options.required(), secret);
    }

    /** Returns the setup of a process that only connects to servers. */
    public static ServerTls forDialing(boolean required, String secret) throws IOException {
        return new ServerTls(null, required, secret);
    }

    /**
     * Returns BoringSSL if it loads, because the JDK's TLS needs more CPU. The library is loaded only when TLS is
     * needed.
     */
    static SslProvider provider() {
        return OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
    }

    /** Returns the first handler of an accepted connection, which detects TLS from the first byte. */
    public ChannelHandler newDetector() {
        return new TlsDetector(this);
    }

    /** Returns the TLS policy for connections to other servers. */
    public Outgoing outgoing() {
        return peers == null ? Outgoing.PLAIN : peers;
    }

    /** Wraps a blocking connection to another server in TLS, if necessary. */
    public Socket wrap(Socket connected, String host, int port) throws IOException {
        return peers == null ? connected : peers.wrap(connected, host, port);
    }

    /** Whether connections without TLS are refused. */
    boolean isRequired() {
        return required;
    }

    /** Returns the handlers that observe the result of a handshake with this SNI name. */
    List<ChannelHandler> handshakeObservers(@Nullable String name) {
        if (peers != null && isPeer(name)) {
            return List.of(peers.mismatchLogger());
        }
        return certificate != null && certificate.authenticatesUsers()
                ? List.of(new CertifiedUser.Finder())
                : List.of();
    }

    private boolean isPeer(@Nullable String name) {
        return PeerTls.NAME.equals(name) && peers != null;
    }

    /** Completes with the TLS context for this SNI name; fails if there is no certificate for it. */
    CompletionStage<SslContext> contextFor(@Nullable String name) {
        if (peers != null && isPeer(name)) {
            return peers.accepting();
        }
        return certificate == null
                ? CompletableFuture.failedStage(new SSLException("no certificate for clients"))
                : CompletableFuture.completedStage(certificate.context());
    }

    SslHandler newHandler(SslContext context, ByteBufAllocator alloc) {
        return context.newHandler(alloc, thread);
    }

    /** Returns when the certificate for clients expires; null if there is none. */
    public @Nullable Instant certificateExpiry() {
        return certificate == null ? null : certificate.expiresAt();
    }

    /** Reloads the certificate files now, which otherwise happens every few seconds. */
    public void reload() {
        if (certificate != null) {
            certificate.reload();
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
