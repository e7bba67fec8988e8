package io.ringkv.cli.command.transfer.redis.source;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.redis.AbstractStringRedisMessage;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.ErrorRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.IntegerRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;
import io.netty.util.ReferenceCountUtil;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.wire.RespValue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Matches the replies on a Redis connection to the pending requests, in order. */
public final class RedisCalls extends ChannelInboundHandlerAdapter {
    /** One pending request. */
    public static final class Call {
        private final byte[] encoded;
        private final CompletableFuture<RespValue> reply = new CompletableFuture<>();
        private long sentAt;

        public Call(List<byte[]> words) {
            encoded = RespArray.encode(words);
        }

        public CompletableFuture<RespValue> reply() {
            return reply;
        }
    }

    private static final Duration IDLE_MAX = Duration.ofSeconds(1);

    private final String server;
    private final Duration timeout;
    private final Deque<Call> pending = new ArrayDeque<>();
    private volatile String closeReason;
    private long lastSentAt = System.nanoTime();

    /** @param timeout the timeout for each reply */
    public RedisCalls(String server, Duration timeout) {
        this.server = server;
        this.timeout = timeout;
        this.closeReason = server + " closed the connection";
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        long period = Math.max(1, Math.min(timeout.toMillis(), IDLE_MAX.toMillis()) / 4);
        var timer = context.executor()
                .scheduleAtFixedRate(() -> tick(context), period, period, TimeUnit.MILLISECONDS);
        context.channel().closeFuture().addListener(closed -> timer.cancel(false));
        context.fireChannelActive();
    }

    private void tick(ChannelHandlerContext context) {
        Call oldest = pending.peek();
        if (oldest != null && System.nanoTime() - oldest.sentAt > timeout.toNanos()) {
            closeReason = server + " has not answered for " + timeout.toMillis() + " ms";
            var unused = context.close();
        } else if (oldest == null && System.nanoTime() - lastSentAt > IDLE_MAX.toNanos()) {
            // Redis closes a connection that is idle for its timeout. Unlike PING, HELLO needs no
            // permission.
            send(context.channel(), List.of(new Call(KeyCalls.words("HELLO", 2))));
        }
    }

    /** Sends the requests in one write. Must be called on the channel's thread. */
    public void send(Channel channel, List<Call> batch) {
        pending.addAll(batch);
        if (!channel.isActive()) {
            failPending();
            return;
        }
        lastSentAt = System.nanoTime();
        ByteBuf out = channel.alloc().ioBuffer();
        for (Call call : batch) {
            call.sentAt = lastSentAt;
            out.writeBytes(call.encoded);
        }
        // A failure reaches exceptionCaught.
        var unused = channel.writeAndFlush(out, channel.voidPromise());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            RespValue reply = valueOf((RedisMessage) message);
            Call call = pending.poll();
            if (call != null) {
                call.reply.complete(reply);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        closeReason = server + " broke the connection: " + cause.getMessage();
        var unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        failPending();
    }

    private void failPending() {
        while (!pending.isEmpty()) {
            fail(pending.remove());
        }
    }

    /** Fails a request that got no reply. */
    void fail(Call call) {
        call.reply.completeExceptionally(
                new CommandException(ExitCode.CANNOT_CONNECT, closeReason));
    }

    /** Copies the message, whose buffers belong to the connection. Simple strings become bulk strings. */
    private static RespValue valueOf(RedisMessage message) {
        if (message instanceof ArrayRedisMessage array) {
            return new RespValue(
                    RespValue.Type.ARRAY,
                    new byte[0],
                    array.children().stream().map(RedisCalls::valueOf).toList());
        }
        if (message instanceof FullBulkStringRedisMessage bulk) {
            return bulk.isNull()
                    ? RespValue.NIL
                    : new RespValue(
                            RespValue.Type.BULK, ByteBufUtil.getBytes(bulk.content()), List.of());
        }
        if (message instanceof IntegerRedisMessage integer) {
            return text(RespValue.Type.INTEGER, Long.toString(integer.value()));
        }
        return text(
                message instanceof ErrorRedisMessage ? RespValue.Type.ERROR : RespValue.Type.BULK,
                ((AbstractStringRedisMessage) message).content());
    }

    private static RespValue text(RespValue.Type type, String text) {
        return new RespValue(type, text.getBytes(StandardCharsets.UTF_8), List.of());
    }
}
