package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.record.Version;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.ranking.Hit;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** The binary form of what nodes exchange for searches. Reading malformed bytes throws an IndexOutOfBoundsException. */
final class Wire {
    private Wire() {}

    static byte[] encode(Consumer<ByteBuf> writer) {
        ByteBuf out = Unpooled.buffer();
        writer.accept(out);
        return ByteBufUtil.getBytes(out);
    }

    static void writeBytes(byte[] bytes, ByteBuf out) {
        out.writeInt(bytes.length).writeBytes(bytes);
    }

    static byte[] readBytes(ByteBuf in) {
        return ByteBufUtil.getBytes(in.readSlice(in.readInt()));
    }

    static void writeText(String text, ByteBuf out) {
        writeBytes(text.getBytes(StandardCharsets.UTF_8), out);
    }

    static String readText(ByteBuf in) {
        return Words.text(readBytes(in));
    }

    static <T> void writeList(Collection<T> elements, BiConsumer<T, ByteBuf> writer, ByteBuf out) {
        out.writeInt(elements.size());
        elements.forEach(element -> writer.accept(element, out));
    }

    static <T> List<T> readList(ByteBuf in, Function<ByteBuf, T> reader) {
        List<T> elements = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            elements.add(reader.apply(in));
        }
        return elements;
    }

    static <T> void writeOptional(@Nullable T value, BiConsumer<T, ByteBuf> writer, ByteBuf out) {
        out.writeBoolean(value != null);
        if (value != null) {
            writer.accept(value, out);
        }
    }

    static <T> @Nullable T readOptional(ByteBuf in, Function<ByteBuf, T> reader) {
        return in.readBoolean() ? reader.apply(in) : null;
    }

    static void writeStatistics(Statistics statistics, ByteBuf out) {
        out.writeDouble(statistics.documents())
                .writeDouble(statistics.words())
                .writeShort(statistics.matches().length);
        Arrays.stream(statistics.matches()).forEach(out::writeDouble);
    }

    static Statistics readStatistics(ByteBuf in) {
        double documents = in.readDouble();
        double words = in.readDouble();
        double[] matches = new double[in.readUnsignedShort()];
        Arrays.setAll(matches, any -> in.readDouble());
        return new Statistics(documents, words, matches);
    }

    /** Only the hit's own primary needs its slot and version. */
    static void writeHit(Hit hit, ByteBuf out) {
        writeBytes(hit.id().key(), out);
        out.writeDouble(hit.score());
        writeOptional(hit.sortKey(), Wire::writeBytes, out);
        out.writeByte(hit.distances().length);
        for (float distance : hit.distances()) {
            out.writeFloat(distance);
        }
        writeList(hit.values(), Wire::writeValue, out);
    }

    static Hit readHit(ByteBuf in) {
        KeyVersion id = new KeyVersion(readBytes(in), 0, Version.NONE);
        double score = in.readDouble();
        byte[] sortKey = readOptional(in, Wire::readBytes);
        float[] distances = new float[in.readUnsignedByte()];
        for (int i = 0; i < distances.length; i++) {
            distances[i] = in.readFloat();
        }
        return new Hit(id, score, sortKey, distances, readList(in, Wire::readValue));
    }

    private static void writeValue(NamedValue value, ByteBuf out) {
        writeBytes(value.nameBytes(), out);
        writeBytes(value.text(), out);
        out.writeBoolean(value.isNumber());
    }

    private static NamedValue readValue(ByteBuf in) {
        return new NamedValue(NamedValue.nameOf(readBytes(in)), readBytes(in), in.readBoolean());
    }
}
