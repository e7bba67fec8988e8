package io.ringkv.node.core.service.transaction.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The fields of the messages between nodes, and of intents. Reading throws IndexOutOfBoundsException if one is cut off. */
public final class Wire {

    private Wire() {}

    static void writeBytes(ByteBuf out, byte[] bytes) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    static byte[] readBytes(ByteBuf in) {
        return ByteBufUtil.getBytes(in.readSlice(in.readInt()));
    }

    public static void writeVersion(ByteBuf out, Version version) {
        out.writeLong(version.term()).writeLong(version.sequence());
    }

    public static Version readVersion(ByteBuf in) {
        return new Version(in.readLong(), in.readLong());
    }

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

    public static <T> void writeList(ByteBuf out, Collection<T> elements, Consumer<T> writer) {
        out.writeInt(elements.size());
        elements.forEach(writer);
    }

    public static <T> List<T> readList(ByteBuf in, Supplier<T> reader) {
        List<T> elements = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            elements.add(reader.get());
        }
        return elements;
    }

    public static byte[] encode(Consumer<ByteBuf> writer) {
        ByteBuf out = Unpooled.buffer();
        writer.accept(out);
        return ByteBufUtil.getBytes(out);
    }

    public static byte[] encodeNumbers(List<Integer> numbers) {
        return encode(out -> writeList(out, numbers, out::writeInt));
    }

    public static List<Integer> decodeNumbers(byte[] block) {
        ByteBuf in = Unpooled.wrappedBuffer(block);
        return readList(in, in::readInt);
    }

    public static byte[] encodeSlots(Collection<Integer> slots) {
        return encode(out -> writeList(out, slots, out::writeShort));
    }

    public static List<Integer> decodeSlots(byte[] block) {
        return readSlots(Unpooled.wrappedBuffer(block));
    }

    /** A list that is left out at the end of a message is empty. */
    public static List<Integer> readSlots(ByteBuf in) {
        return in.isReadable() ? readList(in, () -> readSlot(in)) : List.of();
    }
}
