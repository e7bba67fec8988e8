package io.ringkv.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Provides and sends the output buffers of one event loop. A socket mostly takes a turn's output at once. A short buffer then bypasses
 * the channel's queue, and serves the next turn.
 */
final class OutputBuffers {
    /** A larger buffer is always queued. The queue would count only its unsent rest, although it holds the memory of all. */
    static final int BYTES_MAX = 8 << 10;

    private static final int SPARES_MAX = 128;

    private final Deque<ByteBuf> spares = new ArrayDeque<>();

    ByteBuf take(Channel to, int expectedBytes) {
        ByteBuf spare = spares.pollLast();
        return spare == null ? to.alloc().ioBuffer(expectedBytes) : spare;
    }

    /**
     * Takes over the buffer, and flushes it after the channel's earlier output.
     *
     * @param sender any handler before it, such as that of TLS, gets the bytes first
     */
    void send(Channel to, ChannelHandler sender, ByteBuf bytes) {
        if (bytes.capacity() > BYTES_MAX
                || !sender.equals(to.pipeline().first())
                || !trySendAtOnce(to, bytes)) {
            ChannelFuture unused = to.writeAndFlush(bytes, to.voidPromise());
        } else if (spares.size() < SPARES_MAX) {
            spares.add(bytes.clear());
        } else {
            bytes.release();
        }
    }

    /** Consumes what the socket takes, and returns whether that was all. The descriptor of a closed channel may belong to another. */
    private static boolean trySendAtOnce(Channel to, ByteBuf bytes) {
        ChannelOutboundBuffer queue = to.unsafe().outboundBuffer();
        if (!(to instanceof EpollSocketChannel channel)
                || !channel.isActive()
                || queue == null
                || queue.totalPendingWriteBytes() > 0
                || !bytes.hasMemoryAddress()
                || !bytes.isReadable()) {
            return false;
        }
        try {
            bytes.skipBytes(((Socket) channel.fd())
                    .sendAddress(bytes.memoryAddress(), bytes.readerIndex(), bytes.writerIndex()));
        } catch (IOException e) {
            channel.pipeline().fireExceptionCaught(e);
        }
        return !bytes.isReadable();
    }

    void close() {
        spares.forEach(ByteBuf::release);
        spares.clear();
    }
}
