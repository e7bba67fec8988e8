package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.record.RequestId;

import java.util.Collection;
import java.util.List;

/** The fields that only transactions have, in messages and in intents. */
public final class TransactionFields {

    private TransactionFields() {}

    static void writeId(ByteBuf out, RequestId id) {
        out.writeLong(id.sessionCreatedMs()).writeLong(id.sessionRandom()).writeLong(id.number());
    }

    static RequestId readId(ByteBuf in) {
        return new RequestId(in.readLong(), in.readLong(), in.readLong());
    }

    static int readSlot(ByteBuf in) {
        int slot = in.readUnsignedShort();
        if (slot >= Slots.ALL) {
            throw new IllegalArgumentException("there is no slot " + slot);
        }
        return slot;
    }

    public static byte[] encodeNumbers(List<Integer> numbers) {
        return WireFields.encode(out -> WireFields.writeList(out, numbers, out::writeInt));
    }

    public static List<Integer> decodeNumbers(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        return WireFields.readList(in, in::readInt);
    }

    public static byte[] encodeSlots(Collection<Integer> slots) {
        return WireFields.encode(out -> WireFields.writeList(out, slots, out::writeShort));
    }

    public static List<Integer> decodeSlots(byte[] block) {
        return readSlots(Unpooled.wrappedBuffer(block));
    }

    /** A list that is left out at the end of a message is empty. */
    public static List<Integer> readSlots(ByteBuf in) {
        return in.isReadable() ? WireFields.readList(in, () -> readSlot(in)) : List.of();
    }
}
