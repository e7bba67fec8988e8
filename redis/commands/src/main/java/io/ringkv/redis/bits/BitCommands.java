package io.ringkv.redis.bits;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.types.IndexRange;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.IntBinaryOperator;

/** The commands on single bits and whole bitmaps. Bit 0 is the most significant bit of the first byte. */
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
            read("BITCOUNT key [start end [BYTE|BIT]]", -2, BitCommands::bitcount)
                    .key(1, READ)
                    .summary("Counts the set bits."),
            read("BITPOS key bit [start [end [BYTE|BIT]]]", -3, BitCommands::bitpos)
                    .key(1, READ)
                    .summary("Returns the position of the first bit with this value."),
            write("BITOP (AND|OR|XOR|NOT) destination key...", -4, BitCommands::bitop)
                    .key(2, WRITE)
                    .keysFrom(3, READ)
                    .flags(DENYOOM)
                    .event("set")
                    .summary("Stores a bitwise combination of strings."));

    static final long OFFSET_MAX = (1L << 32) - 1;
    static final String BAD_OFFSET = "bit offset is not an integer or out of range";

    private static final int BYTES_PER_STEP = 256;

    private BitCommands() {}

    /** Returns the string, or an empty one. */
    static byte[] load(Keyspace keys, byte[] key) throws RespException {
        byte[] value = Objects.requireNonNullElse(keys.get(key), Entry.empty());
        keys.spend(value.length / BYTES_PER_STEP);
        return value;
    }

    /** Returns the string, padded with zeros so that it has this bit. */
    static byte[] grown(byte[] value, long offset, Keyspace keys) throws RespException {
        long length = offset / Byte.SIZE + 1;
        if (length > keys.valueBytesMax()) {
            throw RespException.valueTooLong();
        }
        return length > value.length ? Arrays.copyOf(value, (int) length) : value;
    }

    static int bit(byte[] value, long offset) {
        return offset / Byte.SIZE >= value.length
                ? 0
                : value[(int) (offset / Byte.SIZE)] >> (7 - offset % Byte.SIZE) & 1;
    }

    static void setBit(byte[] value, long offset, long bit) {
        int index = (int) (offset / Byte.SIZE);
        int mask = 0x80 >> offset % Byte.SIZE;
        value[index] = (byte) (bit == 0 ? value[index] & ~mask : value[index] | mask);
    }

    private static void setbit(Args args, Keyspace keys, RespWriter out) throws RespException {
        long offset = args.integer(2, 0, OFFSET_MAX, BAD_OFFSET);
        long bit = args.integer(3, 0, 1, "bit is not an integer or out of range");
        byte[] key = args.bytes(1);
        byte[] old = load(keys, key);
        byte[] value = grown(old, offset, keys);
        out.integer(bit(value, offset));
        if (value.length > old.length || bit(value, offset) != bit) {
            setBit(value, offset, bit);
            keys.set(key, value, keys.expiryMs(key));
        }
    }

    private static void getbit(Args args, Keyspace keys, RespWriter out) throws RespException {
        long offset = args.integer(2, 0, OFFSET_MAX, BAD_OFFSET);
        out.integer(bit(load(keys, args.bytes(1)), offset));
    }

    /** Parses {@code [start [end [BYTE|BIT]]]} into a range of bits. */
    private static IndexRange range(Args args, int first, int length) throws RespException {
        if (args.count() > first + 3) {
            throw RespException.syntax();
        }
        long start = args.count() > first ? args.integer(first) : 0;
        long end = args.count() > first + 1 ? args.integer(first + 1) : -1;
        boolean inBits = args.is(first + 2, "bit", 0);
        if (args.count() > first + 2 && !inBits && !args.is(first + 2, "byte", 0)) {
            throw RespException.syntax();
        }
        int unit = inBits ? 1 : Byte.SIZE;
        long size = (long) length * Byte.SIZE / unit;
        // Unlike in a list, an end before the start of the string means its first unit.
        IndexRange units = IndexRange.of(start, end < 0 ? Math.max(0, size + end) : end, size);
        return new IndexRange(units.from() * unit, units.to() * unit);
    }

    private static void bitcount(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] value = load(keys, args.bytes(1));
        if (!keys.exists(args.bytes(1))) {
            out.integer(0);
            return;
        }
        if (args.count() == 3 || args.count() > 5) {
            throw RespException.syntax();
        }
        boolean isReversed =
                args.count() > 3 && args.integer(2) < 0 && args.integer(3) < args.integer(2);
        IndexRange range = isReversed ? IndexRange.EMPTY : range(args, 2, value.length);
        long count = 0;
        long at = range.from();
        while (at < range.to()) {
            boolean isWholeByte = at % Byte.SIZE == 0 && at + Byte.SIZE <= range.to();
            count += isWholeByte
                    ? Integer.bitCount(value[(int) (at / Byte.SIZE)] & 0xff)
                    : bit(value, at);
            at += isWholeByte ? Byte.SIZE : 1;
        }
        out.integer(count);
    }

    private static void bitpos(Args args, Keyspace keys, RespWriter out) throws RespException {
        args.integer(2);
        long wanted = args.integer(2, 0, 1, "The bit argument must be 1 or 0.");
        byte[] value = load(keys, args.bytes(1));
        if (!keys.exists(args.bytes(1))) {
            out.integer(-wanted);
            return;
        }
        IndexRange range = range(args, 3, value.length);
        byte withoutWanted = (byte) (wanted - 1);
        long at = range.from();
        while (at < range.to() && bit(value, at) != wanted) {
            at += at % Byte.SIZE == 0 && value[(int) (at / Byte.SIZE)] == withoutWanted
                    ? Byte.SIZE
                    : 1;
        }
        // Without an explicit end, the string counts as followed by zeros.
        boolean isPadding = wanted == 0 && args.count() < 5 && range.size() > 0;
        out.integer(at < range.to() || isPadding ? at : -1);
    }

    private static void bitop(Args args, Keyspace keys, RespWriter out) throws RespException {
        IntBinaryOperator operator = switch (args.option(1)) {
            case "and" -> (left, right) -> left & right;
            case "or" -> (left, right) -> left | right;
            case "xor", "not" -> (left, right) -> left ^ right;
            default -> throw RespException.syntax();
        };
        boolean negates = args.is(1, "not", 0);
        if (negates && args.count() != 4) {
            throw new RespException("ERR BITOP NOT must be called with a single source key.");
        }
        byte[] result = load(keys, args.bytes(3));
        for (int i = 0; negates && i < result.length; i++) {
            result[i] = (byte) ~result[i];
        }
        for (byte[] key : args.from(4)) {
            byte[] other = load(keys, key);
            keys.spend(result.length / BYTES_PER_STEP);
            result = Arrays.copyOf(result, Math.max(result.length, other.length));
            for (int i = 0; i < result.length; i++) {
                result[i] = (byte) operator.applyAsInt(result[i], i < other.length ? other[i] : 0);
            }
        }
        if (result.length == 0) {
            keys.delete(args.bytes(2));
        } else {
            keys.set(args.bytes(2), result, Keyspace.NO_EXPIRY);
        }
        out.integer(result.length);
    }
}
