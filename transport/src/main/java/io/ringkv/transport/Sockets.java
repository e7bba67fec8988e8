package io.ringkv.transport;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;

import java.net.InetSocketAddress;
import java.net.SocketAddress;

/** The best socket implementation on this machine: epoll on Linux, the JDK's NIO elsewhere. */
public record Sockets(
        IoHandlerFactory ioHandlers,
        Class<? extends ServerChannel> serverChannel,
        Class<? extends Channel> channel) {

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
        return Epoll.isAvailable()
                ? new Sockets(
                        EpollIoHandler.newFactory(),
                        EpollServerSocketChannel.class,
                        EpollSocketChannel.class)
                : new Sockets(
                        NioIoHandler.newFactory(),
                        NioServerSocketChannel.class,
                        NioSocketChannel.class);
    }
}
