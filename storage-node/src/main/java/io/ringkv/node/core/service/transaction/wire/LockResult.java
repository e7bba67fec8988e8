package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;

import java.util.List;

/**
 * The reply to {@link Step#LOCK}. The slots in neither list are unavailable.
 *
 * @param busy the slots in which a long operation runs
 */
public record LockResult(List<LockReply> locked, List<Integer> busy) {
    public static final LockResult NONE = new LockResult(List.of(), List.of());

    public byte[] encode() {
        return WireFields.encode(out -> {
            WireFields.writeList(out, locked, reply -> reply.write(out));
            WireFields.writeList(out, busy, out::writeShort);
        });
    }

    public static LockResult decode(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        return new LockResult(
                WireFields.readList(in, () -> LockReply.read(in)), TransactionFields.readSlots(in));
    }
}
