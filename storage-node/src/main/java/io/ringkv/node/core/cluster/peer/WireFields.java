package io.ringkv.node.core.cluster.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The fields of binary messages between nodes. One of variable length is a length of four bytes and that many bytes, or -1 for
 * null. Reading throws IndexOutOfBoundsException if a field is cut off.
 */
public final class WireFields {
    private static final int NULL = -1;

    private WireFields() {}

    public static byte[] encode(Consumer<ByteBuf> writer) {
        ByteBuf out = Unpooled.buffer();
        writer.accept(out);
        return ByteBufUtil.getBytes(out);
    }

    public static void writeBytes(byte[] bytes, ByteBuf out) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    public static byte[] readBytes(ByteBuf in) {
        byte[] field = new byte[Objects.checkIndex(in.readInt(), in.readableBytes() + 1)];
        in.readBytes(field);
        return field;
    }

    public static void writeText(String text, ByteBuf out) {
        writeBytes(text.getBytes(StandardCharsets.UTF_8), out);
    }

    public static String readText(ByteBuf in) {
        return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    public static void writeVersion(Version version, ByteBuf out) {
        out.writeLong(version.term()).writeLong(version.sequence());
    }

    public static Version readVersion(ByteBuf in) {
        return new Version(in.readLong(), in.readLong());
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

    public static <T> void writeOptional(
            @Nullable T value, BiConsumer<T, ByteBuf> writer, ByteBuf out) {
        out.writeBoolean(value != null);
        if (value != null) {
            writer.accept(value, out);
        }
    }

    public static <T> @Nullable T readOptional(ByteBuf in, Function<ByteBuf, T> reader) {
        return in.readBoolean() ? reader.apply(in) : null;
    }

    public static int flag(boolean isSet, int flag) {
        return isSet ? flag : 0;
    }

    public static boolean isSet(int flags, int flag) {
        return (flags & flag) != 0;
    }

    public static void writeNullableText(@Nullable String text, ByteBuf out) {
        if (text == null) {
            out.writeInt(NULL);
        } else {
            writeText(text, out);
        }
    }

    public static @Nullable String readNullableText(ByteBuf in) {
        int length = in.readInt();
        return length == NULL ? null : in.readSlice(length).toString(StandardCharsets.UTF_8);
    }

    public static void writeNullableVersion(@Nullable Version version, ByteBuf out) {
        if (version == null) {
            out.writeInt(NULL);
        } else {
            out.writeInt(2 * Long.BYTES).writeLong(version.term()).writeLong(version.sequence());
        }
    }

    public static @Nullable Version readNullableVersion(ByteBuf in) {
        return in.readInt() == NULL ? null : new Version(in.readLong(), in.readLong());
    }

    /** Writes the number of words, and a field for each. */
    public static void writeWords(List<byte[]> words, ByteBuf out) {
        out.writeInt(words.size());
        for (int i = 0; i < words.size(); i++) {
            writeBytes(words.get(i), out);
        }
    }

    public static List<byte[]> readWords(ByteBuf in) {
        int count = readCount(in);
        List<byte[]> words = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            words.add(readBytes(in));
        }
        return words;
    }

    public static void writeLongs(long[] numbers, ByteBuf out) {
        out.writeInt(numbers.length);
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    public static long[] readLongs(ByteBuf in) {
        long[] numbers = new long[readCount(in)];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = in.readLong();
        }
        return numbers;
    }

    /** Reads a number of elements, which cannot exceed the number of fields that may still follow. */
    public static int readCount(ByteBuf in) {
        return Objects.checkIndex(in.readInt(), in.readableBytes() / Integer.BYTES + 1);
    }
}
