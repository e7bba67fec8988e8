package io.ringkv.cli.command.transfer.redis.source;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.ringkv.client.Tls;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;
import io.ringkv.transport.IoThread;
import io.ringkv.transport.tls.HandshakeProblem;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/** A TCP or TLS connection to a Redis server, with its own I/O thread. */
final class RedisChannel implements AutoCloseable {
    private final IoThread thread =
            new IoThread(new DefaultThreadFactory("redis", true), NioIoHandler.newFactory());
    private final Channel channel;

    /**
     * @param tls null for plaintext
     * @param timeout the timeout for connecting
     */
    RedisChannel(Address server, @Nullable Tls tls, Duration timeout, ChannelHandler... handlers) {
        SslHandler secure = tls == null
                ? null
                : new SslHandler(tls.protection().newEngine(server.host(), server.port()));
        ChannelFuture connected = new Bootstrap()
                .group(thread)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int)
                        Math.min(Integer.MAX_VALUE, timeout.toMillis()))
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        if (secure != null) {
                            secure.setHandshakeTimeoutMillis(timeout.toMillis());
                            opened.pipeline().addLast(secure);
                        }
                        opened.pipeline().addLast(handlers);
                    }
                })
                .connect(server.host(), server.port())
                .awaitUninterruptibly();
        channel = connected.channel();
        if (!connected.isSuccess()) {
            throw unreachable(
                    server, describe(connected.cause()) + "; check the address, and that it runs");
        }
        if (secure != null && !secure.handshakeFuture().awaitUninterruptibly().isSuccess()) {
            Throwable cause = secure.handshakeFuture().cause();
            throw unreachable(
                    server,
                    HandshakeProblem.why(cause, server.host(), RedisAddress.CA_OPTION + "=FILE"));
        }
    }

    private CommandException unreachable(Address server, String reason) {
        close();
        return new CommandException(
                ExitCode.CANNOT_CONNECT, "cannot reach the Redis at " + server + ": " + reason);
    }

    private static String describe(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        return text.startsWith("Connection refused") ? "it refuses connections" : text;
    }

    Channel get() {
        return channel;
    }

    @Override
    public void close() {
        thread.stop();
    }
}
