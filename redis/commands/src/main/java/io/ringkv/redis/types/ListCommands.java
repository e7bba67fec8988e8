package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.PUSH;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ListValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The commands on lists, except for {@link ListPopCommands}. */
public final class ListCommands {
    public static final List<Command> ALL = CommandGroup.LIST.of(
            push("LPUSH", true, false).summary("Prepends elements and returns the new length."),
            push("RPUSH", false, false).summary("Appends elements and returns the new length."),
            push("LPUSHX", true, true)
                    .event("lpush")
                    .summary("Prepends elements if the list exists."),
            push("RPUSHX", false, true)
                    .event("rpush")
                    .summary("Appends elements if the list exists."),
            read(
                            "LLEN key",
                            2,
                            (args, keys, out) ->
                                    out.integer(keys.openList(args.bytes(1)).size()))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the length of a list."),
            read("LINDEX key index", 3, ListCommands::lindex)
                    .key(1, READ)
                    .summary("Returns the element at an index."),
            read("LRANGE key start stop", 4, ListCommands::lrange)
                    .key(1, READ)
                    .summary("Returns a range of elements."),
            read(
                            "LPOS key element [RANK rank] [COUNT matches] [MAXLEN length]",
                            -3,
                            ListCommands::lpos)
                    .key(1, READ)
                    .summary("Returns the indexes of matching elements."),
            write("LSET key index element", 4, ListCommands::lset)
                    .key(1, WRITE)
                    .flags(DENYOOM)
                    .summary("Replaces the element at an index."),
            write("LINSERT key (BEFORE|AFTER) pivot element", 5, ListCommands::linsert)
                    .key(1, WRITE)
                    .flags(DENYOOM, PUSH)
                    .summary("Inserts an element next to another."),
            write("LREM key count element", 4, ListCommands::lrem)
                    .key(1, WRITE)
                    .summary("Removes matching elements; from the end if the count is negative."),
            write("LTRIM key start stop", 4, ListCommands::ltrim)
                    .key(1, WRITE)
                    .summary("Removes the elements outside a range."));

    private static final int BYTES_PER_INDEX = 32;

    private ListCommands() {}

    private static Declaration push(String name, boolean left, boolean onlyIfExists) {
        Handler.Data function = (args, keys, out) -> {
            ListValue list = keys.openList(args.bytes(1));
            if (!onlyIfExists || list.size() > 0) {
                args.from(2).forEach(element -> list.push(left, element));
            }
            out.integer(list.size());
        };
        return write(name + " key element...", -3, function)
                .key(1, WRITE)
                .flags(DENYOOM, FAST, PUSH);
    }

    /** Returns -1 for an index outside the list. */
    private static long index(Args args, ListValue list) throws RespException {
        long index = args.integer(2);
        long resolved = index < 0 ? list.size() + index : index;
        return resolved < 0 || resolved >= list.size() ? -1 : resolved;
    }

    private static void lindex(Args args, Keyspace keys, RespWriter out) throws RespException {
        ListValue list = keys.openList(args.bytes(1));
        long index = list.size() == 0 ? -1 : index(args, list);
        out.bulkOrNil(index < 0 ? null : list.get(index));
    }

    private static void lset(Args args, Keyspace keys, RespWriter out) throws RespException {
        ListValue list = keys.openList(args.bytes(1));
        if (list.size() == 0) {
            throw RespException.noSuchKey();
        }
        long index = index(args, list);
        if (index < 0) {
            throw new RespException("ERR index out of range");
        }
        list.set(index, args.bytes(3));
        out.ok();
    }

    private static void lrange(Args args, Keyspace keys, RespWriter out) throws RespException {
        long start = args.integer(2);
        long stop = args.integer(3);
        ListValue list = keys.openList(args.bytes(1));
        IndexRange range = IndexRange.of(start, stop, list.size());
        out.array(range.size());
        list.rangeInPlace(range.from(), range.to(), false).forEach(out::bulk);
    }

