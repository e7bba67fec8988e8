package io.ringkv.node.core.retry;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.CachedReply;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The block of {@code REPLY_CACHE}. The replies of a slot come with what their cache has released, since they lack that. */
public record CacheUpdate(List<Released> released, List<SlotReplies> slots) {

    private static final byte RELEASED = 0;
    private static final byte SLOT = 1;

    public Request toRequest() {
        return Request.builder(Verb.REPLY_CACHE).tag("r").value(encode()).build();
    }

    public byte[] encode() {
        int bytes = 0;
        for (Released each : released) {
            bytes += 1 + Integer.BYTES + (2 + each.open().length) * Long.BYTES;
        }
        for (SlotReplies each : slots) {
            bytes += 1 + Short.BYTES + 3 * Long.BYTES + CachedReply.wireBytes(each.replies());
        }
        ByteBuffer out = ByteBuffer.allocate(bytes);
        for (Released each : released) {
            out.put(RELEASED)
                    .putLong(each.session())
                    .putLong(each.through())
                    .putInt(each.open().length);
            Arrays.stream(each.open()).forEach(out::putLong);
        }
        for (SlotReplies each : slots) {
            out.put(SLOT)
                    .putShort((short) each.slot())
                    .putLong(each.term())
                    .putLong(each.position())
                    .putLong(each.since());
            CachedReply.encode(each.replies(), out);
        }
        return out.array();
    }

    /** Throws IllegalArgumentException if the block is truncated. */
    public static CacheUpdate decode(byte[] block) {
        CacheUpdate update = new CacheUpdate(new ArrayList<>(), new ArrayList<>());
        ByteBuffer in = ByteBuffer.wrap(block);
        try {
            while (in.hasRemaining()) {
                if (in.get() == RELEASED) {
                    update.released.add(new Released(
                            in.getLong(),
                            in.getLong(),
                            LongStream.generate(in::getLong).limit(in.getInt()).toArray()));
                } else {
                    update.slots.add(new SlotReplies(
                            in.getShort(),
                            in.getLong(),
                            in.getLong(),
                            in.getLong(),
                            CachedReply.decode(in)));
                }
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("an update of the reply cache is truncated", e);
        }
        return update;
    }
}
