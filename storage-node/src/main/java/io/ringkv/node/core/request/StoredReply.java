package io.ringkv.node.core.request;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.record.StoredRequestId;

/** The reply of a multi-key operation, stored under its request id, since the rows cannot reproduce it (rule G5). */
public final class StoredReply {
    /** Limited, because a slot keeps such replies until their sessions expire. */
    public static final int BYTES_MAX = 64 << 10;

    private StoredReply() {}

    public static byte[] encode(Reply reply) {
        ByteBuf bytes = Unpooled.buffer();
        ReplyEncoder.encode(reply.withTag(null), bytes);
        return ByteBufUtil.getBytes(bytes);
    }

    static Reply decode(StoredRequestId remembered) {
        byte[] bytes = remembered.reply();
        try {
            if (bytes != null
                    && new ReplyDecoder(Limits.DEFAULT).next(Unpooled.wrappedBuffer(bytes))
                            instanceof Reply reply) {
                return reply;
            }
        } catch (ProtocolException e) {
            throw new InvariantViolation("a remembered reply cannot be read: " + e.getMessage());
        }
        throw new InvariantViolation("a remembered reply is truncated");
    }
}
