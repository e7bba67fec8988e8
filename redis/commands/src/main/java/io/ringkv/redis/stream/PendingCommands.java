package io.ringkv.redis.stream;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The commands on entries that a group has delivered, and that are not acknowledged yet. */
public final class PendingCommands {
    public static final List<Command> ALL = CommandGroup.STREAM.of(
            write("XACK key group id...", -4, PendingCommands::xack)
                    .key(1, WRITE)
                    .flags(FAST)
                    .event("")
                    .summary("Acknowledges entries and returns how many were pending."),
            read(
                            "XPENDING key group [[IDLE min-idle-time] start end count [consumer]]",
                            -3,
                            PendingCommands::xpending)
                    .key(1, READ)
                    .summary("Returns a summary of a group's pending entries, or a range of them."),
            write(
                            "XCLAIM key group consumer min-idle-time id... [IDLE ms] [TIME unix-time-ms] [RETRYCOUNT count] [FORCE] [JUSTID [DELETED]] [LASTID id]",
                            -6,
                            Claim::xclaim)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .event("")
                    .summary("Transfers pending entries to a consumer."),
            write(
                            "XAUTOCLAIM key group consumer min-idle-time start [COUNT count] [JUSTID]",
                            -6,
                            Claim::xautoclaim)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .event("")
                    .summary("Transfers pending entries that have been idle for long enough."));

    private PendingCommands() {}

    private static void xack(Args args, Keyspace keys, RespWriter out) throws RespException {
        ConsumerGroup group = keys.openStream(args.bytes(1)).group(args.bytes(2));
        long acknowledged = 0;
        if (group != null) {
            for (StreamId id : Streams.idsFrom(args, 3)) {
                acknowledged += group.acknowledge(id) ? 1 : 0;
            }
        }
        out.integer(acknowledged);
    }

    private static void xpending(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() == 3) {
            writeSummary(Streams.group(args, keys.openStream(args.bytes(1))), keys, out);
            return;
        }
        if (args.count() < 6 || args.count() > 9) {
            throw RespException.syntax();
        }
        int at = args.is(3, "idle", 0) ? 5 : 3;
        long idleMin = at == 5 ? args.integer(4) : 0;
        if (args.count() < at + 3) {
            throw RespException.syntax();
        }
        long count = args.integer(at + 2);
        StreamId start = Streams.bound(args, at, false);
        StreamId end = Streams.bound(args, at + 1, true);
        ConsumerGroup group = Streams.group(args, keys.openStream(args.bytes(1)));
        ConsumerGroup.Member owner =
                args.count() > at + 3 ? group.consumer(args.bytes(at + 3)) : null;
        boolean isUnknownConsumer = args.count() > at + 3 && owner == null;
        List<ConsumerGroup.Pending> found = new ArrayList<>();
        Iterator<ConsumerGroup.Pending> all =
                group.pending(owner, start, end).entries().iterator();
        while (!isUnknownConsumer && found.size() < count && all.hasNext()) {
            ConsumerGroup.Pending pending = all.next();
            if (pending.idleMs(keys.nowMs()) >= idleMin) {
                found.add(Streams.reserved(pending, keys));
            }
        }
        out.array(found.size());
        for (ConsumerGroup.Pending pending : found) {
            out.array(4);
            Streams.write(pending.id(), out);
            out.bulk(pending.consumer());
            out.integer(pending.idleMs(keys.nowMs()));
            out.integer(pending.deliveries());
        }
    }

    private static void writeSummary(ConsumerGroup group, Keyspace keys, RespWriter out) {
        ConsumerGroup.PendingRange all = group.allPending(null);
        out.array(4);
        out.integer(all.size());
        if (all.size() == 0) {
            out.nil();
            out.nil();
            out.nilArray();
            return;
        }
        Streams.write(Streams.first(all, 1, keys).get(0).id(), out);
        Streams.write(group.lastPendingId(), out);
        long owners = 0;
        for (ConsumerGroup.Member consumer : group.consumers()) {
            owners += group.allPending(consumer).size() > 0 ? 1 : 0;
        }
        out.array(owners);
        for (ConsumerGroup.Member consumer : group.consumers()) {
            long pending = group.allPending(consumer).size();
            if (pending > 0) {
                out.array(2);
                out.bulk(consumer.name());
                out.bulk(Long.toString(pending));
            }
        }
    }
}
