package io.ringkv.node.core.multikey;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

/** Builds the reply to a read from the key's row. */
public final class ReadReply {
    private ReadReply() {}

    /** @param nowMs the time in milliseconds since 1970 */
    public static Reply of(Verb verb, @Nullable Row row, long nowMs) {
        if (row == null || row.isTombstone()) {
            return Reply.notFound();
        }
        boolean isGet = verb == Verb.GET;
        Reply reply = isGet
                ? Reply.value(row.value(), row.version())
                : Reply.ok().with("v", row.version());
        if (row.expiryMs() != Row.NEVER) {
            reply = reply.with("ttl-ms", Math.max(0, row.expiryMs() - nowMs));
        }
        return isGet ? reply : withMetadata(row, reply);
    }

    private static Reply withMetadata(Row row, Reply reply) {
        Reply sized = reply.with("bytes", row.valueBytes());
        return row.expiryMs() == Row.NEVER ? sized : sized.with("until-ms", row.expiryMs());
    }
}
