package io.ringkv.redis.stream;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.PUSH;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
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

import java.util.List;

/** The commands on the entries of a stream. */
public final class StreamCommands {
    private static final String TRIM =
            "(MAXLEN|MINID) threshold [LIMIT count] " + References.SYNTAX;

    public static final List<Command> ALL = CommandGroup.STREAM.of(
            write(
                            "XADD key [NOMKSTREAM] [" + TRIM + "] id (field value)...",
                            -5,
                            StreamCommands::xadd)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST, PUSH)
                    .event("")
                    .summary("Appends an entry and returns its id, which is generated for *."),
            read(
                            "XLEN key",
                            2,
                            (args, keys, out) ->
                                    out.integer(keys.openStream(args.bytes(1)).size()))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the number of entries."),
            read(
                            "XRANGE key start end [COUNT count]",
                            -4,
                            (args, keys, out) -> range(args, keys, out, false))
                    .key(1, READ)
                    .summary("Returns the entries in a range of ids; - and + are the extremes."),
            read(
                            "XREVRANGE key end start [COUNT count]",
                            -4,
                            (args, keys, out) -> range(args, keys, out, true))
                    .key(1, READ)
                    .summary("Returns the entries in a range of ids, the newest first."),
            write("XDEL key id...", -3, StreamCommands::xdel)
                    .key(1, WRITE)
                    .flags(FAST)
                    .summary("Deletes entries and returns how many existed."),
            write("XDELEX key " + Deletion.SYNTAX, -5, Deletion::run)
                    .key(1, WRITE)
                    .flags(FAST)
                    .event("")
                    .summary(
                            "Deletes entries, with a choice for those that groups still refer to."),
            write("XACKDEL key group " + Deletion.SYNTAX, -6, Deletion::run)
                    .key(1, WRITE)
                    .flags(FAST)
                    .event("")
                    .summary("Acknowledges entries and deletes them."),
            write("XTRIM key " + TRIM, -4, StreamCommands::xtrim)
                    .key(1, WRITE)
                    .summary("Deletes the oldest entries; fewer with ~ before the threshold."),
            write(
                            "XSETID key last-id [ENTRIESADDED count] [MAXDELETEDID id] [FORCE]",
                            -3,
                            StreamCommands::xsetid)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Sets the last id and the counters of a stream."));

    private StreamCommands() {}

    private static void xadd(Args args, Keyspace keys, RespWriter out) throws RespException {
        Trim trim = new Trim();
        boolean creates = true;
        int at = 2;
        for (int previous = 0; at != previous; ) {
            previous = at;
            creates &= !args.is(at, "nomkstream", 0);
            at = args.is(at, "nomkstream", 0) ? at + 1 : trim.parse(args, at);
        }
        String text = at < args.count() ? args.text(at) : "*";
        boolean generatesSequence = text.endsWith("-*");
        StreamId given = text.equals("*")
                ? null
                : Streams.parse(
                        generatesSequence ? text.substring(0, text.length() - 1) + "0" : text, 0);
        trim.validate(false);
        int fields = args.count() - at - 1;
        if (fields < 2 || fields % 2 != 0) {
            throw RespException.wrongArity(args.name());
        }
        if (StreamId.MIN.equals(given) && !generatesSequence) {
            throw new RespException("ERR The ID specified in XADD must be greater than 0-0");
        }
        // An entry is stored in one row, as a field of a hash is with its value.
        if (args.sizeFrom(at + 1) + fields > 2L * keys.valueBytesMax()) {
            throw new RespException("ERR Elements are too large to be stored");
        }
        StreamValue stream = keys.openStream(args.bytes(1));
        if (!creates && !stream.exists()) {
            out.nil();
            return;
        }
        StreamId id = newId(stream.lastId(), given, generatesSequence, keys.nowMs());
        stream.add(id, args.from(at + 1));
        keys.addEvent(ValueType.STREAM, "xadd", args.bytes(1));
        if (trim.apply(stream, keys) > 0) {
            keys.addEvent(ValueType.STREAM, "xtrim", args.bytes(1));
        }
        Streams.write(id, out);
    }

