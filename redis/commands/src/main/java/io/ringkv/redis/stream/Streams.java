package io.ringkv.redis.stream;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamEntry;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the commands on streams share: parsing ids, finding groups, and writing entries. */
final class Streams {
    private static final Pattern ID = Pattern.compile("([0-9]{1,20})(?:-([0-9]{1,20}))?");
    private static final int ID_CHARS_MAX = 41;
    private static final int NAME_BYTES_MAX = 1_024;
    static final long PENDING_BYTES = 100;

    private Streams() {}

    /** Returns null if the text is not an id. */
    static @Nullable StreamId tryParse(String text, long defaultSequence) {
        Matcher id = ID.matcher(text);
        if (text.length() > ID_CHARS_MAX || !id.matches()) {
            return null;
        }
        try {
            return new StreamId(
                    Long.parseUnsignedLong(id.group(1)),
                    id.group(2) == null ? defaultSequence : Long.parseUnsignedLong(id.group(2)));
        } catch (NumberFormatException tooLarge) {
            return null;
        }
    }

    static StreamId parse(String text, long defaultSequence) throws RespException {
        StreamId id = tryParse(text, defaultSequence);
        if (id == null) {
            throw new RespException("ERR Invalid stream ID specified as stream command argument");
        }
        return id;
    }

    static StreamId id(Args args, int i) throws RespException {
        return parse(args.text(i), 0);
    }

    static List<StreamId> idsFrom(Args args, int first) throws RespException {
        List<StreamId> ids = new ArrayList<>();
        for (int i = first; i < args.count(); i++) {
            ids.add(id(args, i));
        }
        return ids;
    }

    /** Also accepts {@code -} and {@code +}. */
    static StreamId parseOrExtreme(String text, long defaultSequence) throws RespException {
        return text.equals("-")
                ? StreamId.MIN
                : text.equals("+") ? StreamId.MAX : parse(text, defaultSequence);
    }

    /** Parses a bound of a range, which a {@code (} excludes, and returns the id that is included. */
    static StreamId bound(Args args, int i, boolean isEnd) throws RespException {
        String text = args.text(i);
        if (text.length() < 2 || text.charAt(0) != '(') {
            return parseOrExtreme(text, isEnd ? -1 : 0);
        }
        StreamId id = parse(text.substring(1), isEnd ? -1 : 0);
        if (id.equals(isEnd ? StreamId.MIN : StreamId.MAX)) {
            throw new RespException(
                    "ERR invalid " + (isEnd ? "end" : "start") + " ID for the interval");
        }
        return isEnd ? id.previous() : id.next();
    }

    /** Returns the group that the second argument names, in the stream of the first. */
    static ConsumerGroup group(Args args, StreamValue stream) throws RespException {
        ConsumerGroup group = stream.group(args.bytes(2));
        if (group == null) {
            throw new RespException("NOGROUP No such key '" + args.text(1) + "' or consumer group '"
                    + args.text(2) + "'");
        }
        return group;
    }

    /** Returns the group that a subcommand names after its key. */
    static ConsumerGroup groupOfSubcommand(Args args, StreamValue stream) throws RespException {
        ConsumerGroup group = stream.group(args.bytes(3));
        if (group == null) {
            throw new RespException("NOGROUP No such consumer group '" + args.text(3)
                    + "' for key name '" + args.text(2) + "'");
        }
        return group;
    }

    /** Checks the name of a new group or consumer. Each pending entry stores its consumer's name. */
    static byte[] name(Args args, int i) throws RespException {
        if (args.bytes(i).length > NAME_BYTES_MAX) {
            throw new RespException(
                    "ERR the name of a group or consumer has at most " + NAME_BYTES_MAX + " bytes");
        }
        return args.bytes(i);
    }

    static RespException subcommandSyntax(Args args) {
        return new RespException("ERR unknown subcommand or wrong number of arguments for '"
                + args.text(1) + "'. Try " + args.text(0).toUpperCase(Locale.ROOT) + " HELP.");
    }

    static void write(StreamId id, RespWriter out) {
        out.bulk(id.toString());
    }

    static void write(StreamEntry entry, RespWriter out) {
        out.array(2);
        writeIdAndFields(entry, out);
    }

    static void writeIdAndFields(StreamEntry entry, RespWriter out) {
        write(entry.id(), out);
        out.array(entry.fields().size());
        entry.fields().forEach(out::bulk);
    }

    static void writeRange(
            StreamValue stream, IndexRange range, boolean backwards, RespWriter out) {
        out.array(range.size());
        stream.range(range.from(), range.to(), backwards).forEach(entry -> write(entry, out));
    }

    /** Copies the first pending entries, so that the caller can change the group while it handles them. */
    static List<ConsumerGroup.Pending> first(
            ConsumerGroup.PendingRange range, long count, Keyspace keys) {
        List<ConsumerGroup.Pending> first = new ArrayList<>();
        for (Iterator<ConsumerGroup.Pending> all = range.entries().iterator();
                first.size() < count && all.hasNext(); ) {
            first.add(reserved(all.next(), keys));
        }
        return first;
    }

    static ConsumerGroup.Pending reserved(ConsumerGroup.Pending pending, Keyspace keys) {
        keys.reserve(PENDING_BYTES + pending.consumer().length);
        return pending;
    }

    /** Records that a consumer was seen, and creates it if necessary. */
    static void touch(byte[] key, ConsumerGroup group, byte[] consumer, Keyspace keys) {
        if (group.consumer(consumer) == null) {
            keys.addEvent(ValueType.STREAM, "xgroup-createconsumer", key);
        }
        group.touch(consumer, keys.nowMs(), false);
    }
}
