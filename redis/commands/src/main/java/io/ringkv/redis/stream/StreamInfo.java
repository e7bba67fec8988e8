package io.ringkv.redis.stream;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.KeySpec.Access.READ;

import io.ringkv.redis.collection.ConsumerGroup;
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

import java.util.List;

/** {@code XINFO}. */
public final class StreamInfo {
    public static final List<Command> ALL = CommandGroup.STREAM.of(container(
                    "XINFO",
                    read(
                                    "STREAM key [FULL [COUNT count]]",
                                    -3,
                                    (args, keys, out) ->
                                            new StreamInfo(args, keys, out).writeStream(args))
                            .key(2, READ)
                            .summary("Describes a stream."),
                    read(
                                    "GROUPS key",
                                    3,
                                    (args, keys, out) ->
                                            new StreamInfo(args, keys, out).writeGroups())
                            .key(2, READ)
                            .summary("Describes the groups of a stream."),
                    read(
                                    "CONSUMERS key group",
                                    4,
                                    (args, keys, out) ->
                                            new StreamInfo(args, keys, out).writeConsumers(args))
                            .key(2, READ)
                            .summary("Describes the consumers of a group."))
            .summary("Inspects a stream."));

    /** The fields about Redis' radix tree are estimated with its default node size. */
    private static final int ENTRIES_PER_NODE = 100;

    private final Keyspace keys;
    private final RespWriter out;
    private final StreamValue stream;

    private StreamInfo(Args args, Keyspace keys, RespWriter out) throws RespException {
        this.keys = keys;
        this.out = out;
        this.stream = keys.openStream(args.bytes(2));
        if (!stream.exists()) {
            throw RespException.noSuchKey();
        }
    }

    private void writeStream(Args args) throws RespException {
        boolean isFull = args.count() > 3;
        if (isFull
                && !(args.is(3, "full", 0)
                        && (args.count() == 4 || args.count() == 6 && args.is(4, "count", 1)))) {
            throw Streams.subcommandSyntax(args);
        }
        long count = args.count() == 6 && args.integer(5) >= 0 ? args.integer(5) : 10;
        long nodes = (stream.size() + ENTRIES_PER_NODE - 1) / ENTRIES_PER_NODE;
        out.map(isFull ? 9 : 10);
        field("length", stream.size());
        field("radix-tree-keys", nodes);
        field("radix-tree-nodes", nodes + 1);
        field("last-generated-id", stream.lastId());
        field("max-deleted-entry-id", stream.maxDeletedId());
        field("entries-added", stream.entriesAdded());
        field("recorded-first-entry-id", stream.firstId());
        if (isFull) {
            writeContent(count == 0 ? Long.MAX_VALUE : count);
        } else {
            field("groups", stream.groupCount());
            writeEnd("first-entry", false);
            writeEnd("last-entry", true);
        }
    }

    private void writeEnd(String name, boolean last) {
        out.bulk(name);
        if (stream.size() == 0) {
            out.nil();
        } else {
            long rank = last ? stream.size() - 1 : 0;
            stream.range(rank, rank + 1, false).forEach(entry -> Streams.write(entry, out));
        }
    }

    private void writeContent(long count) {
        out.bulk("entries");
        Streams.writeRange(stream, new IndexRange(0, Math.min(count, stream.size())), false, out);
        out.bulk("groups");
        out.array(stream.groupCount());
        for (ConsumerGroup group : stream.groups()) {
            out.map(7);
            field("name", group.name());
            writePosition(group);
            writePending(group, null, count);
            out.bulk("consumers");
            out.array(group.consumerCount());
            for (ConsumerGroup.Member consumer : group.consumers()) {
                out.map(5);
                field("name", consumer.name());
                field("seen-time", consumer.seenMs());
                field("active-time", consumer.activeMs());
                writePending(group, consumer, count);
            }
        }
    }

    private void writePending(
            ConsumerGroup group, ConsumerGroup.@Nullable Member owner, long count) {
        ConsumerGroup.PendingRange all = group.allPending(owner);
        field("pel-count", all.size());
        out.bulk("pending");
        out.array(Math.min(count, all.size()));
        for (ConsumerGroup.Pending pending : Streams.first(all, count, keys)) {
            out.array(owner == null ? 4 : 3);
            Streams.write(pending.id(), out);
            if (owner == null) {
                out.bulk(pending.consumer());
            }
            out.integer(pending.deliveredMs());
            out.integer(pending.deliveries());
        }
    }

    private void writeGroups() {
        out.array(stream.groupCount());
        for (ConsumerGroup group : stream.groups()) {
            out.map(6);
            field("name", group.name());
            field("consumers", group.consumerCount());
            field("pending", group.allPending(null).size());
            writePosition(group);
        }
    }

    private void writePosition(ConsumerGroup group) {
        field("last-delivered-id", group.lastDelivered());
        out.bulk("entries-read");
        out.integerOrNil(group.entriesRead() == StreamValue.UNKNOWN ? null : group.entriesRead());
        out.bulk("lag");
        out.integerOrNil(group.lag());
    }

    private void writeConsumers(Args args) throws RespException {
        ConsumerGroup group = Streams.groupOfSubcommand(args, stream);
        out.array(group.consumerCount());
        for (ConsumerGroup.Member consumer : group.consumers()) {
            out.map(4);
            field("name", consumer.name());
            field("pending", group.allPending(consumer).size());
            field("idle", Math.max(0, keys.nowMs() - consumer.seenMs()));
            field(
                    "inactive",
                    consumer.activeMs() < 0 ? -1 : Math.max(0, keys.nowMs() - consumer.activeMs()));
        }
    }

    private void field(String name, long value) {
        out.bulk(name);
        out.integer(value);
    }

    private void field(String name, byte[] value) {
        out.bulk(name);
        out.bulk(value);
    }

    private void field(String name, StreamId id) {
        out.bulk(name);
        Streams.write(id, out);
    }
}
