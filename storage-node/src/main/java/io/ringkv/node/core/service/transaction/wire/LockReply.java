package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.record.Version;

import java.util.List;

/**
 * The state of a slot that was locked.
 *
 * @param position the end of the slot's log
 * @param rows those of the first keys of the request, as many as the size limit allows; empty for a key without a row
 * @param results for each request id, its stored row; empty for a new id
 */
public record LockReply(
        int slot,
        Version position,
        Version purged,
        long floorMs,
        boolean hasSpace,
        List<byte[]> rows,
        List<byte[]> results) {
    public static final byte[] ABSENT = {};

    void write(ByteBuf out) {
        out.writeShort(slot);
        WireFields.writeVersion(position, out);
        WireFields.writeVersion(purged, out);
        out.writeLong(floorMs).writeBoolean(hasSpace);
        WireFields.writeList(out, rows, row -> WireFields.writeBytes(row, out));
        WireFields.writeList(out, results, result -> WireFields.writeBytes(result, out));
    }

    static LockReply read(ByteBuf in) {
        return new LockReply(
                TransactionFields.readSlot(in),
                WireFields.readVersion(in),
                WireFields.readVersion(in),
                in.readLong(),
                in.readBoolean(),
                WireFields.readList(in, () -> WireFields.readBytes(in)),
                WireFields.readList(in, () -> WireFields.readBytes(in)));
    }

    public LockReply withoutRows() {
        return new LockReply(slot, position, purged, floorMs, hasSpace, List.of(), results);
    }
}
