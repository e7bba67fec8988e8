package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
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
        return Wire.encode(out -> Wire.writeList(out, requests, request -> {
            out.writeShort(request.slot);
            Wire.writeList(out, request.keys, key -> Wire.writeBytes(out, key.bytes()));
            Wire.writeList(out, request.ids, query -> {
                Wire.writeBytes(out, query.key);
                Wire.writeId(out, query.id);
                out.writeLong(query.settled);
            });
        }));
    }

    public static List<LockRequest> decode(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        return Wire.readList(in, () -> {
            int slot = Wire.readSlot(in);
            return new LockRequest(
                    slot,
                    Wire.readList(in, () -> new Key(slot, Wire.readBytes(in))),
                    Wire.readList(
                            in,
                            () -> new IdQuery(Wire.readBytes(in), Wire.readId(in), in.readLong())));
        });
    }
}
