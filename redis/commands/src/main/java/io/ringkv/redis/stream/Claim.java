package io.ringkv.redis.stream;

import io.ringkv.protocol.Formats;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** One {@code XCLAIM} or {@code XAUTOCLAIM}. */
final class Claim {
    /** {@code XAUTOCLAIM} examines this many pending entries for each one that it may return. */
    private static final int ATTEMPTS_PER_ENTRY = 10;

    private static final long AUTOCLAIM_COUNT_MAX = Long.MAX_VALUE / 16;

    private final Args args;
    private final Keyspace keys;
    private final List<StreamId> claimed = new ArrayList<>();
    private final List<StreamId> deleted = new ArrayList<>();
    private long idleMin;
    private long deliveredMs;
    private long deliveries = -1;
    private boolean forces;
    private boolean onlyIds;

    /** Lets a load restore a pending id whose entry has been deleted. */
    private boolean takesDeleted;

    private StreamId lastId = StreamId.MIN;

    private Claim(Args args, Keyspace keys) {
        this.args = args;
        this.keys = keys;
        this.deliveredMs = keys.nowMs();
    }

    static void xclaim(Args args, Keyspace keys, RespWriter out) throws RespException {
        StreamValue stream = keys.openStream(args.bytes(1));
        ConsumerGroup group = Streams.group(args, stream);
        Claim claim = new Claim(args, keys);
        claim.idleMin = claim.number(4, "min-idle-time");
        List<StreamId> ids = new ArrayList<>();
        int at = 5;
        while (at < args.count() && Streams.tryParse(args.text(at), 0) != null) {
            ids.add(Streams.id(args, at++));
        }
        claim.parseOptions(at);
        if (claim.lastId.isAfter(group.lastDelivered())) {
            group.setPosition(claim.lastId, group.entriesRead());
        }
        Streams.touch(args.bytes(1), group, Streams.name(args, 3), keys);
        ids.forEach(id -> claim.claim(stream, group, id));
        claim.writeClaimed(stream, out);
    }

    private long number(int i, String what) throws RespException {
        return args.integer(
                i,
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                "Invalid " + what + " argument for " + args.command().title());
    }

    private void parseOptions(int first) throws RespException {
        for (int i = first; i < args.count(); i++) {
            if (args.is(i, "force", 0)) {
                forces = true;
            } else if (args.is(i, "justid", 0)) {
                onlyIds = true;
            } else if (args.is(i, "deleted", 0)
                    && onlyIds
                    && keys.format() >= Formats.SAFE_DEFAULTS) {
                takesDeleted = true;
            } else if (args.is(i, "idle", 1)) {
                deliveredMs = keys.nowMs() - number(++i, "IDLE option");
            } else if (args.is(i, "time", 1)) {
                deliveredMs = number(++i, "TIME option");
            } else if (args.is(i, "retrycount", 1)) {
                deliveries = number(++i, "RETRYCOUNT option");
            } else if (args.is(i, "lastid", 1)) {
                lastId = Streams.id(args, ++i);
            } else {
                throw new RespException("ERR Unrecognized XCLAIM option '" + args.text(i) + "'");
            }
        }
        deliveredMs = deliveredMs < 0 ? keys.nowMs() : Math.min(deliveredMs, keys.nowMs());
    }

    static void xautoclaim(Args args, Keyspace keys, RespWriter out) throws RespException {
        Claim claim = new Claim(args, keys);
        claim.idleMin = claim.number(4, "min-idle-time");
        StreamId next = Streams.bound(args, 5, false);
        long count = 100;
        for (int i = 6; i < args.count(); i++) {
            if (args.is(i, "count", 1)) {
                count = args.integer(++i, 1, AUTOCLAIM_COUNT_MAX, "COUNT must be > 0");
            } else if (args.is(i, "justid", 0)) {
                claim.onlyIds = true;
            } else {
                throw RespException.syntax();
            }
        }
        StreamValue stream = keys.openStream(args.bytes(1));
        ConsumerGroup group = Streams.group(args, stream);
        Streams.touch(args.bytes(1), group, Streams.name(args, 3), keys);
        next = group.firstPendingFrom(next);
        for (long attempts = count * ATTEMPTS_PER_ENTRY;
                next != null && attempts > 0 && claim.claimed.size() + claim.deleted.size() < count;
                attempts--) {
            claim.claim(stream, group, next);
            next = next.equals(StreamId.MAX) ? null : group.firstPendingFrom(next.next());
        }
        out.array(3);
        Streams.write(next == null ? StreamId.MIN : next, out);
        claim.writeClaimed(stream, out);
        out.array(claim.deleted.size());
        claim.deleted.forEach(id -> Streams.write(id, out));
    }

    private void claim(StreamValue stream, ConsumerGroup group, StreamId id) {
        if (!takesDeleted && stream.get(id) == null) {
            group.acknowledge(id);
            add(deleted, id);
            return;
        }
        ConsumerGroup.Pending pending = group.pending(id);
        if (pending == null ? !forces : pending.idleMs(keys.nowMs()) < idleMin) {
            return;
        }
        long before = pending == null ? 1 : pending.deliveries();
        long counted = onlyIds ? before : StreamValue.increment(before);
        group.assign(
                id,
                group.touch(args.bytes(3), keys.nowMs(), true),
                deliveredMs,
                deliveries < 0 ? counted : deliveries);
        add(claimed, id);
    }

    private void add(List<StreamId> ids, StreamId id) {
        keys.reserve(4L * Long.BYTES);
        ids.add(id);
    }

    private void writeClaimed(StreamValue stream, RespWriter out) {
        out.array(claimed.size());
        for (StreamId id : claimed) {
            if (onlyIds) {
                Streams.write(id, out);
            } else {
                Streams.write(Objects.requireNonNull(stream.get(id)), out);
            }
        }
    }
}
