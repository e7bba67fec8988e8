package io.ringkv.redis.stream;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ByteString;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** {@code XREAD} and {@code XREADGROUP}. */
public final class ReadCommands {
    public static final List<Command> ALL = CommandGroup.STREAM.of(
            read(
                            "XREAD [COUNT count] [BLOCK milliseconds] STREAMS key... id...",
                            -4,
                            (args, keys, out) -> new ReadCommands(args).run(keys, out))
                    .streamKeys(1, READ)
                    .parsedBy(ReadCommands::new)
                    .blocking(new BlockingRead())
                    .summary("Returns the entries after an id from each stream."),
            write(
                            "XREADGROUP GROUP group consumer [COUNT count] [BLOCK milliseconds] [CLAIM min-idle-time] [NOACK] STREAMS key... id...",
                            -7,
                            (args, keys, out) -> new ReadCommands(args).run(keys, out))
                    .streamKeys(4, READ_WRITE)
                    .parsedBy(ReadCommands::new)
                    .blocking(new BlockingRead())
                    .event("")
                    .summary(
                            "Delivers new entries to a consumer for the id >, and otherwise its pending ones."));

    /**
     * @param after null for the entries that the group has not delivered yet
     * @param claimed the pending entries that come before the new ones
     */
    private record Source(
            byte[] key,
            StreamValue stream,
            @Nullable ConsumerGroup group,
            @Nullable StreamId after,
            List<ConsumerGroup.Pending> claimed) {
        boolean readsHistory() {
            return group != null && after != null;
        }
    }

    /** Fewer pending entries are read faster than an index is kept. */
    private static final int INDEXED_PENDING_MIN = 64;

    /** A command indexes at most this many pending entries of a group, which bounds its memory. */
    private static final int INDEXED_PER_COMMAND = 10_000;

    private final Args args;
    private long count = -1;
    private long blockMillis;
    private boolean acknowledges;

    /** -1 without {@code CLAIM}. */
    private long claimIdleMs = -1;

    /** The index of the group's name, which the consumer's follows; 0 for none. */
    private int groupIndex;

    ReadCommands(Args args) throws RespException {
        this.args = args;
        boolean needsGroup = args.name().equals("xreadgroup");
        int at = 1;
        while (!args.is(at, "streams", 1)) {
            at = parseOption(at, needsGroup);
        }
        if ((args.count() - at - 1) % 2 != 0) {
            throw new RespException("ERR Unbalanced '" + args.name()
                    + "' list of streams: for each stream key an ID or '" + (needsGroup ? '>' : '$')
                    + "' must be specified.");
        }
        if (needsGroup && groupIndex == 0) {
            throw new RespException("ERR Missing GROUP option for XREADGROUP");
        }
        // Permissions were checked for the keys that follow the first word STREAMS, which may have
        // been a name.
        if (args.count() - at - 1 != 2 * args.keys().size()) {
            throw RespException.syntax();
        }
    }

    private int parseOption(int at, boolean needsGroup) throws RespException {
        if (args.is(at, "count", 1)) {
            count = args.integer(at + 1) > 0 ? args.integer(at + 1) : -1;
            return at + 2;
        }
        if (args.is(at, "block", 1)) {
            args.integer(
                    at + 1,
                    Long.MIN_VALUE,
                    Long.MAX_VALUE,
                    "timeout is not an integer or out of range");
            blockMillis = args.integer(at + 1, 0, Long.MAX_VALUE, "timeout is negative");
            return at + 2;
        }
        boolean isGroup = args.is(at, "group", 2);
        boolean isClaim = args.is(at, "claim", 1);
        if (!isGroup && !isClaim && !args.is(at, "noack", 0)) {
            throw RespException.syntax();
        }
        if (!needsGroup) {
            throw new RespException("ERR The " + args.text(at).toUpperCase(Locale.ROOT)
                    + " option is only supported by XREADGROUP. You called XREAD instead.");
        }
        if (isClaim) {
            args.integer(
                    at + 1,
                    Long.MIN_VALUE,
                    Long.MAX_VALUE,
                    "min-idle-time is not an integer or out of range");
            claimIdleMs = args.integer(
                    at + 1, 0, Long.MAX_VALUE, "min-idle-time must be a positive integer");
            return at + 2;
        }
        groupIndex = isGroup ? at + 1 : groupIndex;
        acknowledges |= !isGroup;
        return isGroup ? at + 3 : at + 1;
    }