    private static StreamId newId(
            StreamId last, @Nullable StreamId given, boolean generatesSequence, long nowMs)
            throws RespException {
        if (last.equals(StreamId.MAX)) {
            throw new RespException(
                    "ERR The stream has exhausted the last possible ID, unable to add more items");
        }
        if (given == null) {
            StreamId now = new StreamId(nowMs, 0);
            return now.isAfter(last) ? now : last.next();
        }
        StreamId id = generatesSequence && given.ms() == last.ms()
                ? new StreamId(last.ms(), last.sequence() + 1)
                : given;
        if (!id.isAfter(last)) {
            throw new RespException(
                    "ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }

    private static void range(Args args, Keyspace keys, RespWriter out, boolean backwards)
            throws RespException {
        StreamId start = Streams.bound(args, backwards ? 3 : 2, false);
        StreamId end = Streams.bound(args, backwards ? 2 : 3, true);
        long count = -1;
        for (int i = 4; i < args.count(); i += 2) {
            if (!args.is(i, "count", 1)) {
                throw RespException.syntax();
            }
            count = Math.max(0, args.integer(i + 1));
        }
        StreamValue stream = keys.openStream(args.bytes(1));
        if (count == 0 && stream.exists()) {
            out.nilArray();
            return;
        }
        IndexRange range = new IndexRange(stream.countBefore(start), stream.countThrough(end));
        Streams.writeRange(stream, range.limited(0, count, backwards), backwards, out);
    }

    private static void xdel(Args args, Keyspace keys, RespWriter out) throws RespException {
        StreamValue stream = keys.openStream(args.bytes(1));
        long deleted = 0;
        for (StreamId id : stream.exists() ? Streams.idsFrom(args, 2) : List.<StreamId>of()) {
            deleted += stream.delete(id) ? 1 : 0;
        }
        out.integer(deleted);
    }

    private static void xtrim(Args args, Keyspace keys, RespWriter out) throws RespException {
        Trim trim = new Trim();
        int at = 2;
        while (at < args.count()) {
            int next = trim.parse(args, at);
            if (next == at) {
                throw RespException.syntax();
            }
            at = next;
        }
        trim.validate(true);
        out.integer(trim.apply(keys.openStream(args.bytes(1)), keys));
    }

    private static void xsetid(Args args, Keyspace keys, RespWriter out) throws RespException {
        StreamId id = Streams.id(args, 2);
        long added = -1;
        StreamId maxDeleted = StreamId.MIN;
        boolean isForced = false;
        for (int i = 3; i < args.count(); i += 2) {
            if (i == args.count() - 1 && args.is(i, "force", 0)) {
                isForced = true;
            } else if (args.is(i, "entriesadded", 1)) {
                args.integer(i + 1);
                added = args.integer(i + 1, 0, Long.MAX_VALUE, "entries_added must be positive");
            } else if (args.is(i, "maxdeletedid", 1)) {
                maxDeleted = Streams.id(args, i + 1);
                requireNotSmaller(id, maxDeleted, "the provided max_deleted_entry_id");
            } else {
                throw RespException.syntax();
            }
        }
        StreamValue stream = keys.openStream(args.bytes(1));
        if (!stream.exists()) {
            throw RespException.noSuchKey();
        }
        StreamId deleted = isForced ? StreamId.MIN : stream.maxDeletedId();
        requireNotSmaller(id, deleted, "current max_deleted_entry_id");
        for (StreamEntry top : stream.range(Math.max(0, stream.size() - 1), stream.size(), false)) {
            requireNotSmaller(id, top.id(), "the target stream top item");
        }
        if (added >= 0 && added < stream.size()) {
            throw new RespException(
                    "ERR The entries_added specified in XSETID is smaller than the target stream length");
        }
        stream.setCounters(
                id,
                maxDeleted.equals(StreamId.MIN) ? deleted : maxDeleted,
                added < 0 ? stream.entriesAdded() : added);
        out.ok();
    }

    private static void requireNotSmaller(StreamId id, StreamId other, String what)
            throws RespException {
        if (other.isAfter(id)) {
            throw new RespException("ERR The ID specified in XSETID is smaller than " + what);
        }
    }
}
