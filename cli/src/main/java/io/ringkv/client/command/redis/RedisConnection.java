package io.ringkv.client.command.redis;

import io.netty.channel.ChannelHandler;
import io.netty.handler.codec.redis.RedisArrayAggregator;
import io.netty.handler.codec.redis.RedisBulkStringAggregator;
import io.netty.handler.codec.redis.RedisDecoder;
import io.netty.handler.codec.redis.RedisEncoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.ringkv.client.Tls;
import io.ringkv.client.core.HostAndPort;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A pipelined connection to a Redis server. Its I/O thread completes the futures. */
final class RedisConnection implements AutoCloseable {
    private static final int FLUSH_AFTER = 256;
    /** The limit on array elements. A SCAN page may have more keys than requested. */
    private static final int ELEMENTS_MAX = 1 << 20;

    private static final int DEPTH_MAX = 5;

    private final RedisCalls calls;
    private final RedisChannel channel;

    /**
     * @param tls null for plaintext
     * @param timeout the timeout for connecting, and for each reply
     */
    RedisConnection(HostAndPort server, @Nullable Tls tls, Duration timeout) {
        calls = new RedisCalls(server.toString(), timeout);
        channel = new RedisChannel(server, tls, timeout, handlers(calls));
    }

    static ChannelHandler[] handlers(RedisCalls calls) {
        return new ChannelHandler[] {
            new FlushConsolidationHandler(FLUSH_AFTER, true),
            new RedisEncoder(),
            new RedisDecoder(),
            new RedisBulkStringAggregator(),
            new RedisArrayAggregator(ELEMENTS_MAX, DEPTH_MAX),
            calls
        };
    }

    CompletableFuture<RedisReply> send(byte[]... words) {
        RedisCalls.Call call = new RedisCalls.Call(words);
        channel.get().writeAndFlush(call).addListener(sent -> {
            if (!sent.isSuccess()) {
                calls.fail(call, sent.cause());
            }
        });
        return call.reply();
    }

    @Override
    public void close() {
        channel.close();
    }
}
