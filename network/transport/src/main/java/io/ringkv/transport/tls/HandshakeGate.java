package io.ringkv.transport.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

import java.util.function.Consumer;

/** Delays the {@code channelActive} event for the next handler until the TLS handshake has succeeded. */
public final class HandshakeGate extends ChannelInboundHandlerAdapter {
    private final Consumer<Throwable> failed;

    private HandshakeGate(Consumer<Throwable> failed) {
        this.failed = failed;
    }

    /**
     * Adds TLS to the channel's pipeline.
     *
     * @param failed receives the cause if the handshake fails
     */
    public static void install(Channel channel, SslHandler tls, Consumer<Throwable> failed) {
        channel.pipeline().addLast(tls).addLast(new HandshakeGate(failed));
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        // The event is fired once the handshake is complete.
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent completion)) {
            context.fireUserEventTriggered(event);
        } else if (completion.isSuccess()) {
            context.fireChannelActive();
            context.pipeline().remove(this);
        } else {
            failed.accept(completion.cause());
        }
    }
}
