package io.ringkv.runtime.tls;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.AbstractSniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;

import org.jspecify.annotations.Nullable;

/**
 * Selects the certificate for a new TLS connection by its SNI name: the one for other servers, or the one for clients.
 */
final class CertificateSelector extends AbstractSniHandler<SslContext> {
    private static final int CLIENT_HELLO_BYTES_MAX = 64 << 10;
    private static final long HANDSHAKE_MILLIS_MAX = 10_000;
    /** The fatal alert {@code unrecognized_name}. */
    private static final byte[] UNRECOGNIZED_NAME_ALERT = {21, 3, 3, 0, 2, 2, 112};

    private final ServerTls tls;

    CertificateSelector(ServerTls tls) {
        super(CLIENT_HELLO_BYTES_MAX, HANDSHAKE_MILLIS_MAX);
        this.tls = tls;
    }

    @Override
    protected Future<SslContext> lookup(ChannelHandlerContext context, @Nullable String name) {
        Promise<SslContext> found = context.executor().newPromise();
        tls.contextFor(name).whenComplete((sslContext, failure) -> {
            if (failure == null) {
                found.setSuccess(sslContext);
            } else {
                found.setFailure(failure);
            }
        });
        return found;
    }

    @Override
    protected void onLookupComplete(
            ChannelHandlerContext context, @Nullable String name, Future<SslContext> found) {
        if (context.isRemoved()) {
            // The peer has disconnected meanwhile.
            return;
        }
        if (found.isSuccess()) {
            tls.handshakeObservers(name)
                    .forEach(observer ->
                            context.pipeline().addAfter(context.name(), null, observer));
            context.pipeline().replace(this, null, tls.newHandler(found.getNow(), context.alloc()));
        } else {
            context.writeAndFlush(Unpooled.wrappedBuffer(UNRECOGNIZED_NAME_ALERT))
                    .addListener(ChannelFutureListener.CLOSE);
        }
    }
}
