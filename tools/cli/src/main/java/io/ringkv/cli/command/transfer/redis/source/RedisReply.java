package io.ringkv.cli.command.transfer.redis.source;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.redis.AbstractStringRedisMessage;
import io.netty.handler.codec.redis.ArrayRedisMessage;
import io.netty.handler.codec.redis.ErrorRedisMessage;
import io.netty.handler.codec.redis.FullBulkStringRedisMessage;
import io.netty.handler.codec.redis.IntegerRedisMessage;
import io.netty.handler.codec.redis.RedisMessage;
import io.ringkv.redis.wire.RespValue;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A reply of Redis.
 *
 * @param bytes a string, or the text of an error; empty for other types
 */
public record RedisReply(ReplyType type, byte[] bytes, long number, List<RedisReply> list) {
    public enum ReplyType {
        ERROR,
        NIL,
        STRING,
        NUMBER,
        ARRAY
    }

    private static final byte[] NONE = {};

    /** Copies the message, whose buffers belong to the connection. */
    static RedisReply of(RedisMessage message) {
        if (message instanceof IntegerRedisMessage integer) {
            return new RedisReply(ReplyType.NUMBER, NONE, integer.value(), List.of());
        }
        if (message instanceof ArrayRedisMessage array) {
            return new RedisReply(
                    ReplyType.ARRAY,
                    NONE,
                    0,
                    array.children().stream().map(RedisReply::of).toList());
        }
        if (message instanceof FullBulkStringRedisMessage bulk) {
            return of(
                    bulk.isNull() ? ReplyType.NIL : ReplyType.STRING,
                    ByteBufUtil.getBytes(bulk.content()));
        }
        return of(
                message instanceof ErrorRedisMessage ? ReplyType.ERROR : ReplyType.STRING,
                ((AbstractStringRedisMessage) message).content().getBytes(StandardCharsets.UTF_8));
    }

    private static RedisReply of(ReplyType type, byte[] bytes) {
        return new RedisReply(type, bytes, 0, List.of());
    }

    /** Whether this is an error with the given prefix. */
    public boolean isError(String start) {
        return type == ReplyType.ERROR && text().startsWith(start);
    }

    /** Whether this is a valid SCAN reply: a cursor and a list of keys. */
    public boolean isPage() {
        return list.size() == 2
                && list.get(0).text().matches("[0-9]+")
                && list.get(1).type == ReplyType.ARRAY
                && list.get(1).list.stream().allMatch(key -> key.type == ReplyType.STRING);
    }

    RespValue toValue() {
        return switch (type) {
            case ERROR -> new RespValue(RespValue.Type.ERROR, bytes, List.of());
            case NIL -> RespValue.NIL;
            case STRING -> new RespValue(RespValue.Type.BULK, bytes, List.of());
            case NUMBER ->
                new RespValue(
                        RespValue.Type.INTEGER,
                        Long.toString(number).getBytes(StandardCharsets.UTF_8),
                        List.of());
            case ARRAY ->
                new RespValue(
                        RespValue.Type.ARRAY,
                        NONE,
                        list.stream().map(RedisReply::toValue).toList());
        };
    }

    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
