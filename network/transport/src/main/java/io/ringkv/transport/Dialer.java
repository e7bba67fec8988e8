package io.ringkv.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.transport.tls.HandshakeGate;
import io.ringkv.transport.tls.HandshakeProblem;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Opens connections, trying each address of a host name in turn. Names are resolved on other threads, because a slow
 * name server must not block the event loop. The connection is notified of the result on the loop, and never before
 * {@link #dial} has returned.
 */
final class Dialer implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;

    private final EventLoop loop;
    private final Bootstrap bootstrap;
    private final AddressOrder order = new AddressOrder();
    private Outgoing tlsPolicy = Outgoing.PLAIN;
    /** Each lookup has its own thread, so a lookup that hangs delays no other. */
    private final ExecutorService resolvers =
            Executors.newCachedThreadPool(new DefaultThreadFactory("names", true));

    /** The callbacks that wait for each name; for the event loop thread only. */
    private final Map<String, List<Consumer<List<InetAddress>>>> waiting = new HashMap<>();

    Dialer(EventLoop loop, Sockets sockets) {
        this.loop = loop;
        this.bootstrap = new Bootstrap()
                .group(loop)
                .channel(sockets.channel())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, Connection.WATER_MARK);
    }

    /** Sets the TLS policy for new connections. */
    void useTls(Outgoing outgoing) {
        tlsPolicy = outgoing;
    }

    Outgoing tlsPolicy() {
        return tlsPolicy;
    }

    void dial(String host, int port, OutboundConnection connection) {
        Consumer<List<InetAddress>> connect = addresses -> {
            if (addresses.isEmpty()) {
                connection.failed("its name cannot be resolved");
            } else {
                tryNext(order.of(addresses, port), host, connection);
            }
        };
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal == null) {
            lookUp(host, connect);
        } else {
            connect.accept(List.of(literal));
        }
    }

    private void lookUp(String host, Consumer<List<InetAddress>> callback) {
        List<Consumer<List<InetAddress>>> others = waiting.get(host);
        if (others != null) {
            others.add(callback);
            return;
        }
        waiting.put(host, new ArrayList<>(List.of(callback)));
        resolvers.execute(() -> {
            List<InetAddress> addresses = AddressOrder.lookUp(host);
            loop.execute(() -> Objects.requireNonNull(waiting.remove(host))
                    .forEach(waiter -> waiter.accept(addresses)));
        });
    }

    private void tryNext(
            Deque<InetSocketAddress> remaining, String host, OutboundConnection connection) {
        tlsPolicy.protectionTo(host, remaining.element().getPort()).whenComplete((tls, failure) -> {
            ChannelHandler first = tls == null ? connection : tlsInitializer(tls, host, connection);
            loop.execute(() -> {
                if (failure == null) {
                    open(first, remaining, host, connection);
                } else {
                    connection.failed(HandshakeProblem.why(failure, host));
                }
            });
        });
    }

    private ChannelHandler tlsInitializer(
            SslHandler tls, String host, OutboundConnection connection) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                HandshakeGate.install(
                        channel, tls, failure -> handshakeFailed(failure, host, connection));
                channel.pipeline().addLast(connection);
            }
        };
    }

    private void handshakeFailed(Throwable failure, String host, OutboundConnection connection) {
        Reply refusal = tlsPolicy.refusal(failure);
        if (refusal == null) {
            connection.failed(HandshakeProblem.why(failure, host));
        } else {
            connection.refused(refusal);
        }
    }

    private void open(
            ChannelHandler first,
            Deque<InetSocketAddress> remaining,
            String host,
            OutboundConnection connection) {
        InetSocketAddress to = remaining.remove();
        order.connecting(to);
        ChannelFuture connecting =
                bootstrap.clone().handler(withShard(first, connection.shard())).connect(to);
        connecting.addListener(done -> loop.execute(() -> {
            if (done.isSuccess()) {
                order.connected(to);
            } else if (remaining.isEmpty() || connection.closing()) {
                connection.failed(describeFailure(done.cause()));
            } else {
                tryNext(remaining, host, connection);
            }
        }));
    }

    private static ChannelHandler withShard(ChannelHandler first, int shard) {
        if (shard == OutboundConnection.ANY_SHARD) {
            return first;
        }
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline().addLast(requestingShard(shard), first);
            }
        };
    }

    /** Returns the first handler of an outbound connection to a shard. */
    private static ChannelHandler requestingShard(int shard) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelActive(ChannelHandlerContext context) {
                ChannelFuture unused = context.writeAndFlush(context.alloc()
                        .ioBuffer(2)
                        .writeByte(OutboundConnection.SHARD_MARKER)
                        .writeByte(shard));
                context.fireChannelActive();
                context.pipeline().remove(this);
            }
        };
    }

    private static String describeFailure(@Nullable Throwable cause) {
        if (cause instanceof ConnectTimeoutException) {
            return ClientNetwork.TIMEOUT_REASON;
        }
        return cause instanceof NoRouteToHostException
                ? "there is no route to it"
                : "it refuses connections";
    }

    @Override
    public void close() {
        resolvers.shutdownNow();
    }
}
