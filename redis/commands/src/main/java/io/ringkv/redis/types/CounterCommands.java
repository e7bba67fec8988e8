package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.model.value.DecimalNumber;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.Objects;

/** The commands on strings that hold a number. A missing key counts as 0, and the expiry time is kept. */
public final class CounterCommands {
    public static final List<Command> ALL = CommandGroup.STRING.of(
            counter("INCR key", 2, (args, keys, out) -> add(args, keys, out, 1))
                    .event("incrby")
                    .summary("Adds 1 to an integer."),
            counter("DECR key", 2, (args, keys, out) -> add(args, keys, out, -1))
                    .event("incrby")
                    .summary("Subtracts 1 from an integer."),
            counter(
                            "INCRBY key increment",
                            3,
                            (args, keys, out) -> add(args, keys, out, args.integer(2)))
                    .summary("Adds to an integer."),
            counter("DECRBY key decrement", 3, CounterCommands::decrby)
                    .event("incrby")
                    .summary("Subtracts from an integer."),
            counter("INCRBYFLOAT key increment", 3, CounterCommands::incrbyfloat)
                    .summary("Adds to a floating-point number."));

    private static final byte[] ZERO = {'0'};

    private CounterCommands() {}

    private static Declaration counter(String syntax, int arity, Handler.Data function) {
        return write(syntax, arity, function).key(1, READ_WRITE).flags(DENYOOM, FAST);
    }

    private static void decrby(Args args, Keyspace keys, RespWriter out) throws RespException {
        long decrement = args.integer(2);
        if (decrement == Long.MIN_VALUE) {
            throw new RespException("ERR decrement would overflow");
        }
        add(args, keys, out, -decrement);
    }

    private static void add(Args args, Keyspace keys, RespWriter out, long increment)
            throws RespException {
        byte[] key = args.bytes(1);
        byte[] value = Objects.requireNonNullElse(keys.getToParse(key), ZERO);
        if (!WholeNumber.isNumber(value)) {
            throw RespException.notAnInteger();
        }
        long sum = sum(WholeNumber.parse(value), increment);
        keys.set(key, WholeNumber.text(sum), keys.expiryMs(key));
        out.integer(sum);
    }

    static long sum(long value, long increment) throws RespException {
        if (WholeNumber.overflows(value, increment)) {
            throw new RespException("ERR increment or decrement would overflow");
        }
        return value + increment;
    }

    /** Both must be valid numbers. */
    static byte[] sum(byte[] value, byte[] increment) throws RespException {
        byte[] sum = DecimalNumber.sum(value, increment);
        if (sum == null) {
            throw new RespException("ERR increment would produce NaN or Infinity");
        }
        return sum;
    }

    private static void incrbyfloat(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] key = args.bytes(1);
        byte[] value = Objects.requireNonNullElse(keys.getToParse(key), ZERO);
        if (!DecimalNumber.isNumber(value) || !DecimalNumber.isNumber(args.bytes(2))) {
            throw RespException.notAFloat();
        }
        byte[] sum = sum(value, args.bytes(2));
        keys.set(key, sum, keys.expiryMs(key));
        out.bulk(sum);
    }
}
