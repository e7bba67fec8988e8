package io.ringkv.client.command.redis.copy;

import io.ringkv.client.command.content.CommandServer;
import io.ringkv.client.command.content.KeyCalls;
import io.ringkv.client.command.content.Window;
import io.ringkv.client.command.rdb.LeftOut;
import io.ringkv.client.command.redis.source.RedisReply;
import io.ringkv.client.command.redis.source.RedisServer;
import io.ringkv.client.command.redis.source.RedisSource;
import io.ringkv.redis.wire.RespValue;

import java.util.List;

/** Copies the function libraries of a Redis. A replica needs no such step: it gets them with its snapshot. */
public final class FunctionLibraries {
    private FunctionLibraries() {}

    public static void copy(RedisSource redis, CommandServer target, LeftOut leftOut) {
        RedisServer server = redis.seed();
        RedisReply listed =
                Window.await(server.send(KeyCalls.words("FUNCTION", "LIST", "WITHCODE")));
        if (listed.isError("NOPERM")) {
            leftOut.warn(
                    "any function libraries are not copied, because the Redis user lacks +function|list");
        } else if (!listed.isError("ERR unknown command")) {
            for (RedisReply library : server.require(
                            RedisReply.ReplyType.ARRAY, "FUNCTION LIST", listed)
                    .list()) {
                // The name is the first field, and the source the last.
                List<RedisReply> fields = library.list();
                if (fields.size() < 4) {
                    throw server.unexpected("FUNCTION LIST");
                }
                byte[] source = fields.get(fields.size() - 1).bytes();
                RespValue loaded = Window.await(
                        target.send(KeyCalls.words("FUNCTION", "LOAD", "REPLACE", source)));
                if (loaded.type() == RespValue.Type.ERROR) {
                    leftOut.add("the function library " + fields.get(1).text(), loaded.text());
                }
            }
        }
    }
}
