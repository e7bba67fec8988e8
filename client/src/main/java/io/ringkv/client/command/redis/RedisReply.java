package io.ringkv.client.command.redis;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.redis.AbstractStringRedisMessage;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.ErrorRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.IntegerRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A reply of Redis.
 *
 * @param bytes a string, or the text of an error; empty for other types
 */
record RedisReply(Type type, byte[] bytes, long number, List<RedisReply> list) {
    enum Type {
        ERROR,
        NIL,
        STRING,
        NUMBER,
        ARRAY
    }

    private static final byte[] NONE = {};

    /** Copies the message, whose buffers belong to the connection. */
    static RedisReply of(RedisMessage message) {
        if (message instanceof IntegerRedisMessage whole) {
            return new RedisReply(Type.NUMBER, NONE, whole.value(), List.of());
        }
        if (message instanceof ArrayRedisMessage many) {
            return new RedisReply(
                    Type.ARRAY,
                    NONE,
                    0,
                    many.children().stream().map(RedisReply::of).toList());
        }
        if (message instanceof FullBulkStringRedisMessage bulk) {
            return of(bulk.isNull() ? Type.NIL : Type.STRING, ByteBufUtil.getBytes(bulk.content()));
        }
        return of(
                message instanceof ErrorRedisMessage ? Type.ERROR : Type.STRING,
                ((AbstractStringRedisMessage) message).content().getBytes(StandardCharsets.UTF_8));
    }

    private static RedisReply of(Type type, byte[] bytes) {
        return new RedisReply(type, bytes, 0, List.of());
    }

    /** Whether this is an error that starts with these words. */
    boolean isError(String start) {
        return type == Type.ERROR && text().startsWith(start);
    }

    /** Whether this is a cursor and a list of keys. */
    boolean isPage() {
        return list.size() == 2
                && list.get(0).text().matches("[0-9]+")
                && list.get(1).type == Type.ARRAY
                && list.get(1).list.stream().allMatch(key -> key.type == Type.STRING);
    }

    String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