    private static void ltrim(Args args, Keyspace keys, RespWriter out) throws RespException {
        long start = args.integer(2);
        long stop = args.integer(3);
        ListValue list = keys.openList(args.bytes(1));
        IndexRange kept = IndexRange.of(start, stop, list.size());
        keys.event("");
        keys.addEvent(ValueType.LIST, list.size() > 0 ? "ltrim" : "", args.bytes(1));
        list.removeRange(kept.to(), list.size());
        list.removeRange(0, kept.from());
        out.ok();
    }

    private static void linsert(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (!args.is(2, "before", 0) && !args.is(2, "after", 0)) {
            throw RespException.syntax();
        }
        ListValue list = keys.openList(args.bytes(1));
        List<Long> pivot = new Search(1, 1, 0).run(list, args.bytes(3), keys);
        if (pivot.isEmpty()) {
            out.integer(list.size() == 0 ? 0 : -1);
        } else {
            list.insert(pivot.get(0) + (args.is(2, "after", 0) ? 1 : 0), args.bytes(4));
            out.integer(list.size());
        }
    }

    private static void lrem(Args args, Keyspace keys, RespWriter out) throws RespException {
        long count = args.negatable(2);
        ListValue list = keys.openList(args.bytes(1));
        List<Long> indexes =
                new Search(count < 0 ? -1 : 1, Math.abs(count), 0).run(list, args.bytes(3), keys);
        // From the end, so that the other indexes stay valid.
        indexes.sort(Comparator.reverseOrder());
        indexes.forEach(index -> list.removeRange(index, index + 1));
        out.integer(indexes.size());
    }

    private static void lpos(Args args, Keyspace keys, RespWriter out) throws RespException {
        long rank = 1;
        long count = -1;
        long lengthMax = 0;
        for (int i = 3; i < args.count(); i += 2) {
            if (args.is(i, "rank", 1)) {
                rank = args.negatable(i + 1);
            } else if (args.is(i, "count", 1)) {
                count = args.integer(i + 1, 0, Long.MAX_VALUE, "COUNT can't be negative");
            } else if (args.is(i, "maxlen", 1)) {
                lengthMax = args.integer(i + 1, 0, Long.MAX_VALUE, "MAXLEN can't be negative");
            } else {
                throw RespException.syntax();
            }
            if (rank == 0) {
                throw new RespException(
                        "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use negative to start from the end of the list");
            }
        }
        ListValue list = keys.openList(args.bytes(1));
        List<Long> indexes =
                new Search(rank, count < 0 ? 1 : count, lengthMax).run(list, args.bytes(2), keys);
        if (count >= 0) {
            out.array(indexes.size());
        } else if (indexes.isEmpty()) {
            out.nil();
        }
        indexes.forEach(out::integer);
    }

    /**
     * A search for equal elements.
     *
     * @param rank the number of the first match that counts; negative to search from the end
     * @param count the most matches to return; 0 for all
     * @param lengthMax the most elements to compare; 0 for all
     */
    private record Search(long rank, long count, long lengthMax) {
        List<Long> run(ListValue list, byte[] wanted, Keyspace keys) {
            boolean backwards = rank < 0;
            IndexRange range = new IndexRange(0, list.size())
                    .limited(0, lengthMax == 0 ? -1 : lengthMax, backwards);
            List<Long> indexes = new ArrayList<>();
            long index = backwards ? list.size() - 1 : 0;
            long matches = 0;
            for (boolean isMatch : list.matches(range.from(), range.to(), backwards, wanted)) {
                if (isMatch && ++matches >= Math.abs(rank)) {
                    keys.reserve(BYTES_PER_INDEX);
                    indexes.add(index);
                    if (indexes.size() == count) {
                        break;
                    }
                }
                index += backwards ? -1 : 1;
            }
            return indexes;
        }
    }
}
