package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.record.Version;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.query.Statistics;
import io.ringkv.search.ranking.Hit;

import java.util.Arrays;

/** The fields that only searches have, in the messages between nodes. */
final class SearchFields {
    private SearchFields() {}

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
        WireFields.writeBytes(hit.id().key(), out);
        out.writeDouble(hit.score());
        WireFields.writeOptional(hit.sortKey(), WireFields::writeBytes, out);
        out.writeByte(hit.distances().length);
        for (float distance : hit.distances()) {
            out.writeFloat(distance);
        }
        WireFields.writeList(out, hit.values(), value -> writeValue(value, out));
    }

    static Hit readHit(ByteBuf in) {
        KeyVersion id = new KeyVersion(WireFields.readBytes(in), 0, Version.NONE);
        double score = in.readDouble();
        byte[] sortKey = WireFields.readOptional(in, WireFields::readBytes);
        float[] distances = new float[in.readUnsignedByte()];
        for (int i = 0; i < distances.length; i++) {
            distances[i] = in.readFloat();
        }
        return new Hit(id, score, sortKey, distances, WireFields.readList(in, () -> readValue(in)));
    }

    private static void writeValue(NamedValue value, ByteBuf out) {
        WireFields.writeBytes(value.nameBytes(), out);
        WireFields.writeBytes(value.text(), out);
        out.writeBoolean(value.isNumber());
    }

    private static NamedValue readValue(ByteBuf in) {
        return new NamedValue(
                NamedValue.nameOf(WireFields.readBytes(in)),
                WireFields.readBytes(in),
                in.readBoolean());
    }
}
