package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.RequestId;

import java.util.List;

/**
 * What the manager needs from one slot.
 *
 * @param ids the request ids of the transactions whose first key is in this slot
 */
public record LockRequest(int slot, List<Key> keys, List<IdQuery> ids) {
    /** @param settled the request's {@code --settled}, or 0 */
    public record IdQuery(byte[] key, RequestId id, long settled) {}

    public static byte[] encode(List<LockRequest> requests) {
        return WireFields.encode(out -> WireFields.writeList(out, requests, request -> {
            out.writeShort(request.slot);
            WireFields.writeList(out, request.keys, key -> WireFields.writeBytes(key.bytes(), out));
            WireFields.writeList(out, request.ids, query -> {
                WireFields.writeBytes(query.key, out);
                TransactionFields.writeId(out, query.id);
                out.writeLong(query.settled);
            });
        }));
    }

    public static List<LockRequest> decode(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        return WireFields.readList(in, () -> {
            int slot = TransactionFields.readSlot(in);
            return new LockRequest(
                    slot,
                    WireFields.readList(in, () -> new Key(slot, WireFields.readBytes(in))),
                    WireFields.readList(
                            in,
                            () -> new IdQuery(
                                    WireFields.readBytes(in),
                                    TransactionFields.readId(in),
                                    in.readLong())));
        });
    }
}
