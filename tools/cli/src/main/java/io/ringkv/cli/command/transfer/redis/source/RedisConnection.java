package io.ringkv.cli.command.transfer.redis.source;

import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.Tls;
import io.ringkv.protocol.view.Address;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** A pipelined connection to a Redis server. Its I/O thread completes the futures. */
public final class RedisConnection implements AutoCloseable {
    /** The limit on array elements. A SCAN page may have more keys than requested. */
    private static final int ELEMENTS_MAX = 1 << 20;

    private static final int DEPTH_MAX = 5;

    private final RedisCalls calls;
    private final RedisChannel channel;

    /** The requests that wait for the I/O thread. The callers' {@link Window}s bound them. */
    private List<RedisCalls.Call> unsent = new ArrayList<>();

    /**
     * @param tls null for plaintext
     * @param timeout the timeout for connecting, and for each reply
     */
    RedisConnection(Address server, @Nullable Tls tls, Duration timeout) {
        calls = new RedisCalls(server.toString(), timeout);
        channel = new RedisChannel(server, tls, timeout, handlers(calls));
    }

    public static ChannelHandler[] handlers(RedisCalls calls) {
        return new ChannelHandler[] {
            new RedisDecoder(),
            new RedisBulkStringAggregator(),
            new RedisArrayAggregator(ELEMENTS_MAX, DEPTH_MAX),
            calls
        };
    }

    /** Thread-safe. Requests that arrive while the I/O thread is busy share one write. */
    CompletableFuture<RespValue> send(List<byte[]> words) {
        RedisCalls.Call call = new RedisCalls.Call(words);
        if (enqueue(call)) {
            try {
                channel.get().eventLoop().execute(() -> calls.send(channel.get(), takeUnsent()));
            } catch (RejectedExecutionException closed) {
                takeUnsent().forEach(calls::fail);
            }
        }
        return call.reply();
    }

    /** Returns whether the request starts a new batch. */
    private synchronized boolean enqueue(RedisCalls.Call call) {
        unsent.add(call);
        return unsent.size() == 1;
    }

    private synchronized List<RedisCalls.Call> takeUnsent() {
        List<RedisCalls.Call> batch = unsent;
        unsent = new ArrayList<>();
        return batch;
    }

    @Override
    public void close() {
        channel.close();
    }
}