    long blockMillis() {
        return blockMillis;
    }

    long claimIdleMs() {
        return claimIdleMs;
    }

    /** Returns null for {@code XREAD}. */
    byte @Nullable [] group() {
        return groupIndex == 0 ? null : args.bytes(groupIndex);
    }

    private void run(Keyspace keys, RespWriter out) throws RespException {
        if (claimIdleMs >= 0) {
            extendDeliveryIndexes(keys);
        }
        List<Source> sources = new ArrayList<>();
        for (int i = 0; i < args.keys().size(); i++) {
            sources.add(open(
                    args.keys().get(i), args.text(args.count() - args.keys().size() + i), keys));
        }
        List<Source> ready = new ArrayList<>();
        Set<ByteString> delivering = new LinkedHashSet<>();
        for (Source source : sources) {
            if (source.group != null) {
                Streams.touch(source.key, source.group, Streams.name(args, groupIndex + 1), keys);
            }
            boolean isRepeated =
                    source.after == null && !delivering.add(new ByteString(source.key));
            if (source.readsHistory()
                    || !isRepeated && source.claimed.size() + newEntries(source).size() > 0) {
                ready.add(source);
            }
        }
        if (ready.isEmpty()) {
            out.nilArray();
        } else if (out.isResp3()) {
            out.map(ready.size());
        } else {
            out.array(ready.size());
        }
        ready.forEach(source -> reply(source, keys, out));
    }

    /** This precedes {@link #open}, because a stream may be named twice, and each source has its own copy of the group. */
    private void extendDeliveryIndexes(Keyspace keys) throws RespException {
        for (byte[] key : args.keys()) {
            ConsumerGroup group = keys.type(key) == ValueType.STREAM
                    ? keys.openStream(key).group(args.bytes(groupIndex))
                    : null;
            if (group != null
                    && !group.hasDeliveryIndex()
                    && group.allPending(null).size() >= INDEXED_PENDING_MIN) {
                group.extendDeliveryIndex(INDEXED_PER_COMMAND);
            }
        }
    }

    private Source open(byte[] key, String id, Keyspace keys) throws RespException {
        StreamValue stream = keys.openStream(key);
        ConsumerGroup group = groupIndex == 0 ? null : stream.group(args.bytes(groupIndex));
        if (groupIndex > 0 && group == null) {
            throw new RespException("NOGROUP No such key '"
                    + new String(key, StandardCharsets.UTF_8) + "' or consumer group '"
                    + args.text(groupIndex) + "' in XREADGROUP with GROUP option");
        }
        if ((id.equals("$") || id.equals("+")) && group != null) {
            throw new RespException("ERR The " + id
                    + " ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. The "
                    + id + " ID would just return an empty result set.");
        }
        if (id.equals(">") && group == null) {
            throw new RespException(
                    "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.");
        }
        return group != null && id.equals(">")
                ? new Source(key, stream, group, null, claimable(stream, group, keys))
                : new Source(key, stream, group, after(id, stream), List.of());
    }

    /** Returns the id after which a read starts. {@code +} stands for the last entry, and {@code $} for the next one. */
    static StreamId after(String id, StreamValue stream) throws RespException {
        if (id.equals("+") && stream.size() > 0) {
            return stream.idAt(stream.size() - 1).previous();
        }
        return id.equals("$") || id.equals("+") ? stream.lastId() : Streams.parse(id, 0);
    }

