package io.ringkv.node.core.request.codec;

import static io.ringkv.node.core.cluster.peer.WireFields.flag;
import static io.ringkv.node.core.cluster.peer.WireFields.isSet;
import static io.ringkv.node.core.cluster.peer.WireFields.readNullableText;
import static io.ringkv.node.core.cluster.peer.WireFields.readNullableVersion;
import static io.ringkv.node.core.cluster.peer.WireFields.writeNullableText;
import static io.ringkv.node.core.cluster.peer.WireFields.writeNullableVersion;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.StreamedValue;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Deduplication;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.PermissionCache;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.WaiterAttempt;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The requests that a node forwards to one peer in one turn. Another shard of the process gets this object, and another node its binary
 * form:
 *
 * <pre>
 *   frame:   epoch 8 | first id 8 | requests
 *   request: route 4 | timeout ms 4 | queue ms 4 | [client 8] | [{@link Attempt} 41] | [predecessor 8] | [terms] | [origin] | {@linkplain ActionCodec action}
 *   terms:   count 4 | 8 for each
 *   route:   flags 1 | database 1 | level 1 | scope 1
 *   origin:  flags 1 | [request id 24 | settled 8] | [waiter 8 | ticket 8 | since] | trace | writer 8
 * </pre>
 *
 * @param firstId the requests have consecutive ids, which their replies repeat
 * @param entries at least one, all of the same epoch
 * @param size the sum of their {@linkplain #sizeOf sizes}
 */
public record RequestFrame(long firstId, List<Entry> entries, long size) implements StreamedValue {
    public record Entry(DataRequest request, Forwarded header) {}

    /** A frame of requests or replies is sent before the end of the turn once it has this size. */
    public static final int FULL_BYTES = 64 << 10;

    private static final int ENTRY_BYTES = 64;
    private static final int WORD_BYTES = 8;

    // The indexes in these lists are part of the format.
    private static final List<Level> LEVELS = List.of(Level.QUORUM, Level.ONE, Level.ALL);
    private static final List<Route.Scope> SCOPES = List.of(
            Route.Scope.SLOT,
            Route.Scope.CROSS_SLOT,
            Route.Scope.PER_PRIMARY,
            Route.Scope.BACKGROUND,
            Route.Scope.LOOKUP,
            Route.Scope.CROSS_SLOT_BACKGROUND);

    // Flags of a request
    private static final int REPORTS_LAST_COMMIT = 1 << 24;
    private static final int CONFIRMS = 2 << 24;
    private static final int HAS_CLIENT = 4 << 24;
    private static final int HAS_ATTEMPT = 8 << 24;
    private static final int HAS_ORIGIN = 16 << 24;
    private static final int IS_ORDERED = 32 << 24;
    private static final int HAS_TERMS = 64 << 24;

    // Flags of an origin
    private static final int HAS_ID = 1;
    private static final int ID_IS_OF_NODE = 2;
    private static final int STORES_WITHOUT_WRITE = 4;
    private static final int HAS_WAITER = 8;
    private static final int TOUCHES_KEYS = 16;

    /** Returns about how many bytes a request takes in a frame. */
    public static long sizeOf(Action action) {
        long parts = action instanceof BatchAction batch ? batch.parts().size() : 0;
        return ENTRY_BYTES * (1 + parts)
                + action.key().length
                + action.bytes()
                + WORD_BYTES * action.wordCount();
    }

    public long epoch() {
        return entries.get(0).header.epoch();
    }

    public Request toRequest() {
        return Request.builder(Verb.FORWARD).parsedValue(this).build();
    }

    @Override
    public void writeTo(ByteBuf out) {
        ActionCodec actions = new ActionCodec();
        out.writeLong(epoch()).writeLong(firstId);
        for (Entry entry : entries) {
            writeHeader(entry.request, entry.header, out);
            actions.write(entry.request.action(), out);
        }
    }

    private static void writeHeader(DataRequest request, Forwarded header, ByteBuf out) {
        Route route = request.route();
        Attempt attempt = header.attempt();
        int flags = flag(route.reportsLastCommit(), REPORTS_LAST_COMMIT)
                | flag(header.confirms(), CONFIRMS)
                | flag(header.client() != 0, HAS_CLIENT)
                | flag(attempt != null, HAS_ATTEMPT)
                | flag(route.isOrdered(), IS_ORDERED)
                | flag(header.terms().length > 0, HAS_TERMS)
                | flag(!request.origin().isDefault(), HAS_ORIGIN);
        out.writeInt(flags
                | route.database() << 16
                | LEVELS.indexOf(route.level()) << 8
                | SCOPES.indexOf(route.scope()));
        out.writeInt(header.timeoutMs()).writeInt(header.queueMs());
        if (isSet(flags, HAS_CLIENT)) {
            out.writeLong(header.client());
        }
        if (attempt != null) {
            attempt.write(out);
        }
        if (route.isOrdered()) {
            out.writeLong(header.predecessor());
        }
        if (isSet(flags, HAS_TERMS)) {
            WireFields.writeLongs(header.terms(), out);
        }
        if (isSet(flags, HAS_ORIGIN)) {
            writeOrigin(request.origin(), out);
        }
    }

    /** Returns the frame of a {@code FORWARD}. Throws IllegalArgumentException or IndexOutOfBoundsException if it is malformed. */
    public static RequestFrame of(Request forward, PermissionCache permissions) {
        if (forward.parsedValue() instanceof RequestFrame frame) {
            return frame;
        }
        ByteBuf in = Unpooled.wrappedBuffer(forward.requiredValue());
        long epoch = in.readLong();
        long firstId = Objects.checkIndex(in.readLong(), Long.MAX_VALUE / 2);
        ActionCodec actions = new ActionCodec();
        List<Entry> entries = new ArrayList<>();
        do {
            int route = in.readInt();
            Forwarded header = new Forwarded(
                    epoch,
                    in.readUnsignedInt() * 1_000_000,
                    in.readUnsignedInt() * 1_000_000,
                    isSet(route, HAS_CLIENT) ? in.readLong() : 0,
                    isSet(route, HAS_ATTEMPT) ? Attempt.read(in) : null,
                    isSet(route, CONFIRMS),
                    isSet(route, IS_ORDERED) ? in.readLong() : 0,
                    isSet(route, HAS_TERMS) ? WireFields.readLongs(in) : Forwarded.NO_TERMS);
            Origin origin = isSet(route, HAS_ORIGIN) ? readOrigin(in) : Origin.DEFAULT;
            entries.add(new Entry(
                    new DataRequest(actions.read(in, permissions), routeOf(route), origin),
                    header));
        } while (in.isReadable());
        return new RequestFrame(firstId, entries, in.readerIndex());
    }

    private static Route routeOf(int bits) {
        if ((bits & (REPORTS_LAST_COMMIT | IS_ORDERED | 0xffffff)) == 0) {
            return Route.DEFAULT;
        }
        return new Route(
                        Objects.checkIndex(bits >> 16 & 0xff, Slots.DATABASES),
                        LEVELS.get(bits >> 8 & 0xff),
                        SCOPES.get(bits & 0xff),
                        isSet(bits, REPORTS_LAST_COMMIT))
                .withOrder(isSet(bits, IS_ORDERED));
    }

    private static void writeOrigin(Origin origin, ByteBuf out) {
        Deduplication deduplication = origin.deduplication();
        WaiterAttempt waiter = origin.waiter();
        int flags = flag(waiter != null, HAS_WAITER) | flag(origin.touchesKeys(), TOUCHES_KEYS);
        if (deduplication == null) {
            out.writeByte(flags);
        } else {
            RequestId id = deduplication.id();
            out.writeByte(flags
                    | HAS_ID
                    | flag(deduplication.isOfNode(), ID_IS_OF_NODE)
                    | flag(deduplication.storesWithoutWrite(), STORES_WITHOUT_WRITE));
            out.writeLong(id.sessionCreatedMs())
                    .writeLong(id.sessionRandom())
                    .writeLong(id.number())
                    .writeLong(deduplication.settled());
        }
        if (waiter != null) {
            writeNullableVersion(
                    waiter.since(), out.writeLong(waiter.id()).writeLong(waiter.ticket()));
        }
        writeNullableText(origin.trace(), out);
        out.writeLong(origin.writer());
    }

    private static Origin readOrigin(ByteBuf in) {
        int flags = in.readByte();
        Deduplication deduplication = isSet(flags, HAS_ID)
                ? new Deduplication(
                        new RequestId(in.readLong(), in.readLong(), in.readLong()),
                        in.readLong(),
                        isSet(flags, ID_IS_OF_NODE),
                        isSet(flags, STORES_WITHOUT_WRITE))
                : null;
        WaiterAttempt waiter = isSet(flags, HAS_WAITER)
                ? new WaiterAttempt(in.readLong(), in.readLong(), readNullableVersion(in))
                : null;
        return new Origin(
                deduplication,
                waiter,
                readNullableText(in),
                in.readLong(),
                isSet(flags, TOUCHES_KEYS));
    }
}
