package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.record.Row;
import io.ringkv.model.value.ExpiryCondition;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/** The commands on the deadlines of hash fields. */
public final class FieldExpiryCommands {
    private static final String FIELDS = " FIELDS numfields field...";
    private static final String TIMES =
            "EX seconds|PX milliseconds|EXAT unix-time|PXAT unix-time-ms";

    public static final List<Command> ALL = CommandGroup.HASH.of(
            setter("HEXPIRE key seconds", ExpiryUnit.EX)
                    .summary("Sets the time to live of fields in seconds."),
            setter("HPEXPIRE key milliseconds", ExpiryUnit.PX)
                    .summary("Sets the time to live of fields in milliseconds."),
            setter("HEXPIREAT key unix-time", ExpiryUnit.EXAT)
                    .summary("Sets the expiry time of fields in seconds since 1970."),
            setter("HPEXPIREAT key unix-time-ms", ExpiryUnit.PXAT)
                    .summary("Sets the expiry time of fields in milliseconds since 1970."),
            write("HPERSIST key" + FIELDS, -5, FieldExpiryCommands::hpersist)
                    .key(1, WRITE)
                    .flags(FAST)
                    .summary("Removes the expiry time of fields."),
            getter("HTTL", ExpiryUnit.EX).summary("Returns the time to live of fields in seconds."),
            getter("HPTTL", ExpiryUnit.PX)
                    .summary("Returns the time to live of fields in milliseconds."),
            getter("HEXPIRETIME", ExpiryUnit.EXAT)
                    .summary("Returns the expiry time of fields in seconds since 1970."),
            getter("HPEXPIRETIME", ExpiryUnit.PXAT)
                    .summary("Returns the expiry time of fields in milliseconds since 1970."),
            write("HGETDEL key" + FIELDS, -5, FieldExpiryCommands::hgetdel)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .event("hdel")
                    .summary("Deletes fields and returns their values."),
            write(
                            "HGETEX key [" + TIMES + "|PERSIST]" + FIELDS,
                            -5,
                            (args, keys, out) -> new FieldExpiryCommands(args, keys).hgetex(out))
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .event("")
                    .summary("Returns the values of fields and changes their expiry time."),
            write(
                            "HSETEX key [NX|XX] [FNX|FXX] [" + TIMES
                                    + "|KEEPTTL] FIELDS numfields (field value)...",
                            -6,
                            (args, keys, out) -> new FieldExpiryCommands(args, keys).hsetex(out))
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .event("")
                    .summary("Sets fields with their expiry time, all of them or none."));

    private static final int NO_FIELD = -2;
    private static final int NO_DEADLINE = -1;
    private static final int DELETED = 2;
    private static final String BAD_COUNT = "invalid number of fields";

    /** A command that sets deadlines removes at least this many expired fields, and twice as many as it names. */
    private static final int REMOVED_MIN = 64;

    private final Args args;
    private final Keyspace keys;
    private final byte[] key;
    private long deadlineMs = Row.NEVER;
    private boolean hasKeyword;
    private @Nullable ExpiryCondition condition;

    /** Whether the key, and each of the fields, must exist; null for no condition. */
    private @Nullable Boolean keyMustExist;

    private @Nullable Boolean fieldsMustExist;

    private FieldExpiryCommands(Args args, Keyspace keys) throws RespException {
        this.args = args;
        this.keys = keys;
        this.key = args.bytes(1);
        if (!args.name().equals("hsetex")) {
            // Redis checks the type before the arguments.
            keys.openHash(key);
        }
    }

    private static Declaration setter(String syntax, ExpiryUnit unit) {
        return write(
                        syntax + " [NX|XX|GT|LT]" + FIELDS,
                        -6,
                        (args, keys, out) -> new FieldExpiryCommands(args, keys).expire(unit, out))
                .key(1, WRITE)
                .flags(FAST)
                .event("");
    }

    private static Declaration getter(String name, ExpiryUnit unit) {
        return read(name + " key" + FIELDS, -5, (args, keys, out) -> ttl(args, keys, unit, out))
                .key(1, READ)
                .flags(FAST);
    }

    private static void ttl(Args args, Keyspace keys, ExpiryUnit unit, RespWriter out)
            throws RespException {
        HashValue hash = keys.openHash(args.bytes(1));
        List<byte[]> fields = FieldArguments.only(args);
        out.array(fields.size());
        for (byte[] field : fields) {
            long deadlineMs = hash.deadline(field);
            if (!hash.contains(field)) {
                out.integer(NO_FIELD);
            } else {
                out.integer(
                        deadlineMs == Row.NEVER
                                ? NO_DEADLINE
                                : unit.formatDeadline(deadlineMs, keys.nowMs()));
            }
        }
    }

    private static void hpersist(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue hash = keys.openHash(args.bytes(1));
        List<byte[]> fields = FieldArguments.only(args);
        out.array(fields.size());
        for (byte[] field : fields) {
            if (!hash.contains(field)) {
                out.integer(NO_FIELD);
            } else if (hash.deadline(field) == Row.NEVER) {
                out.integer(NO_DEADLINE);
            } else {
                out.integer(hash.setDeadline(field, Row.NEVER));
            }
        }
    }

