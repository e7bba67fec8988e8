package io.ringkv.runtime;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.ringkv.transport.Connection;
import io.ringkv.transport.Sockets;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The listening sockets of an event loop. New connections are distributed among the loops of its {@link ShardGroup}. */
final class Listeners {
    /** A client that does not fit retries only after a second or more. The kernel may allow fewer. */
    private static final int BACKLOG = 65_535;

    /** With Netty's 16, a busy event loop takes seconds for a full backlog, as when all clients reconnect after a failover. */
    private static final int ACCEPTS_PER_ITERATION = 256;

    private final Sockets sockets;
    private final Connections own;
    private final List<Channel> listening = new CopyOnWriteArrayList<>();

    Listeners(Sockets sockets, Connections own) {
        this.sockets = sockets;
        this.own = own;
    }

    /** Returns the port. Connections wait in the backlog until the loop's actor runs. */
    int bind(String host, int port, PortKind kind) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(own.loop())
                .channel(sockets.serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator()
                                .respectMaybeMoreData(false)
                                .maxMessagesPerRead(ACCEPTS_PER_ITERATION))
                .option(ChannelOption.AUTO_READ, false)
                .handler(distributor(kind))
                .childHandler(initializer(own, kind))
                .bind(host, port)
                .awaitUninterruptibly();
        Throwable cause = bound.cause();
        if (cause != null) {
            throw cannotListen(host, port, kind.option(), cause);
        }
        listening.add(bound.channel());
        own.loop().execute(this::acceptIfRunning);
        return portOf(bound.channel());
    }

    private ChannelHandler distributor(PortKind kind) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                ServerLoop other = own.shards().nextForClient();
                if (other == null) {
                    context.fireChannelRead(accepted);
                    return;
                }
                Channel channel = (Channel) accepted;
                channel.pipeline().addLast(initializer(other.connections(), kind));
                // A registration that fails closes the channel.
                ChannelFuture unused = other.connections().loop().register(channel);
            }
        };
    }

    private static ChannelHandler initializer(Connections owner, PortKind kind) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
                channel.config().setOption(ChannelOption.TCP_NODELAY, true);
                channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
                channel.config().setWriteBufferWaterMark(Connection.WATER_MARK);
                Sockets.probeWhenIdle(channel);
                AcceptedConnection accepted = owner.accept(channel, kind);
                if (accepted != null && kind == PortKind.MAIN) {
                    channel.pipeline().addFirst(new ShardSelector(accepted, owner));
                }
            }
        };
    }

    /** For the event loop thread only. */
    void acceptIfRunning() {
        if (own.turns().running()) {
            listening.forEach(server -> server.config().setAutoRead(true));
        }
    }

    /** Returns -1 before the first {@link #bind}. */
    int firstPort() {
        return listening.isEmpty() ? -1 : portOf(listening.get(0));
    }

    private static int portOf(Channel server) {
        return ((InetSocketAddress) server.localAddress()).getPort();
    }

    private static IOException cannotListen(String host, int port, String option, Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        boolean isInUse = message.contains("in use");
        boolean isBadAddress = cause instanceof BindException || message.contains("assign");
        String why = isInUse
                ? "another process listens there; stop it, or choose another " + option
                : isBadAddress
                        ? "this machine has no such address, or it is not allowed (" + message
                                + "); check --host and " + option
                        : message;
        return new IOException("cannot listen on " + host + ":" + port + ": " + why, cause);
    }
}
