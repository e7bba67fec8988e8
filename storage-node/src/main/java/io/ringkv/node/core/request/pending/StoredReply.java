package io.ringkv.node.core.request.pending;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.script.Sha1;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The reply of a buffered operation, stored under its request id, since the rows cannot reproduce it (rule G5). */
public final class StoredReply {
    /** Limited, because a slot keeps such replies until their sessions expire. */
    public static final int BYTES_MAX = 64 << 10;

    /** A node acknowledges its ids with its next write to their slot, so their replies are not kept for long. */
    public static final int NODE_BYTES_MAX = 1 << 20;

    public static final Reply TOO_LONG = Reply.error(
                    ErrorCode.TOO_LARGE,
                    "the reply is longer than the " + (BYTES_MAX >> 10)
                            + " KiB that can be stored under a request id; nothing was written. Read large values in a"
                            + " request of their own, or leave out the request id")
            .with("stored-reply-max", BYTES_MAX);

    private StoredReply() {}

    /** Returns what to store for a reply; null if the request must be refused with {@link #TOO_LONG}. */
    public static byte @Nullable [] encodeIfShort(DataRequest request, Reply reply) {
        // The node of a blocked client acknowledges each id with its next pop, so those replies are
        // not kept for long.
        long bytesMax = request.isOfWaiter()
                ? Long.MAX_VALUE
                : request.hasIdOfNode() ? NODE_BYTES_MAX : BYTES_MAX;
        byte[] encoded = reply.blockBytes() <= bytesMax ? encode(request, reply) : null;
        if (encoded != null && encoded.length <= bytesMax) {
            return encoded;
        }
        boolean canBeSplit = request.action() instanceof BatchAction batch
                && batch.mode() == BatchAction.Mode.PIPELINE;
        return request.hasIdOfNode() && !canBeSplit ? encode(request, ReplyCache.NOT_KEPT) : null;
    }

    /** Stores the request's fingerprint as the tag of the reply, which versions that do not check it ignore. A node never reuses an id. */
    public static byte[] encode(DataRequest request, Reply reply) {
        ByteBuf bytes = Unpooled.buffer();
        boolean isOfNode = request.hasIdOfNode() || request.isOfWaiter();
        ReplyEncoder.encode(reply.withTag(isOfNode ? null : fingerprint(request.action())), bytes);
        return ByteBufUtil.getBytes(bytes);
    }

    /** Returns the stored reply; null if it belongs to other Redis commands than those of this request. */
    static @Nullable Reply forRetry(Action retry, StoredRequestId stored) {
        Reply reply = decode(stored);

        boolean matches = reply.tag() == null || reply.tag().equals(fingerprint(retry));
        return matches ? reply.withTag(null) : null;
    }

    /** Returns a hash of the Redis commands in the request; null if it has none. */
    private static @Nullable String fingerprint(Action action) {
        List<byte[]> commands = new ArrayList<>();
        for (Action part : action.parts()) {
            if (part instanceof CommandAction command) {
                commands.add(RespArray.encode(command.args().words()));
            }
        }
        return commands.isEmpty() ? null : Sha1.of(RespArray.encode(commands)).substring(0, 16);
    }

    private static Reply decode(StoredRequestId storedId) {
        byte[] bytes = storedId.reply();
        try {
            if (bytes != null
                    && new ReplyDecoder(Limits.DEFAULT.withValueBytesMax(bytes.length))
                                    .next(Unpooled.wrappedBuffer(bytes))
                            instanceof Reply reply) {
                return reply;
            }
        } catch (ProtocolException e) {
            throw new InvariantViolation("a stored reply cannot be read: " + e.getMessage());
        }
        throw new InvariantViolation("a stored reply is truncated");
    }
}
