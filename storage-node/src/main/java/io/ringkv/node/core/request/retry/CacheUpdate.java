package io.ringkv.node.core.request.retry;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.record.CachedReply;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The block of {@code REPLY_CACHE}. The replies of a slot come with what their cache has released, since they lack that. */
public record CacheUpdate(List<Released> released, List<SlotReplies> slots) {

    private static final byte RELEASED = 0;
    private static final byte SLOT = 1;

    public Request toRequest() {
        return Request.builder(Verb.REPLY_CACHE).tag("r").value(encode()).build();
    }

    public byte[] encode() {
        ByteBuf out = Unpooled.buffer();
        for (Released each : released) {
            out.writeByte(RELEASED).writeLong(each.session()).writeLong(each.through());
            WireFields.writeBytes(each.open().toByteArray(), out);
        }
        for (SlotReplies each : slots) {
            out.writeByte(SLOT)
                    .writeShort(each.slot())
                    .writeLong(each.term())
                    .writeLong(each.position())
                    .writeLong(each.since());
            WireFields.writeBytes(CachedReply.join(each.replies()), out);
        }
        return ByteBufUtil.getBytes(out);
    }

    /** Throws IllegalArgumentException or IndexOutOfBoundsException if the block is truncated. */
    public static CacheUpdate decode(byte[] block) {
        CacheUpdate update = new CacheUpdate(new ArrayList<>(), new ArrayList<>());
        ByteBuf in = Unpooled.wrappedBuffer(block);
        while (in.isReadable()) {
            if (in.readByte() == RELEASED) {
                update.released.add(new Released(
                        in.readLong(), in.readLong(), BitSet.valueOf(WireFields.readBytes(in))));
            } else {
                update.slots.add(new SlotReplies(
                        in.readShort(),
                        in.readLong(),
                        in.readLong(),
                        in.readLong(),
                        CachedReply.split(WireFields.readBytes(in))));
            }
        }
        return update;
    }
}
