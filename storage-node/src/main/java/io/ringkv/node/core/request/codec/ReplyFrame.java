package io.ringkv.node.core.request.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.StreamedValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Replies to forwarded requests, in the order in which they have finished. In the binary form, each is an id of eight bytes and
 * a {@linkplain BinaryReplies reply}.
 *
 * @param size the sum of their {@linkplain #sizeOf sizes}
 */
public record ReplyFrame(List<Entry> entries, long size) implements StreamedValue {
    public record Entry(long id, Reply reply) {}

    private static final int LINE_BYTES = 32;

    /** Returns about how many bytes a reply takes in a frame. */
    public static long sizeOf(Reply reply) {
        return reply.blockBytes() + LINE_BYTES * (1L + reply.items().size());
    }

    public Push toPush() {
        return Push.of(Push.FORWARDED_REPLIES, this);
    }

    @Override
    public void writeTo(ByteBuf out) {
        BinaryReplies codec = new BinaryReplies();
        for (Entry entry : entries) {
            codec.write(entry.reply, out.writeLong(entry.id));
        }
    }

    /** Returns the frame of a push; null if it is malformed. */
    public static @Nullable ReplyFrame of(Push push, BinaryReplies codec) {
        if (push.parsedBlock() instanceof ReplyFrame frame) {
            return frame;
        }
        byte[] block = push.block();
        if (block == null) {
            return null;
        }
        List<Entry> entries = new ArrayList<>();
        try {
            for (ByteBuf in = Unpooled.wrappedBuffer(block); in.isReadable(); ) {
                entries.add(new Entry(in.readLong(), codec.read(in)));
            }
        } catch (ProtocolException
                | IllegalArgumentException
                | IndexOutOfBoundsException malformed) {
            return null;
        }
        return new ReplyFrame(entries, block.length);
    }
}
