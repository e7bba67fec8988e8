package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.NetUtil;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.wire.CommandReader;
import io.ringkv.redis.wire.RespProtocolException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A client's connection that another thread writes to directly, as fast as the client reads. */
public final class RawReply implements AutoCloseable {
    /** The nodes discard a snapshot that is idle for this long. */
    public static final Duration STALL_MAX = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(RawReply.class);
    private static final int CHUNK_BYTES = 64 << 10;
    private static final Limits INPUT_LIMITS = Limits.DEFAULT.withValueBytesMax(1 << 10);

    private final Channel channel;
    private final String client;

    RawReply(Channel channel, String client) {
        this.channel = channel;
        this.client = client;
    }

    /** Returns the client's host. */
    public String host() {
        return channel.remoteAddress() instanceof InetSocketAddress address
                ? NetUtil.toAddressString(address.getAddress())
                : "localhost";
    }

    public boolean isOpen() {
        return channel.isActive();
    }

    /**
     * Returns once the socket has taken the bytes. Must not be called on the event loop thread.
     *
     * @throws IOException if the client disconnects, or reads nothing for a minute
     */
    public void send(byte[] bytes, int length) throws IOException, InterruptedException {
        for (int from = 0; from < length; from += CHUNK_BYTES) {
            ChannelFuture written = channel.writeAndFlush(
                    Unpooled.copiedBuffer(bytes, from, Math.min(CHUNK_BYTES, length - from)));
            if (!written.await(STALL_MAX.toMillis()) || !written.isSuccess()) {
                throw new IOException("the client has disconnected, or has stopped reading");
            }
        }
    }

    public void send(String text) throws IOException, InterruptedException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        send(bytes, bytes.length);
    }

    /** Sends all of the input, and returns its length. */
    public long send(InputStream input) throws IOException, InterruptedException {
        long bytes = 0;
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int read = input.read(chunk); read >= 0; read = input.read(chunk)) {
            send(chunk, read);
            bytes += read;
        }
        return bytes;
    }

    /**
     * Takes over the client's input. The listeners run on the event loop thread.
     *
     * @param onInput runs for any bytes, also for the empty lines that a replica sends while it loads
     */
    public void listen(Runnable onInput, Consumer<List<byte[]>> onCommand) {
        channel.eventLoop().execute(() -> {
            ChannelHandlerContext connection = channel.pipeline().context(AcceptedConnection.class);
            if (connection != null) {
                channel.pipeline()
                        .addBefore(connection.name(), null, new Input(onInput, onCommand));
                channel.read();
            }
        });
    }

    /** Runs the action on the event loop thread once a second, until the connection closes. */
    public void everySecond(Runnable action) {
        Future<?> timer =
                channel.eventLoop().scheduleWithFixedDelay(action, 1, 1, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> timer.cancel(false));
    }

    private final class Input extends ByteToMessageDecoder {
        private final CommandReader reader =
                new CommandReader(INPUT_LIMITS, bytes -> bytes <= CHUNK_BYTES);
        private final Runnable onInput;
        private final Consumer<List<byte[]>> onCommand;

        Input(Runnable onInput, Consumer<List<byte[]>> onCommand) {
            this.onInput = onInput;
            this.onCommand = onCommand;
        }

        /** The superclass reads on, because this passes no message to the next handler. */
        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> none) {
            onInput.run();
            try {
                for (List<byte[]> command = reader.next(in);
                        command != null;
                        command = reader.next(in)) {
                    onCommand.accept(command);
                }
            } catch (RespProtocolException e) {
                LOG.warn("closing the connection of {}: {}", client, e.getMessage());
                in.skipBytes(in.readableBytes());
                close();
            }
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                close();
            } else {
                context.fireUserEventTriggered(event);
            }
        }
    }

    @Override
    public void close() {
        ChannelFuture unused = channel.close();
    }

    @Override
    public String toString() {
        return client;
    }
}
