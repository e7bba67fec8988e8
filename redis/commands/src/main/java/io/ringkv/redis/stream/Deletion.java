package io.ringkv.redis.stream;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** One {@code XDELEX} or {@code XACKDEL}. */
final class Deletion {
    static final String SYNTAX = References.SYNTAX + " IDS numids id...";

    private static final int NOT_FOUND = -1;
    private static final int DELETED = 1;
    private static final int STILL_REFERENCED = 2;

    private @Nullable References references;
    private int firstId;
    private int idCount;

    private Deletion(Args args, int first) throws RespException {
        for (int i = first; i < args.count(); i++) {
            if (references == null && References.at(args, i) != null) {
                references = References.at(args, i);
            } else if (args.is(i, "ids", 1)) {
                long count = args.integer(
                        i + 1, 1, Long.MAX_VALUE, "Number of IDs must be a positive integer");
                firstId = i + 2;
                if (count > args.count() - firstId) {
                    throw new RespException(
                            "ERR The `numids` parameter must match the number of arguments");
                }
                idCount = (int) count;
                i += 1 + idCount;
            } else {
                throw RespException.syntax();
            }
        }
        if (idCount == 0) {
            throw new RespException("ERR IDS option is required");
        }
    }

    static void run(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean acknowledges = args.name().equals("xackdel");
        StreamValue stream = keys.openStream(args.bytes(1));
        Deletion deletion = new Deletion(args, acknowledges ? 3 : 2);
        ConsumerGroup group = acknowledges ? stream.group(args.bytes(2)) : null;
        References references = Objects.requireNonNullElse(deletion.references, References.KEEPREF);
        List<ConsumerGroup> groups = references.groupsOf(stream, keys);
        long sizeBefore = stream.size();
        out.array(deletion.idCount);
        for (int i = 0; i < deletion.idCount; i++) {
            if (acknowledges ? group == null : !stream.exists()) {
                out.integer(NOT_FOUND);
                continue;
            }
            StreamId id = Streams.id(args, deletion.firstId + i);
            if (group != null && !group.acknowledge(id)) {
                out.integer(NOT_FOUND);
            } else if (references.release(id, groups)) {
                out.integer(stream.delete(id) || acknowledges ? DELETED : NOT_FOUND);
            } else {
                out.integer(STILL_REFERENCED);
            }
        }
        if (stream.size() < sizeBefore) {
            keys.addEvent(ValueType.STREAM, "xdel", args.bytes(1));
        }
    }
}
