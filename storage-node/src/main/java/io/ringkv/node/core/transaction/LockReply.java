package io.ringkv.node.core.transaction;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.record.Version;

import java.util.List;

/**
 * The state of a slot that was locked. A slot that has refused is left out of the reply.
 *
 * @param position the end of the slot's log
 * @param rows those of the first keys of the request, as many as the size limit allows; empty for a key without a row
 * @param results for each request id, its stored row; empty for a new id
 */
record LockReply(
        int slot,
        Version position,
        Version purged,
        long floorMs,
        boolean hasSpace,
        List<byte[]> rows,
        List<byte[]> results) {
    static final byte[] ABSENT = {};

    static byte[] encode(List<LockReply> replies) {
        return Wire.encode(out -> Wire.writeList(out, replies, reply -> {
            out.writeShort(reply.slot);
            Wire.writeVersion(out, reply.position);
            Wire.writeVersion(out, reply.purged);
            out.writeLong(reply.floorMs).writeBoolean(reply.hasSpace);
            Wire.writeList(out, reply.rows, row -> Wire.writeBytes(out, row));
            Wire.writeList(out, reply.results, result -> Wire.writeBytes(out, result));
        }));
    }

    static List<LockReply> decode(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        return Wire.readList(
                in,
                () -> new LockReply(
                        Wire.readSlot(in),
                        Wire.readVersion(in),
                        Wire.readVersion(in),
                        in.readLong(),
                        in.readBoolean(),
                        Wire.readList(in, () -> Wire.readBytes(in)),
                        Wire.readList(in, () -> Wire.readBytes(in))));
    }
}
