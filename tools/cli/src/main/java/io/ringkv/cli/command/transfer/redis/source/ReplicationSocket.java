package io.ringkv.cli.command.transfer.redis.source;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.ringkv.client.Tls;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.codec.RespArray;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A connection to Redis as a blocking stream. It reads from the socket only on demand, so its queue stays short. */
public final class ReplicationSocket extends InputStream {
    /** Redis' default {@code repl-timeout}. A primary sends a PING every ten seconds. */
    private static final int SILENCE_SECONDS_MAX = 60;

    private static final int LINE_BYTES_MAX = 4_096;
    private static final int WORDS_MAX = 1 << 22;
    private static final byte[] CLOSED = {};

    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private final RedisChannel channel;
    private volatile String closeReason = "the connection was closed";
    private byte[] chunk = {};
    private int at;
    private volatile long position;

    /** @param tls null for none */
    public ReplicationSocket(RedisAddress address, @Nullable Tls tls, Duration timeout) {
        channel = new RedisChannel(
                address.server(), tls, timeout, new SimpleChannelInboundHandler<ByteBuf>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
                        context.channel().config().setAutoRead(false);
                        if (bytes.isReadable()) {
                            received.add(ByteBufUtil.getBytes(bytes));
                        }
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        closeReason = String.valueOf(cause.getMessage());
                        var unused = context.close();
                    }

                    @Override
                    public void channelInactive(ChannelHandlerContext context) {
                        received.add(CLOSED);
                    }
                });
    }

    /** Thread-safe. A failure ends the input. */
    public void send(List<byte[]> command) {
        var unused = channel.get()
                .writeAndFlush(
                        Unpooled.wrappedBuffer(RespArray.encode(command)),
                        channel.get().voidPromise());
    }

    /** Returns the number of bytes that were consumed. Thread-safe. */
    public long position() {
        return position;
    }

    @Override
    public int available() {
        return chunk.length - at + (received.isEmpty() ? 0 : 1);
    }

    private void fill() throws IOException {
        if (at < chunk.length) {
            return;
        }
        if (received.isEmpty()) {
            var unused = channel.get()
                    .eventLoop()
                    .submit(() -> channel.get().config().setAutoRead(true));
        }
        byte[] next;
        try {
            next = received.poll(SILENCE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        if (next == null || next.length == 0) {
            throw new IOException(
                    next == null
                            ? "nothing has arrived for " + SILENCE_SECONDS_MAX + " s"
                            : closeReason);
        }
        chunk = next;
        at = 0;
    }

    @Override
    public int read() throws IOException {
        fill();
        return chunk[consume(1)] & 0xFF;
    }

    @Override
    public int read(byte[] to, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        fill();
        int count = Math.min(length, chunk.length - at);
        System.arraycopy(chunk, consume(count), to, from, count);
        return count;
    }

    private int consume(int count) {
        position = position() + count;
        at += count;
        return at - count;
    }

    /** Returns the next line that is not empty. While it prepares a snapshot, Redis sends empty ones. */
    public String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = read(); next != '\n' || line.isEmpty(); next = read()) {
            if (next != '\r' && next != '\n') {
                line.append((char) next);
            }
            if (line.length() > LINE_BYTES_MAX) {
                throw new IOException("a line is too long");
            }
        }
        return line.toString();
    }

    /** Reads a command. A word beyond the longest possible value is cut off one byte after that. */
    public List<byte[]> command() throws IOException {
        List<byte[]> words = new ArrayList<>();
        long count = number('*');
        if (count < 1 || count > WORDS_MAX) {
            throw new IOException("a command has " + count + " words");
        }
        for (long i = 0; i < count; i++) {
            long length = number('$');
            int kept = (int) Math.min(length, Limits.VALUE_BYTES_CEILING + 1L);
            words.add(readNBytes(kept));
            skipNBytes(length - kept + 2);
        }
        return words;
    }

    private long number(char mark) throws IOException {
        String line = line();
        try {
            if (line.charAt(0) == mark) {
                return Integer.toUnsignedLong(Integer.parseUnsignedInt(line, 1, line.length(), 10));
            }
        } catch (NumberFormatException e) {
            throw new IOException("a length is not a number", e);
        }
        throw new IOException("the stream has something other than a command");
    }

    @Override
    public void close() {
        channel.close();
    }
}
