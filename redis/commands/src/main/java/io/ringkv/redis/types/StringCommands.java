package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;

/** The commands on strings, except for the counters. */
public final class StringCommands {
    private static final String EXPIRY =
            "[EX seconds|PX milliseconds|EXAT unix-time|PXAT unix-time-ms|KEEPTTL]";

    public static final List<Command> ALL = CommandGroup.STRING.of(
            read("GET key", 2, StringCommands::get)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the value of a key."),
            write(
                            "SET key value [NX|XX|" + ValueCondition.SYNTAX + "] [GET] " + EXPIRY,
                            -3,
                            StringCommands::set)
                    .key(1, WRITE)
                    .readsWith("get")
                    .readsWith(ValueCondition.OPTIONS)
                    .flags(DENYOOM)
                    .summary("Sets the value of a key."),
            write("SETNX key value", 3, StringCommands::setnx)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .event("set")
                    .summary("Sets a key unless it exists."),
            write("SETEX key seconds value", 4, setex(ExpiryUnit.EX))
                    .key(1, WRITE)
                    .flags(DENYOOM)
                    .event("set")
                    .summary("Sets a key with a time to live in seconds."),
            write("PSETEX key milliseconds value", 4, setex(ExpiryUnit.PX))
                    .key(1, WRITE)
                    .flags(DENYOOM)
                    .event("set")
                    .summary("Sets a key with a time to live in milliseconds."),
            write("GETSET key value", 3, StringCommands::getset)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM, FAST)
                    .event("set")
                    .summary("Sets a key and returns its previous value."),
            write("GETDEL key", 2, StringCommands::getdel)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Deletes a key and returns its value."),
            write(
                            "GETEX key [EX seconds|PX milliseconds|EXAT unix-time|PXAT unix-time-ms|PERSIST]",
                            -2,
                            StringCommands::getex)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Returns the value of a key and changes its expiry time."),
            read("MGET key...", -2, StringCommands::mget)
                    .keys(1, READ)
                    .acrossSlots(Declaration.Merge.ARRAY)
                    .flags(FAST)
                    .summary("Returns the values of several keys."),
            write("MSET (key value)...", -3, StringCommands::mset)
                    .keys(2, WRITE)
                    .acrossSlots(Declaration.Merge.ALL_OK)
                    .flags(DENYOOM)
                    .event("set")
                    .summary(
                            "Sets several keys atomically; with cross-slot relaxed, only within each slot."),
            write("MSETNX (key value)...", -3, StringCommands::msetnx)
                    .keys(2, WRITE)
                    .flags(DENYOOM)
                    .event("set")
                    .summary("Sets several keys unless one of them exists."),
            write("MSETEX numkeys (key value)... [NX|XX] " + EXPIRY, -4, StringCommands::msetex)
                    .countedKeys(1, 2, WRITE)
                    .parsedBy(StringCommands::indexAfterPairs)
                    .flags(DENYOOM)
                    .event("set")
                    .summary("Sets several keys with the same expiry time, atomically."),
            write("DELEX key [" + ValueCondition.SYNTAX + "]", -2, StringCommands::delex)
                    .key(1, WRITE)
                    .readsWith(ValueCondition.OPTIONS)
                    .flags(FAST)
                    .summary("Deletes a key if its value meets a condition."),
            write(
                            "DELIFEQ key value",
                            3,
                            (args, keys, out) -> deleteIf(
                                    new ValueCondition("ifeq", args.bytes(2)),
                                    args.bytes(1),
                                    keys,
                                    out))
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .summary("Deletes a key if it has this value."),
            read("DIGEST key", 2, StringCommands::digest)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the hash of a value, for IFDEQ and IFDNE."),
            read("STRLEN key", 2, StringCommands::strlen)
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the length of a value."),
            read("GETRANGE key start end", 4, StringCommands::getrange)
                    .key(1, READ)
                    .summary("Returns a part of a value."),
            read("SUBSTR key start end", 4, StringCommands::getrange)
                    .key(1, READ)
                    .summary("Is an older name of GETRANGE."),
            write("APPEND key value", 3, StringCommands::append)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Appends to a value and returns its new length."),
            write("SETRANGE key offset value", 4, StringCommands::setrange)
                    .key(1, WRITE)
                    .flags(DENYOOM)
                    .summary("Overwrites a part of a value and returns its new length."));

    private static final byte[] EMPTY = {};

    private StringCommands() {}

    private static void get(Args args, Keyspace keys, RespWriter out) throws RespException {
        writeOrNil(keys.view(args.bytes(1)), out);
    }

    private static void writeOrNil(@Nullable ByteBuffer value, RespWriter out) {
        if (value == null) {
            out.nil();
        } else {
            out.bulk(value);
        }
    }

    private static void set(Args args, Keyspace keys, RespWriter out) throws RespException {
        ExpiryOption expiry = new ExpiryOption(args, "keepttl");
        boolean nx = false;
        boolean xx = false;
        boolean get = false;
        ValueCondition condition = null;
        for (int i = 3; i < args.count(); i++) {
            switch (args.option(i)) {
                case "nx" -> nx = true;
                case "xx" -> xx = true;
                case "get" -> get = true;
                case "ifeq", "ifne", "ifdeq", "ifdne" -> {
                    boolean conflicts = condition != null && !args.is(i, condition.option(), 0);
                    condition = ValueCondition.at(args, i++);
                    if (conflicts || condition == null) {
                        throw RespException.syntax();
                    }
                }
                default -> i = expiry.parse(i);
            }
        }
        if (nx && xx || condition != null && (nx || xx)) {
            throw RespException.syntax();
        }
        byte[] key = args.bytes(1);
        long expiryMs = expiry.hasKeyword() ? keys.expiryMs(key) : expiry.timeMs(keys.nowMs());
        boolean sets = condition == null
                ? !nx && !xx || keys.exists(key) == xx
                : condition.holds(keys, key);
        if (get) {
            out.bulkOrNil(keys.get(key));
        } else if (sets) {
            out.ok();
        } else {
            out.nil();
        }
        if (sets) {
            keys.set(key, args.bytes(2), expiryMs);
        }
    }

    private static void setnx(Args args, Keyspace keys, RespWriter out) {
        boolean absent = !keys.exists(args.bytes(1));
        if (absent) {
            keys.set(args.bytes(1), args.bytes(2), Keyspace.NO_EXPIRY);
        }
        out.integer(absent);
    }

    private static Handler.Data setex(ExpiryUnit unit) {
        return (args, keys, out) -> {
            keys.set(args.bytes(1), args.bytes(3), unit.parsePositive(args, 2, keys.nowMs()));
            out.ok();
        };
    }

    private static void getset(Args args, Keyspace keys, RespWriter out) throws RespException {
        get(args, keys, out);
        keys.set(args.bytes(1), args.bytes(2), Keyspace.NO_EXPIRY);
    }

    private static void getdel(Args args, Keyspace keys, RespWriter out) throws RespException {
        get(args, keys, out);
        keys.delete(args.bytes(1));
    }

    private static void getex(Args args, Keyspace keys, RespWriter out) throws RespException {
        ExpiryOption expiry = new ExpiryOption(args, "persist");
        for (int i = 2; i < args.count(); i++) {
            i = expiry.parse(i);
        }
        byte[] key = args.bytes(1);
        get(args, keys, out);
        // Redis looks the key up before it validates the time.
        if (args.count() > 2 && keys.exists(key)) {
            long expiryMs = expiry.timeMs(keys.nowMs());
            if (expiryMs != Keyspace.NO_EXPIRY || keys.expiryMs(key) != Keyspace.NO_EXPIRY) {
                keys.expire(key, expiryMs);
            }
        }
    }

    private static void mget(Args args, Keyspace keys, RespWriter out) throws RespException {
        out.array(args.keys().size());
        for (byte[] key : args.keys()) {
            writeOrNil(keys.viewIfString(key), out);
        }
    }

    private static void mset(Args args, Keyspace keys, RespWriter out) {
        setAll(args, keys);
        out.ok();
    }

    private static void msetnx(Args args, Keyspace keys, RespWriter out) {
        boolean allAbsent = args.keys().stream().noneMatch(keys::exists);
        if (allAbsent) {
            setAll(args, keys);
        }
        out.integer(allAbsent);
    }

    private static int indexAfterPairs(Args args) throws RespException {
        long pairs = args.integer(1, 1, Integer.MAX_VALUE, "invalid numkeys value");
        if (2 + 2 * pairs > args.count()) {
            throw new RespException("ERR wrong number of key-value pairs");
        }
        return 2 + 2 * (int) pairs;
    }

    private static void msetex(Args args, Keyspace keys, RespWriter out) throws RespException {
        int end = indexAfterPairs(args);
        ExpiryOption expiry = new ExpiryOption(args, "keepttl");
        boolean nx = false;
        boolean xx = false;
        for (int i = end; i < args.count(); i++) {
            switch (args.option(i)) {
                case "nx" -> nx = true;
                case "xx" -> xx = true;
                default -> i = expiry.parse(i);
            }
        }
        if (nx && xx) {
            throw RespException.syntax();
        }
        long expiryMs = expiry.timeMs(keys.nowMs());
        boolean sets = nx
                ? args.keys().stream().noneMatch(keys::exists)
                : !xx || args.keys().stream().allMatch(keys::exists);
        for (int i = 2; sets && i < end; i += 2) {
            byte[] key = args.bytes(i);
            keys.set(key, args.bytes(i + 1), expiry.hasKeyword() ? keys.expiryMs(key) : expiryMs);
        }
        out.integer(sets);
    }

    private static void delex(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] key = args.bytes(1);
        if (args.count() != 2 && args.count() != 4) {
            throw RespException.wrongArity(args.name());
        }
        if (args.count() == 2 || !keys.exists(key)) {
            out.integer(keys.delete(key));
            return;
        }
        if (keys.type(key) != ValueType.STRING) {
            throw new RespException("ERR Key should be of string type if conditions are specified");
        }
        ValueCondition condition = ValueCondition.at(args, 2);
        if (condition == null) {
            throw new RespException("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
        }
        deleteIf(condition, key, keys, out);
    }

    private static void deleteIf(
            ValueCondition condition, byte[] key, Keyspace keys, RespWriter out)
            throws RespException {
        out.integer(condition.holds(keys, key) && keys.delete(key));
    }

    private static void digest(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] value = keys.get(args.bytes(1));
        if (value == null) {
            out.nil();
        } else {
            out.bulk(ValueCondition.digest(value, keys));
        }
    }

    private static void setAll(Args args, Keyspace keys) {
        for (int i = 1; i < args.count(); i += 2) {
            keys.set(args.bytes(i), args.bytes(i + 1), Keyspace.NO_EXPIRY);
        }
    }

    private static void strlen(Args args, Keyspace keys, RespWriter out) throws RespException {
        out.integer(keys.length(args.bytes(1)));
    }

    /** Both offsets are inclusive, and count from the end of the value if they are negative. */
    private static void getrange(Args args, Keyspace keys, RespWriter out) throws RespException {
        long start = args.integer(2);
        long end = args.integer(3);
        StringValue value = keys.openString(args.bytes(1));
        long first = Math.max(0, start < 0 ? value.length() + start : start);
        long last = Math.min(value.length() - 1, Math.max(0, end < 0 ? value.length() + end : end));
        boolean empty = first > last || start < 0 && end < 0 && start > end;
        out.bulk(empty ? EMPTY : keys.read(value, (int) first, (int) last + 1));
    }

    private static void append(Args args, Keyspace keys, RespWriter out) throws RespException {
        out.integer(keys.setRange(args.bytes(1), keys.length(args.bytes(1)), args.bytes(2)));
    }

    private static void setrange(Args args, Keyspace keys, RespWriter out) throws RespException {
        long offset = args.integer(2);
        if (offset < 0) {
            throw new RespException("ERR offset is out of range");
        }
        byte[] key = args.bytes(1);
        out.integer(
                args.bytes(3).length == 0
                        ? keys.length(key)
                        : keys.setRange(key, offset, args.bytes(3)));
    }
}
