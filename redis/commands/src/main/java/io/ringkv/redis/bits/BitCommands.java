package io.ringkv.redis.bits;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayList;
import java.util.List;

/** The commands on single bits and whole bitmaps. */
public final class BitCommands {
    public static final List<Command> ALL = CommandGroup.BITMAP.of(
            write("SETBIT key offset value", 4, BitCommands::setbit)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .summary("Sets a bit and returns its old value."),
            read("GETBIT key offset", 3, BitCommands::getbit)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns a bit."),
            read("BITCOUNT key [start [end [BYTE|BIT]]]", -2, BitCommands::bitcount)
                    .key(1, READ)
                    .summary("Counts the set bits."),
            read("BITPOS key bit [start [end [BYTE|BIT]]]", -3, BitCommands::bitpos)
                    .key(1, READ)
                    .summary("Returns the position of the first bit with this value."),
            write(
                            "BITOP (AND|OR|XOR|NOT|DIFF|DIFF1|ANDOR|ONE) destination key...",
                            -4,
                            BitCommands::bitop)
                    .key(2, WRITE)
                    .keysFrom(3, READ)
                    .flags(DENYOOM)
                    .event("set")
                    .summary("Stores a bitwise combination of strings."));

    static final long OFFSET_MAX = (1L << 32) - 1;
    static final String BAD_OFFSET = "bit offset is not an integer or out of range";

    /** BITOP combines this much of its sources at a time. */
    private static final int WINDOW_BYTES = 32 << 10;

    private BitCommands() {}

    private static void setbit(Args args, Keyspace keys, RespWriter out) throws RespException {
        long offset = args.integer(2, 0, OFFSET_MAX, BAD_OFFSET);
        long bit = args.integer(3, 0, 1, "bit is not an integer or out of range");
        Bitmap bitmap = new Bitmap(keys, args.bytes(1));
        bitmap.extendTo(offset);
        long old = bitmap.get(offset, 1);
        bitmap.flip(offset, 1, old ^ bit);
        bitmap.storeIfChanged();
        out.integer(old);
    }

    private static void getbit(Args args, Keyspace keys, RespWriter out) throws RespException {
        long offset = args.integer(2, 0, OFFSET_MAX, BAD_OFFSET);
        out.integer(new Bitmap(keys, args.bytes(1)).get(offset, 1));
    }

    /** Parses {@code [start [end [BYTE|BIT]]]} into a range of bits. */
    private static IndexRange range(Args args, int first, int length) throws RespException {
        if (args.count() > first + 3) {
            throw RespException.syntax();
        }
        long start = args.count() > first ? args.integer(first) : 0;
        boolean inBits = args.is(first + 2, "bit", 0);
        boolean hasBadUnit = args.count() > first + 2 && !inBits && !args.is(first + 2, "byte", 0);
        if (hasBadUnit && args.name().equals("bitpos")) {
            throw RespException.syntax();
        }
        long end = args.count() > first + 1 ? args.integer(first + 1) : -1;
        if (hasBadUnit) {
            throw RespException.syntax();
        }
        int unit = inBits ? 1 : Byte.SIZE;
        long size = (long) length * Byte.SIZE / unit;
        // Unlike in a list, an end before the start of the string means its first unit.
        IndexRange units = IndexRange.of(start, end < 0 ? Math.max(0, size + end) : end, size);
        return new IndexRange(units.from() * unit, units.to() * unit);
    }

    private static void bitcount(Args args, Keyspace keys, RespWriter out) throws RespException {
        // Malformed arguments take precedence over a key of the wrong type.
        range(args, 2, 0);
        Bitmap bitmap = new Bitmap(keys, args.bytes(1));
        IndexRange range = range(args, 2, bitmap.length());
        boolean isReversed =
                args.count() > 3 && args.integer(2) < 0 && args.integer(3) < args.integer(2);
        out.integer(isReversed ? 0 : bitmap.count(range));
    }

    private static void bitpos(Args args, Keyspace keys, RespWriter out) throws RespException {
        args.integer(2);
        long wanted = args.integer(2, 0, 1, "The bit argument must be 1 or 0.");
        range(args, 3, 0);
        Bitmap bitmap = new Bitmap(keys, args.bytes(1));
        IndexRange range = range(args, 3, bitmap.length());
        if (!keys.exists(args.bytes(1))) {
            out.integer(-wanted);
            return;
        }
        long at = bitmap.find(wanted, range);
        // Without an explicit end, the string counts as followed by zeros.
        boolean isPadding = wanted == 0 && args.count() < 5 && range.size() > 0;
        out.integer(at < range.to() || isPadding ? at : -1);
    }

    private static void bitop(Args args, Keyspace keys, RespWriter out) throws RespException {
        BitOperator operator = BitOperator.parse(args);
        boolean negates = operator == BitOperator.NOT;
        List<StringValue> sources = new ArrayList<>();
        int length = 0;
        for (byte[] key : args.from(3)) {
            StringValue source = keys.openString(key);
            keys.reserve(source.isPaged() ? keys.stringLimits().pageBytes() : source.length());
            sources.add(source);
            length = Math.max(length, source.length());
        }
        if (negates) {
            // The complement of a sparse bitmap is dense.
            keys.requireMemory(length);
        }
        StringValue result = keys.newString(args.bytes(2), length);
        int from = 0;
        while (from < length) {
            int to = Math.min(length, from + WINDOW_BYTES);
            int start = from;
            Iterable<byte[]> windows = Iterables.map(sources, source -> {
                keys.spend(1 + (to - start) / Bitmap.BYTES_PER_STEP);
                return source.read(start, to);
            });
            result.write(from, operator.apply(windows.iterator()));
            from = negates ? to : nextWindow(sources, to);
        }
        if (length == 0) {
            keys.delete(args.bytes(2));
        } else {
            keys.set(args.bytes(2), result.encode(), Keyspace.NO_EXPIRY);
        }
        out.integer(length);
    }

    /** Skips the windows in which all sources have a hole. */
    private static int nextWindow(List<StringValue> sources, int from) {
        int next =
                sources.stream().mapToInt(source -> source.skipHole(from)).min().orElseThrow();
        return next - next % WINDOW_BYTES;
    }
}
