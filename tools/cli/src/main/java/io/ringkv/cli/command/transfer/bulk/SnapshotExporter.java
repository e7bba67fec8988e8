package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.transfer.content.KeyWriter;
import io.ringkv.cli.command.transfer.rdb.Spool;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.StreamId;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the pages of a snapshot. The shards take turns, so the parts of a large collection are kept until the last has arrived. */
final class SnapshotExporter {
    private final KeyWriter writer;
    private final Map<Map.Entry<Integer, ByteBuffer>, Spool> incomplete = new HashMap<>();

    /** The highest id that the commands of the current stream have deleted. */
    private StreamId deletedId = StreamId.MIN;

    SnapshotExporter(KeyWriter writer) {
        this.writer = writer;
    }

    /** Returns the number of keys that it has written. */
    int write(BackupSnapshot.Page page) throws IOException {
        writer.write(page.strings());
        int keys = page.strings().size();
        for (BackupSnapshot.Part each : page.parts()) {
            CollectionPart part = each.content();
            writer.requireCollections(part.key(), part.type());
            Map.Entry<Integer, ByteBuffer> key =
                    Map.entry(page.database(), ByteBuffer.wrap(part.key()));
            if (part.more()) {
                byte[] encoded = part.encode();
                DataOutputStream out =
                        new DataOutputStream(incomplete.computeIfAbsent(key, first -> new Spool()));
                out.writeInt(encoded.length);
                out.write(encoded);
                continue;
            }
            try (Spool earlier = incomplete.remove(key)) {
                if (earlier != null) {
                    writeParts(earlier);
                }
            }
            write(part);
            keys++;
        }
        return keys;
    }

    private void write(CollectionPart part) {
        if (part.isFirst()) {
            deletedId = StreamId.MIN;
        }
        boolean needsForce = false;
        if (part.type() == ValueType.STREAM) {
            for (List<byte[]> command : part.commands()) {
                String name = CollectionPart.name(command);
                if (name.equals("XDEL")) {
                    deletedId = Collections.max(List.of(deletedId, StreamId.of(command.get(1))));
                }
                needsForce = name.equals("XSETID") && needsForce(command);
            }
        }
        writer.write(needsForce ? part.withForcedIds() : part);
    }

    /** Redis lacks that option, so it is added only if a plain XSETID cannot undo the deletion of a placeholder. */
    private boolean needsForce(List<byte[]> setId) {
        boolean keepsDeletedId = StreamId.of(setId.get(setId.size() - 1)).equals(StreamId.MIN);
        return deletedId.isAfter(keepsDeletedId ? StreamId.MIN : StreamId.of(setId.get(1)));
    }

    private void writeParts(Spool parts) throws IOException {
        long left = parts.size();
        DataInputStream in = new DataInputStream(parts.read());
        while (left > 0) {
            byte[] encoded = in.readNBytes(in.readInt());
            left -= Integer.BYTES + encoded.length;
            write(CollectionPart.decode(encoded));
        }
    }
}
