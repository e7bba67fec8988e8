package io.ringkv.client.command.redis;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;
import io.netty.util.ReferenceCountUtil;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Matches the replies on a Redis connection to the pending requests, in order. */
final class RedisCalls extends ChannelDuplexHandler {
    /** One pending request. */
    static final class Call {
        private final byte[][] words;
        private final CompletableFuture<RedisReply> reply = new CompletableFuture<>();
        private long sentAt;

        Call(byte[]... words) {
            this.words = words;
        }

        CompletableFuture<RedisReply> reply() {
            return reply;
        }

        private RedisMessage message() {
            List<RedisMessage> all = new ArrayList<>(words.length);
            for (byte[] word : words) {
                all.add(new FullBulkStringRedisMessage(Unpooled.wrappedBuffer(word)));
            }
            return new ArrayRedisMessage(all);
        }
    }

    private final String server;
    private final Duration timeout;
    private final Deque<Call> pending = new ArrayDeque<>();
    private String closeReason;

    /** @param timeout the timeout for each reply */
    RedisCalls(String server, Duration timeout) {
        this.server = server;
        this.timeout = timeout;
        this.closeReason = server + " closed the connection";
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        long period = Math.max(1, timeout.toMillis() / 4);
        var timer = context.executor()
                .scheduleAtFixedRate(
                        () -> closeIfTimedOut(context), period, period, TimeUnit.MILLISECONDS);
        context.channel().closeFuture().addListener(closed -> timer.cancel(false));
        context.fireChannelActive();
    }

    private void closeIfTimedOut(ChannelHandlerContext context) {
        Call oldest = pending.peek();
        if (oldest != null && System.nanoTime() - oldest.sentAt > timeout.toNanos()) {
            closeReason = server + " has not answered for " + timeout.toMillis() + " ms";
            var unused = context.close();
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        Call call = (Call) message;
        call.sentAt = System.nanoTime();
        pending.add(call);
        var unused = context.write(call.message(), promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            RedisReply reply = RedisReply.of((RedisMessage) message);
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
        while (!pending.isEmpty()) {
            fail(pending.remove(), null);
        }
    }

    /** Fails a request that got no reply. */
    void fail(Call call, @Nullable Throwable cause) {
        CommandException failure = new CommandException(ExitCode.CANNOT_CONNECT, closeReason);
        if (cause != null) {
            failure.initCause(cause);
        }
        call.reply.completeExceptionally(failure);
    }
}
