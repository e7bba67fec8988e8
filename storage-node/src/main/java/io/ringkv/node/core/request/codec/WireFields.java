package io.ringkv.node.core.request.codec;

import io.netty.buffer.ByteBuf;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The fields of variable length in a frame. Each is a length of four bytes and that many bytes, or -1 for null. */
final class WireFields {
    private static final int NULL = -1;

    private WireFields() {}

    static int flag(boolean isSet, int flag) {
        return isSet ? flag : 0;
    }

    static boolean isSet(int flags, int flag) {
        return (flags & flag) != 0;
    }

    static void writeText(@Nullable String text, ByteBuf out) {
        if (text == null) {
            out.writeInt(NULL);
        } else {
            BinaryReplies.writeField(text.getBytes(StandardCharsets.UTF_8), out);
        }
    }

    static @Nullable String readText(ByteBuf in) {
        int length = in.readInt();
        return length == NULL ? null : in.readSlice(length).toString(StandardCharsets.UTF_8);
    }

    static void writeVersion(@Nullable Version version, ByteBuf out) {
        if (version == null) {
            out.writeInt(NULL);
        } else {
            out.writeInt(2 * Long.BYTES).writeLong(version.term()).writeLong(version.sequence());
        }
    }

    static @Nullable Version readVersion(ByteBuf in) {
        return in.readInt() == NULL ? null : new Version(in.readLong(), in.readLong());
    }

    /** Writes the number of words, and a field for each. */
    static void writeWords(List<byte[]> words, ByteBuf out) {
        out.writeInt(words.size());
        for (int i = 0; i < words.size(); i++) {
            BinaryReplies.writeField(words.get(i), out);
        }
    }

    static List<byte[]> readWords(ByteBuf in) {
        int count = readCount(in);
        List<byte[]> words = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            words.add(BinaryReplies.readField(in));
        }
        return words;
    }

    static void writeLongs(long[] numbers, ByteBuf out) {
        out.writeInt(numbers.length);
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    static long[] readLongs(ByteBuf in) {
        long[] numbers = new long[readCount(in)];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = in.readLong();
        }
        return numbers;
    }

    /** Reads a number of elements, which cannot exceed the number of fields that may still follow. */
    static int readCount(ByteBuf in) {
        return Objects.checkIndex(in.readInt(), in.readableBytes() / Integer.BYTES + 1);
    }
}
