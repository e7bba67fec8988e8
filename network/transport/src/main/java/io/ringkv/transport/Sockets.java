package io.ringkv.transport;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** The best socket implementation on this machine: epoll on Linux, the JDK's NIO elsewhere. */
public record Sockets(
        Class<? extends ServerChannel> serverChannel, Class<? extends Channel> channel) {

    /** Formats an address as {@code host:port}. */
    public static String text(SocketAddress address) {
        return address instanceof InetSocketAddress inet
                ? NetUtil.toSocketAddressString(inet)
                : String.valueOf(address);
    }

    /** A blocked client or a subscriber sends nothing, so only keepalive probes show that its machine is gone. */
    public static void probeWhenIdle(Channel channel) {
        if (channel instanceof EpollSocketChannel socket) {
            socket.config().setTcpKeepIdle(60).setTcpKeepIntvl(20).setTcpKeepCnt(3);
        }
    }

    static Sockets best() {
        return hasIoHandlers() && Epoll.isAvailable()
                ? new Sockets(EpollServerSocketChannel.class, EpollSocketChannel.class)
                : new Sockets(NioServerSocketChannel.class, NioSocketChannel.class);
    }

    /** Returns an event loop for these sockets. */
    @SuppressWarnings("deprecation")
    EventLoop newEventLoop(DefaultThreadFactory threads) {
        if (hasIoHandlers()) {
            return IoThread.of(threads, channel != NioSocketChannel.class);
        }
        // Only in this interface does next() have the same return type in Netty 4.1 and 4.2.
        EventLoopGroup group = new NioEventLoopGroup(1, threads);
        return group.next();
    }

    /** Whether Netty is 4.2 or later. An application can give the Java library an older one, as Spring Boot 3 does. */
    private static boolean hasIoHandlers() {
        try {
            Class.forName("io.netty.channel.IoHandler");
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