    /** Returns the pending entries that still exist and have been idle for long enough, the longest idle first. */
    private List<ConsumerGroup.Pending> claimable(
            StreamValue stream, ConsumerGroup group, Keyspace keys) {
        if (claimIdleMs < 0) {
            return List.of();
        }

        NavigableSet<ConsumerGroup.Pending> found =
                new TreeSet<>(Comparator.comparingLong(ConsumerGroup.Pending::deliveredMs)
                        .thenComparing(ConsumerGroup.Pending::id));
        for (ConsumerGroup.Pending pending : group.claimCandidates()) {
            boolean isFull = found.size() == count;
            boolean isIdle = pending.idleMs(keys.nowMs()) >= claimIdleMs;
            if (group.hasDeliveryIndex() && (isFull || !isIdle)) {
                break;
            }
            if (isIdle
                    && (!isFull || pending.deliveredMs() < found.last().deliveredMs())
                    && stream.get(pending.id()) != null) {
                if (isFull) {
                    found.pollLast();
                }
                found.add(isFull ? pending : Streams.reserved(pending, keys));
            }
        }
        return List.copyOf(found);
    }

    private IndexRange newEntries(Source source) {
        StreamId after = source.after == null
                ? Objects.requireNonNull(source.group).lastDelivered()
                : source.after;
        return new IndexRange(source.stream.countThrough(after), source.stream.size())
                .limited(0, count - (count < 0 ? 0 : source.claimed.size()), false);
    }

    private void reply(Source source, Keyspace keys, RespWriter out) {
        if (!out.isResp3()) {
            out.array(2);
        }
        out.bulk(source.key);
        if (source.group == null) {
            Streams.writeRange(source.stream, newEntries(source), false, out);
        } else if (source.after == null) {
            deliver(source, source.group, keys, out);
        } else {
            redeliver(source.stream, source.group, source.after, keys, out);
        }
    }

    private void deliver(Source source, ConsumerGroup group, Keyspace keys, RespWriter out) {
        ConsumerGroup.Member consumer =
                group.touch(args.bytes(groupIndex + 1), keys.nowMs(), !acknowledges);
        IndexRange range = newEntries(source);
        out.array(source.claimed.size() + range.size());
        for (ConsumerGroup.Pending pending : source.claimed) {
            writeDelivered(
                    Objects.requireNonNull(source.stream.get(pending.id())),
                    pending.idleMs(keys.nowMs()),
                    pending.deliveries(),
                    out);
            group.assign(
                    pending.id(),
                    consumer,
                    keys.nowMs(),
                    StreamValue.increment(pending.deliveries()));
        }
        for (StreamEntry entry : source.stream.range(range.from(), range.to(), false)) {
            writeDelivered(entry, 0, 0, out);
            group.advanceTo(entry.id());
            if (!acknowledges) {
                group.assign(entry.id(), consumer, keys.nowMs(), 1);
            }
        }
    }

    private void writeDelivered(StreamEntry entry, long idleMs, long deliveries, RespWriter out) {
        if (claimIdleMs < 0) {
            Streams.write(entry, out);
            return;
        }
        out.array(4);
        Streams.writeIdAndFields(entry, out);
        out.integer(idleMs);
        out.integer(deliveries);
    }

    private void redeliver(
            StreamValue stream,
            ConsumerGroup group,
            StreamId after,
            Keyspace keys,
            RespWriter out) {
        ConsumerGroup.Member consumer =
                Objects.requireNonNull(group.consumer(args.bytes(groupIndex + 1)));
        List<ConsumerGroup.Pending> history = after.equals(StreamId.MAX)
                ? List.of()
                : Streams.first(
                        group.pending(consumer, after.next(), StreamId.MAX),
                        count < 0 ? Long.MAX_VALUE : count,
                        keys);
        out.array(history.size());
        for (ConsumerGroup.Pending pending : history) {
            StreamEntry entry = stream.get(pending.id());
            if (entry == null) {
                out.array(2);
                Streams.write(pending.id(), out);
                out.nilArray();
            } else {
                Streams.write(entry, out);
                group.assign(
                        pending.id(),
                        consumer,
                        keys.nowMs(),
                        StreamValue.increment(pending.deliveries()));
            }
        }
    }
}
