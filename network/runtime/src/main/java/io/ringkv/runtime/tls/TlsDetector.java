package io.ringkv.runtime.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Detects from the first byte of a connection whether the peer uses TLS. */
public final class TlsDetector extends ChannelInboundHandlerAdapter {
    /** A pipeline event: this connection is plaintext, but the server requires TLS. */
    public static final Object PLAIN_REFUSED = new Object();

    /** The first byte of a TLS handshake. No request starts with it. */
    private static final int HANDSHAKE = 0x16;

    private final ServerTls tls;

    TlsDetector(ServerTls tls) {
        this.tls = tls;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (bytes.isReadable() && bytes.getByte(bytes.readerIndex()) == HANDSHAKE) {
            context.pipeline().addAfter(context.name(), null, new CertificateSelector(tls));
        } else if (tls.isRequired()) {
            context.fireUserEventTriggered(PLAIN_REFUSED);
        }
        context.fireChannelRead(bytes);
        context.pipeline().remove(this);
    }
}
