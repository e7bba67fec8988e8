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
    private final Duration patience;
    private final Deque<Call> open = new ArrayDeque<>();
    private String end;

    /** @param patience the timeout for each reply */
    RedisCalls(String server, Duration patience) {
        this.server = server;
        this.patience = patience;
        this.end = server + " closed the connection";
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        long period = Math.max(1, patience.toMillis() / 4);
        var watch = context.executor()
                .scheduleAtFixedRate(
                        () -> closeIfSilent(context), period, period, TimeUnit.MILLISECONDS);
        context.channel().closeFuture().addListener(closed -> watch.cancel(false));
        context.fireChannelActive();
    }

    private void closeIfSilent(ChannelHandlerContext context) {
        Call oldest = open.peek();
        if (oldest != null && System.nanoTime() - oldest.sentAt > patience.toNanos()) {
            end = server + " has not answered for " + patience.toMillis() + " ms";
            var unused = context.close();
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        Call call = (Call) message;
        call.sentAt = System.nanoTime();
        open.add(call);
        var unused = context.write(call.message(), promise);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        try {
            RedisReply reply = RedisReply.of((RedisMessage) message);
            Call call = open.poll();
            if (call != null) {
                call.reply.complete(reply);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        end = server + " broke the connection: " + cause.getMessage();
        var unused = context.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        while (!open.isEmpty()) {
            fail(open.remove(), null);
        }
    }

    /** Fails a request that got no reply. */
    void fail(Call call, @Nullable Throwable cause) {
        CommandException gone = new CommandException(ExitCode.CANNOT_CONNECT, end);
        if (cause != null) {
            gone.initCause(cause);
        }
        call.reply.completeExceptionally(gone);
    }
}
