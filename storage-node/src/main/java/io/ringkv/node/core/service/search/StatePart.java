package io.ringkv.node.core.service.search;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.search.ranking.Census;
import io.ringkv.search.ranking.Scope;

import java.util.List;
import java.util.function.ObjLongConsumer;

/** A primary's part of {@code FT.INFO}. It reports the progress of an index that takes long to build, instead of waiting. */
final class StatePart extends SearchPart {
    private static final long WAIT_NANOS = 1_000_000_000L;

    /** @param progress from 0 to 1 */
    record State(
            Census census,
            boolean isBuilding,
            double progress,
            long diskBytes,
            boolean awaitsDiskSpace) {
        byte[] encode() {
            return WireFields.encode(out -> {
                out.writeLong(census.documents()).writeLong(census.failures());
                WireFields.writeText(census.lastError(), out);
                WireFields.writeBytes(census.lastErrorKey(), out);
                out.writeBoolean(isBuilding).writeDouble(progress).writeLong(diskBytes);
                if (awaitsDiskSpace) {
                    out.writeBoolean(true);
                }
            });
        }

        static State decode(byte[] bytes) {
            ByteBuf in = Unpooled.wrappedBuffer(bytes);
            Census census = new Census(
                    in.readLong(),
                    in.readLong(),
                    WireFields.readText(in),
                    WireFields.readBytes(in));
            return new State(
                    census,
                    in.readBoolean(),
                    in.readDouble(),
                    in.readLong(),
                    in.isReadable() && in.readBoolean());
        }

        State plus(State other) {
            return new State(
                    census.plus(other.census),
                    isBuilding || other.isBuilding,
                    Math.min(progress, other.progress),
                    diskBytes + other.diskBytes,
                    awaitsDiskSpace || other.awaitsDiskSpace);
        }
    }

    private final long waitsUntil;

    StatePart(Setup setup, long now) {
        super(setup);
        this.waitsUntil = now + WAIT_NANOS;
    }

    @Override
    boolean beginsEarly(long now) {
        return now >= waitsUntil && index.isBuilding();
    }

    @Override
    void begin(long now, Scope scope) {
        boolean isBuilding = index.isBuilding();
        double progress = index.progress();
        ObjLongConsumer<Census> onCounted = (census, at) -> complete(
                new State(census, isBuilding, progress, index.diskBytes(), index.awaitsDiskSpace())
                        .encode(),
                List.of());
        if (index.isOpen()) {
            work.read(
                    index,
                    snapshot -> Census.of(snapshot, scope, work),
                    new Outcome<>(onCounted, this::failed));
        } else {
            onCounted.accept(Census.EMPTY, now);
        }
    }
}