    private static void hgetdel(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue hash = keys.openHash(args.bytes(1));
        List<byte[]> fields = FieldArguments.only(args);
        out.array(fields.size());
        for (byte[] field : fields) {
            out.bulkOrNil(hash.get(field));
            hash.remove(field);
        }
    }

    /** Removing expired fields here keeps pace with any client, which the node's own removal might not. */
    private HashValue openAndRemoveExpired(int fields) throws RespException {
        HashValue hash = keys.openHash(key);
        if (hash.removeExpired(Math.max(REMOVED_MIN, 2L * fields))) {
            addEvent(KeyEvents.FIELDS_EXPIRED);
        }
        return hash;
    }

    private void addEvent(String name) {
        keys.addEvent(ValueType.HASH, name, key);
    }

    /** Gives an existing field the command's deadline. Returns the keyspace notification. */
    private String applyDeadline(HashValue hash, byte[] field) {
        if (!hash.setDeadline(field, deadlineMs)) {
            return "hdel";
        }
        return deadlineMs == Row.NEVER ? "hpersist" : "hexpire";
    }

    private void expire(ExpiryUnit unit, RespWriter out) throws RespException {
        deadlineMs = unit.parseDeadline(args, 2, keys.nowMs());
        List<byte[]> fields = FieldArguments.among(
                args, 3, 1, "Parameter `numFields` should be greater than 0", this::parseCondition);
        HashValue hash = openAndRemoveExpired(fields.size());
        String event = "";
        out.array(fields.size());
        for (byte[] field : fields) {
            long earlierMs = hash.deadline(field);
            // A deadline in the future saves reading the field's page.
            if (earlierMs == Row.NEVER ? !hash.contains(field) : hash.isPast(earlierMs)) {
                out.integer(NO_FIELD);
            } else if (condition != null && !condition.holds(earlierMs, deadlineMs)) {
                out.integer(0);
            } else {
                event = applyDeadline(hash, field);
                out.integer(event.equals("hdel") ? DELETED : 1);
            }
        }
        addEvent(event);
    }

    private int parseCondition(int i) throws RespException {
        ExpiryCondition named = ExpiryCommands.condition(args.option(i));
        if (named == null) {
            return i;
        }
        if (condition != null) {
            throw new RespException("ERR Multiple condition flags specified");
        }
        condition = named;
        return i + 1;
    }

    /** @param keyword the command's alternative to a time */
    private int parseTime(int i, String keyword) throws RespException {
        ExpiryUnit unit = ExpiryUnit.named(args.option(i));
        if (unit == null && !args.is(i, keyword, 0)) {
            return i;
        }
        if (hasKeyword || deadlineMs != Row.NEVER) {
            throw new RespException("ERR Only one of EX, PX, EXAT, PXAT or "
                    + keyword.toUpperCase(Locale.ROOT) + " arguments can be specified");
        }
        if (unit == null) {
            hasKeyword = true;
            return i + 1;
        }
        if (i + 1 == args.count()) {
            throw new RespException("ERR missing expire time");
        }
        deadlineMs = unit.parseDeadline(args, i + 1, keys.nowMs());
        return i + 2;
    }

    private void hgetex(RespWriter out) throws RespException {
        List<byte[]> fields =
                FieldArguments.among(args, 2, 1, BAD_COUNT, i -> parseTime(i, "persist"));
        HashValue hash = openAndRemoveExpired(fields.size());
        String event = "";
        out.array(fields.size());
        for (byte[] field : fields) {
            byte[] value = hash.get(field);
            out.bulkOrNil(value);
            if (value != null
                    && (deadlineMs != Row.NEVER
                            || hasKeyword && hash.deadline(field) != Row.NEVER)) {
                event = applyDeadline(hash, field);
            }
        }
        addEvent(event);
    }

    private void hsetex(RespWriter out) throws RespException {
        List<byte[]> pairs = FieldArguments.among(args, 2, 2, BAD_COUNT, this::parseSetOption);
        boolean sets = keyMustExist == null || keyMustExist == keys.exists(key);
        HashValue hash = openAndRemoveExpired(pairs.size() / 2);
        for (int i = 0; sets && fieldsMustExist != null && i < pairs.size(); i += 2) {
            sets = fieldsMustExist == hash.contains(pairs.get(i));
        }
        String event = "";
        for (int i = 0; sets && i < pairs.size(); i += 2) {
            hash.update(pairs.get(i), pairs.get(i + 1));
            event = hasKeyword ? "" : applyDeadline(hash, pairs.get(i));
        }
        addEvent(sets ? "hset" : "");
        addEvent(deadlineMs == Row.NEVER ? "" : event);
        out.integer(sets);
    }

    private int parseSetOption(int i) throws RespException {
        String option = args.option(i);
        if (option.equals("fnx") || option.equals("fxx")) {
            if (fieldsMustExist != null) {
                throw new RespException("ERR Only one of FXX or FNX arguments can be specified");
            }
            fieldsMustExist = option.equals("fxx");
            return i + 1;
        }
        if (keyMustExist == null && (option.equals("nx") || option.equals("xx"))) {
            keyMustExist = option.equals("xx");
            return i + 1;
        }
        return parseTime(i, "keepttl");
    }
}
