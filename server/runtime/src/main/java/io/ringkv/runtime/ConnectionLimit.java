package io.ringkv.runtime;

import com.sun.management.UnixOperatingSystemMXBean;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ReplyEncoder;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the sockets of a {@link ShardGroup}. The limit covers inbound and outbound connections together, because each
 * costs a file descriptor.
 */
final class ConnectionLimit {
    /** Ten thousand for clients, and some for other servers. */
    static final int MAX = (int) Math.min(10_240, filesForConnections());

    /** Above the limit only other servers are accepted, so clients that keep connections open cannot partition a cluster. */
    static final int RESERVED_FOR_SERVERS = 256;

    static final Reply EXCEEDED = Reply.error(
                    ErrorCode.OVERLOADED,
                    "this process has " + MAX + " connections; close some, or share them")
            .with("retry-after", "1s");

    private final AtomicInteger open = new AtomicInteger();

    /**
     * The remaining file descriptors are for the store, the log and libraries. Also, a process may have two roles that
     * accept connections.
     */
    private static long filesForConnections() {
        long files = ManagementFactory.getOperatingSystemMXBean()
                        instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE / 2;
        return Math.max(64, files / 4 * 3 - 512);
    }

    void add(int connections) {
        open.addAndGet(connections);
    }

    boolean admitsClients() {
        return open.get() < MAX;
    }

    /** Closes a new connection, with an error in the protocol of its port, if there is no room even for a server. */
    boolean refuses(Channel channel, PortKind port) {
        if (open.get() < MAX + (port == PortKind.MAIN ? RESERVED_FOR_SERVERS : 0)) {
            return false;
        }
        ByteBuf bytes = channel.alloc().ioBuffer();
        if (port == PortKind.MAIN) {
            ReplyEncoder.encode(EXCEEDED, bytes);
        } else {
            ByteBufUtil.writeAscii(bytes, "-ERR max number of clients reached\r\n");
        }
        channel.eventLoop()
                .execute(() ->
                        channel.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE));
        return true;
    }
}
