package io.ringkv.runtime;

import com.sun.management.UnixOperatingSystemMXBean;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.access.Setting;
import io.ringkv.protocol.access.Settings;
import io.ringkv.protocol.codec.ReplyEncoder;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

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
                    "max number of clients reached; close some connections, share them, or raise maxclients, which allows at most "
                            + MAX + " connections")
            .with("retry-after", "1s");

    /** Redis clients recognize this text. */
    static final Refusal REDIS_REFUSAL = Refusal.raw(
            "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII), true);

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong rejected = new AtomicLong();
    private volatile long clientsMax = MAX;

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

    void use(Settings settings) {
        clientsMax =
                Math.min(MAX, settings.orElse(Setting.MAXCLIENTS, MAX).number(Setting.MAXCLIENTS));
    }

    /** @param clients the connections of clients, the new one included */
    boolean admitsClient(long clients) {
        return open.get() < MAX && clients <= clientsMax;
    }

    void countRejection() {
        rejected.incrementAndGet();
    }

    /** Returns its part of {@code INFO process}. */
    List<Item> items() {
        return List.of(
                Item.of("clients-max", Long.toString(clientsMax)),
                Item.of("connections-rejected", Long.toString(rejected.get())));
    }

    /** Closes a new connection, with an error in the protocol of its port, if there is no room even for a server. */
    boolean refuses(Channel channel, PortKind port) {
        if (open.get() < MAX + (port == PortKind.MAIN ? RESERVED_FOR_SERVERS : 0)) {
            return false;
        }
        countRejection();
        ByteBuf bytes = channel.alloc().ioBuffer();
        if (port == PortKind.MAIN) {
            ReplyEncoder.encode(EXCEEDED, bytes);
        } else {
            bytes.writeBytes(REDIS_REFUSAL.raw());
        }
        channel.eventLoop()
                .execute(() ->
                        channel.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE));
        return true;
    }
}
