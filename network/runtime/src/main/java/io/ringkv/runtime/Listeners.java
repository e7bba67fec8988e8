package io.ringkv.runtime;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ServerChannel;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.SocketProtocolFamily;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.ringkv.model.access.AnonymousAccess;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.transport.Connection;
import io.ringkv.transport.Sockets;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.spi.SelectorProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The listening sockets of an event loop. New connections are distributed among the loops of its {@link ProcessShards}. */
final class Listeners {
    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    /** A client that does not fit retries only after a second or more. The kernel may allow fewer. */
    private static final int BACKLOG = 65_535;

    /** With Netty's 16, a busy event loop takes seconds for a full backlog, as when all clients reconnect after a failover. */
    private static final int ACCEPTS_PER_ITERATION = 256;

    private final Sockets sockets;
    private final Connections own;
    private final List<Channel> listening = new CopyOnWriteArrayList<>();
    private final List<Path> socketFiles = new CopyOnWriteArrayList<>();

    Listeners(Sockets sockets, Connections own) {
        this.sockets = sockets;
        this.own = own;
    }

    /**
     * Returns the port. Connections wait in the backlog until the loop's actor runs.
     *
     * @param onlyIpv4 without it, the wildcard address also accepts IPv6
     */
    int bind(String host, int port, boolean onlyIpv4, ClientPort offered) throws IOException {
        ServerBootstrap server = new ServerBootstrap().option(ChannelOption.SO_REUSEADDR, true);
        if (!onlyIpv4) {
            server.channel(sockets.serverChannel());
        } else if (usesEpoll()) {
            server.channelFactory((ChannelFactory<ServerChannel>)
                    () -> new EpollServerSocketChannel(SocketProtocolFamily.INET));
        } else {
            server.channelFactory((ChannelFactory<ServerChannel>) () -> new NioServerSocketChannel(
                    SelectorProvider.provider(), SocketProtocolFamily.INET));
        }
        ChannelFuture bound = bind(server, new InetSocketAddress(host, port), offered);
        if (bound.cause() != null) {
            throw cannotListen(host, port, offered, bound.cause());
        }
        return portOf(bound.channel());
    }

    void bind(UnixSocket socket, PortKind kind) throws IOException {
        // The permissions of the file decide who may connect.
        ClientPort offered =
                new ClientPort(kind, "", "", AnonymousAccess.ANYBODY, null, socket.file());
        try {
            socket.create(path -> {
                ChannelFuture bound = usesEpoll()
                        ? bind(
                                new ServerBootstrap().channel(EpollServerDomainSocketChannel.class),
                                new DomainSocketAddress(path.toString()),
                                offered)
                        : bind(
                                new ServerBootstrap().channel(NioServerDomainSocketChannel.class),
                                UnixDomainSocketAddress.of(path),
                                offered);
                if (bound.cause() != null) {
                    throw new IOException(bound.cause().getMessage(), bound.cause());
                }
            });
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on " + socket.file() + ": " + FileProblem.why(e)
                            + "; check --unixsocket",
                    e);
        }
        socketFiles.add(socket.file());
    }

    private boolean usesEpoll() {
        return sockets.serverChannel() != NioServerSocketChannel.class;
    }

    private ChannelFuture bind(ServerBootstrap server, SocketAddress address, ClientPort offered) {
        ChannelFuture bound = server.group(own.loop())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new ServerChannelRecvByteBufAllocator()
                                .respectMaybeMoreData(false)
                                .maxMessagesPerRead(ACCEPTS_PER_ITERATION))
                .option(ChannelOption.AUTO_READ, false)
                .handler(distributor(offered))
                .childHandler(initializer(own, offered))
                .bind(address)
                .awaitUninterruptibly();
        if (bound.isSuccess()) {
            listening.add(bound.channel());
            own.loop().execute(this::acceptIfRunning);
        }
        return bound;
    }

    /** Call it after the loop has closed the sockets. */
    void deleteSocketFiles() {
        for (Path file : socketFiles) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                LOG.warn("cannot delete {}: {}", file, FileProblem.why(e));
            }
        }
    }

    private ChannelHandler distributor(ClientPort offered) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                ServerLoop other = own.shards().nextForClient();
                if (other == null) {
                    context.fireChannelRead(accepted);
                    return;
                }
                Channel channel = (Channel) accepted;
                channel.pipeline().addLast(initializer(other.connections(), offered));
                // A registration that fails closes the channel.
                ChannelFuture unused = other.connections().loop().register(channel);
            }
        };
    }

    private static ChannelHandler initializer(Connections owner, ClientPort offered) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
                channel.config().setOption(ChannelOption.TCP_NODELAY, true);
                channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
                channel.config().setWriteBufferWaterMark(Connection.WATER_MARK);
                Sockets.probeWhenIdle(channel);
                AcceptedConnection accepted = owner.accept(channel, offered);
                if (accepted != null && offered.kind() == PortKind.MAIN) {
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

    private static IOException cannotListen(
            String host, int port, ClientPort offered, Throwable cause) {
        String option = offered.portOption();
        String message = String.valueOf(cause.getMessage());
        boolean isInUse = message.contains("in use");
        boolean isBadAddress = cause instanceof BindException || message.contains("assign");
        String why = isInUse
                ? "another process listens there; stop it, or choose another " + option
                : isBadAddress
                        ? "this machine has no such address, or it is not allowed (" + message
                                + "); check " + offered.hostOption() + " and " + option
                        : message;
        return new IOException("cannot listen on " + host + ":" + port + ": " + why, cause);
    }
}
