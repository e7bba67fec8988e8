package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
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
        Wire.writeVersion(out, position);
        Wire.writeVersion(out, purged);
        out.writeLong(floorMs).writeBoolean(hasSpace);
        Wire.writeList(out, rows, row -> Wire.writeBytes(out, row));
        Wire.writeList(out, results, result -> Wire.writeBytes(out, result));
    }

    static LockReply read(ByteBuf in) {
        return new LockReply(
                Wire.readSlot(in),
                Wire.readVersion(in),
                Wire.readVersion(in),
                in.readLong(),
                in.readBoolean(),
                Wire.readList(in, () -> Wire.readBytes(in)),
                Wire.readList(in, () -> Wire.readBytes(in)));
    }

    public LockReply withoutRows() {
        return new LockReply(slot, position, purged, floorMs, hasSpace, List.of(), results);
    }
}
