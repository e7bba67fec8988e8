package io.ringkv.runtime.tls;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.model.actor.RepeatedLogFilter;
import io.ringkv.transport.tls.HandshakeProblem;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetSocketAddress;

/**
 * Logs the addresses of servers that connect with a different cluster secret. A host that keeps trying is logged once.
 */
final class RefusedServers {
    private static final Logger LOG = LoggerFactory.getLogger("io.ringkv.transport");

    private final RepeatedLogFilter logFilter = new RepeatedLogFilter();

    /** Returns a handler that observes the result of one connection's handshake. */
    ChannelHandler newHandler() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                context.fireUserEventTriggered(event);
                if (event instanceof SslHandshakeCompletionEvent completion) {
                    if (!completion.isSuccess()
                            && context.channel().remoteAddress()
                                    instanceof InetSocketAddress from) {
                        failed(from.getAddress().getHostAddress(), completion.cause());
                    }
                    context.pipeline().remove(this);
                }
            }
        };
    }

    /** A server that rejects this one's certificate closes the connection at once, and its alert may never be read. */
    private synchronized void failed(String host, Throwable cause) {
        String what = (HandshakeProblem.isSecretMismatch(cause)
                        ? "refusing a server at " + host + ": "
                        : "a server at " + host
                                + " did not finish its TLS handshake; it has stopped, or ")
                + ClusterSecret.REFUSAL.text();
        if (logFilter.shouldLog(System.nanoTime(), what)) {
            LOG.warn(what);
        }
    }
}
