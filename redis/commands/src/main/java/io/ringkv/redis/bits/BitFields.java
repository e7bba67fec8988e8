package io.ringkv.redis.bits;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;

import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** {@code BITFIELD}: integers of any width at any bit offset of a string. */
public final class BitFields {
    public static final List<Command> ALL = CommandGroup.BITMAP.of(
            write(
                            "BITFIELD key [GET encoding offset|SET encoding offset value|INCRBY encoding offset increment|OVERFLOW (WRAP|SAT|FAIL)]...",
                            -2,
                            BitFields::run)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM)
                    .event("setbit")
                    .summary("Reads and changes integers such as u8 or i16 within a string."),
            read("BITFIELD_RO key [GET encoding offset]...", -2, BitFields::run)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Reads integers within a string."));

    private static final Pattern ENCODING = Pattern.compile("[iu][1-9][0-9]?");
    private static final int STEPS_PER_FIELD = 3;

    /**
     * @param action {@code get}, {@code set} or {@code incrby}
     * @param overflow {@code wrap}, {@code sat} or {@code fail}
     */
    private record Field(
            String action, boolean isSigned, int bits, long offset, long operand, String overflow) {

        private long wrapped(long number) {
            int unused = Long.SIZE - bits;
            return isSigned ? number << unused >> unused : number << unused >>> unused;
        }

        /** Returns the reply; null if the number overflows and that is to fail. */
        @Nullable
        Long apply(Bitmap bitmap) {
            long old = wrapped(bitmap.get(offset, bits));
            if (action.equals("get")) {
                return old;
            }
            boolean sets = action.equals("set");
            long base = sets ? 0 : old;
            long number = base + operand;
            if (WholeNumber.overflows(base, operand) || wrapped(number) != number) {
                if (overflow.equals("fail")) {
                    return null;
                }
                // Redis reads the operand of an unsigned SET as unsigned, so that a negative one is
                // too large.
                boolean isTooLarge = operand > 0 || sets && !isSigned;
                long max = isSigned ? ~(-1L << bits - 1) : ~(-1L << bits);
                number = overflow.equals("wrap")
                        ? wrapped(number)
                        : isTooLarge ? max : isSigned ? ~max : 0;
            }
            bitmap.flip(offset, bits, old ^ number);
            return sets ? old : number;
        }
    }

    private BitFields() {}

    private static void run(Args args, Keyspace keys, RespWriter out) throws RespException {
        List<Field> fields = parse(args);
        keys.spend((long) STEPS_PER_FIELD * fields.size());
        long lastWritten = fields.stream()
                .filter(field -> !field.action.equals("get"))
                .mapToLong(field -> field.offset + field.bits - 1)
                .max()
                .orElse(-1);
        if (lastWritten >= 0 && !args.writes()) {
            throw new RespException("ERR BITFIELD_RO only supports the GET subcommand");
        }
        Bitmap bitmap = new Bitmap(keys, args.bytes(1));
        if (lastWritten >= 0) {
            bitmap.extendTo(lastWritten);
        }
        out.array(fields.size());
        fields.forEach(field -> out.integerOrNil(field.apply(bitmap)));
        bitmap.storeIfChanged();
    }

    private static List<Field> parse(Args args) throws RespException {
        List<Field> fields = new ArrayList<>();
        String overflow = "wrap";
        int at = 2;
        while (at < args.count()) {
            if (args.is(at, "overflow", 1)) {
                overflow = args.option(at + 1);
                if (!List.of("wrap", "sat", "fail").contains(overflow)) {
                    throw new RespException("ERR Invalid OVERFLOW type specified");
                }
                at += 2;
            } else if (args.is(at, "get", 2) || args.is(at, "set", 3) || args.is(at, "incrby", 3)) {
                fields.add(parseField(args, at, overflow));
                at += args.is(at, "get", 2) ? 3 : 4;
            } else {
                throw RespException.syntax();
            }
        }
        return fields;
    }

    private static Field parseField(Args args, int at, String overflow) throws RespException {
        String encoding = args.text(at + 1);
        boolean isSigned = encoding.startsWith("i");
        int bits = ENCODING.matcher(encoding).matches()
                ? Integer.parseInt(encoding.substring(1))
                : Integer.MAX_VALUE;
        if (bits > (isSigned ? Long.SIZE : Long.SIZE - 1)) {
            throw new RespException(
                    "ERR Invalid bitfield type. Use something like i16 u8. Note that u64 is not supported but i64 is.");
        }
        byte[] text = args.bytes(at + 2);
        int first = text.length > 0 && text[0] == '#' ? 1 : 0;
        long number = WholeNumber.isNumber(text, first, text.length)
                ? WholeNumber.parse(text, first, text.length)
                : -1;
        int unit = first == 1 ? bits : 1;
        if (number < 0 || number > BitCommands.OFFSET_MAX / unit) {
            throw new RespException("ERR " + BitCommands.BAD_OFFSET);
        }
        String action = args.option(at);
        return new Field(
                action,
                isSigned,
                bits,
                number * unit,
                action.equals("get") ? 0 : args.integer(at + 3),
                overflow);
    }
}
