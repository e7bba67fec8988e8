package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.redis.session.ClientState;
import io.ringkv.runtime.stats.ProcessInfo;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the sockets of a {@link ProcessShards}, and limits them by the open files and the memory budget of the process, and by
 * {@code maxclients}.
 */
final class ConnectionLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLimit.class);

    /** Above the limit only other servers are accepted, so clients that keep connections open cannot partition a cluster. */
    static final int RESERVED_FOR_SERVERS = 256;

    static final Reply EXCEEDED = Reply.error(
                    ErrorCode.OVERLOADED,
                    "max number of clients reached; close some connections, share them, or raise maxclients")
            .with("retry-after", "1s");

    /** Redis clients recognize this text. */
    static final Refusal REDIS_REFUSAL = Refusal.raw(
            "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII), true);

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong rejected = new AtomicLong();
    /** Inbound and outbound connections together, because each costs a file descriptor. */
    private final int socketsMax;

    private final int capacity;
    private final AtomicLong wanted = new AtomicLong(Long.MAX_VALUE);

    ConnectionLimit(MemoryBudget memory) {
        this(memory, ProcessInfo.openFilesMax());
    }

    /** @param files -1 if there is no limit */
    ConnectionLimit(MemoryBudget memory, long files) {
        // The remaining files are for the store, the log and libraries.
        long sockets = files < 0 ? Long.MAX_VALUE : Math.max(64, files - files / 8 - 512);
        long clients = Math.min(
                sockets - sockets / 16,
                memory.limitAlone(Purpose.CONNECTIONS) / ClientState.IDLE_BYTES);
        capacity = (int) Math.min(clients, Integer.MAX_VALUE / 2);
        // The difference is for the connections between servers.
        socketsMax =
                (int) Math.min(sockets, capacity + Math.max(RESERVED_FOR_SERVERS, capacity / 15L));
    }

    /** Returns the highest {@code maxclients} that this process can honor. */
    int capacity() {
        return capacity;
    }

    int clientsMax() {
        return (int) Math.min(capacity, wanted.get());
    }

    void add(int connections) {
        open.addAndGet(connections);
    }

    void use(Settings settings) {
        long setting = settings.orElse(Setting.MAXCLIENTS, capacity).number(Setting.MAXCLIENTS);
        if (wanted.getAndSet(setting) != setting && setting > capacity) {
            LOG.warn(
                    "maxclients is {}, but this server can take only {}; raise its limit on open files, or its heap",
                    setting,
                    capacity);
        }
    }

    /** @param clients the connections of clients, the new one included */
    boolean admitsClient(long clients) {
        return open.get() < socketsMax && clients <= clientsMax();
    }

    void countRejection() {
        rejected.incrementAndGet();
    }

    /** Returns its part of {@code INFO process}. */
    List<Item> items() {
        return List.of(
                Item.of("clients-max", Long.toString(clientsMax())),
                Item.of("connections-rejected", Long.toString(rejected.get())));
    }

    /** Closes a new connection, with an error in the protocol of its port, if there is no room even for a server. */
    boolean refuses(Channel channel, PortKind port) {
        if (open.get() < socketsMax + (port == PortKind.MAIN ? RESERVED_FOR_SERVERS : 0)) {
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
