package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.collection.StringValue;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** Builds the reply to a read from the key's row. */
public final class ReadReply {
    private ReadReply() {}

    /** @param nowMs the time in milliseconds since 1970 */
    public static Reply of(Verb verb, @Nullable Row row, long nowMs) {
        if (row == null || row.isTombstone() || row.isFlushed()) {
            return Reply.notFound();
        }
        boolean isGet = verb == Verb.GET;
        if (isGet && row.holdsCollection()) {
            return wrongType(row);
        }
        Reply reply = isGet
                ? Reply.value(row.value(), row.version())
                : Reply.ok().with("v", row.version());
        if (row.expiryMs() != Row.NEVER) {
            reply = reply.with("ttl-ms", Math.max(0, row.expiryMs() - nowMs));
        }
        return isGet ? reply : withMetadata(row, reply);
    }

    private static Reply withMetadata(Row row, Reply reply) {
        Reply sized = row.holdsCollection()
                ? reply.with("type", typeName(row))
                : reply.with("bytes", StringValue.lengthOf(row));
        return row.expiryMs() == Row.NEVER ? sized : sized.with("until-ms", row.expiryMs());
    }

    /** Returns the error for a verb that needs a string, and has found a collection. */
    static Reply wrongType(Row row) {
        return Reply.error(
                        ErrorCode.WRONG_TYPE,
                        "the key holds a " + typeName(row)
                                + ", not a string; nothing was applied. Use the Redis commands for that type")
                .with("type", typeName(row));
    }

    private static String typeName(Row row) {
        return Objects.requireNonNull(row.type()).typeName();
    }
}
