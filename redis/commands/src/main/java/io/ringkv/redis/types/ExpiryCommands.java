package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.model.value.ExpiryCondition;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The commands that read and change the expiry time of a key of any type. */
public final class ExpiryCommands {
    public static final List<Command> ALL = CommandGroup.GENERIC.of(
            setter("EXPIRE key seconds", ExpiryUnit.EX)
                    .summary("Sets the time to live of a key in seconds."),
            setter("PEXPIRE key milliseconds", ExpiryUnit.PX)
                    .summary("Sets the time to live of a key in milliseconds."),
            setter("EXPIREAT key unix-time", ExpiryUnit.EXAT)
                    .summary("Sets the expiry time of a key in seconds since 1970."),
            setter("PEXPIREAT key unix-time-ms", ExpiryUnit.PXAT)
                    .summary("Sets the expiry time of a key in milliseconds since 1970."),
            write("PERSIST key", 2, ExpiryCommands::persist)
                    .key(1, WRITE)
                    .flags(FAST)
                    .summary("Removes the expiry time of a key."),
            getter("TTL key", ExpiryUnit.EX)
                    .summary("Returns the time to live of a key in seconds."),
            getter("PTTL key", ExpiryUnit.PX)
                    .summary("Returns the time to live of a key in milliseconds."),
            getter("EXPIRETIME key", ExpiryUnit.EXAT)
                    .summary("Returns the expiry time of a key in seconds since 1970."),
            getter("PEXPIRETIME key", ExpiryUnit.PXAT)
                    .summary("Returns the expiry time of a key in milliseconds since 1970."));

    private static final long NO_EXPIRY_REPLY = -1;
    private static final long NO_KEY_REPLY = -2;

    private ExpiryCommands() {}

    private static Declaration setter(String syntax, ExpiryUnit unit) {
        return write(
                        syntax + " [NX|XX|GT|LT]",
                        -3,
                        (args, keys, out) -> expire(args, keys, out, unit))
                .key(1, WRITE)
                .flags(FAST);
    }

    private static Declaration getter(String syntax, ExpiryUnit unit) {
        return read(syntax, 2, (args, keys, out) -> ttl(args, keys, out, unit))
                .key(1, READ)
                .flags(FAST, Flag.NO_TOUCH);
    }

    private static void expire(Args args, Keyspace keys, RespWriter out, ExpiryUnit unit)
            throws RespException {
        Set<ExpiryCondition> conditions = conditions(args);
        long expiryMs = unit.parse(args, 2, keys.nowMs());
        byte[] key = args.bytes(1);
        boolean changes = keys.exists(key);
        for (ExpiryCondition condition : conditions) {
            changes &= condition.holds(keys.expiryMs(key), expiryMs);
        }
        if (changes) {
            keys.expire(key, expiryMs);
        }
        out.integer(changes);
    }

    /** Returns null unless the option, in lower case, is a condition. */
    static @Nullable ExpiryCondition condition(String option) {
        return switch (option) {
            case "nx" -> ExpiryCondition.NONE;
            case "xx" -> ExpiryCondition.SOME;
            case "gt" -> ExpiryCondition.SOONER;
            case "lt" -> ExpiryCondition.LATER;
            default -> null;
        };
    }

    private static Set<ExpiryCondition> conditions(Args args) throws RespException {
        Set<ExpiryCondition> conditions = EnumSet.noneOf(ExpiryCondition.class);
        for (int i = 3; i < args.count(); i++) {
            ExpiryCondition condition = condition(args.option(i));
            if (condition == null) {
                throw new RespException("ERR Unsupported option " + args.text(i));
            }
            conditions.add(condition);
        }
        if (conditions.contains(ExpiryCondition.NONE) && conditions.size() > 1) {
            throw new RespException(
                    "ERR NX and XX, GT or LT options at the same time are not compatible");
        }
        if (conditions.contains(ExpiryCondition.SOONER)
                && conditions.contains(ExpiryCondition.LATER)) {
            throw new RespException("ERR GT and LT options at the same time are not compatible");
        }
        return conditions;
    }

    private static void persist(Args args, Keyspace keys, RespWriter out) {
        boolean expires = keys.expiryMs(args.bytes(1)) != Keyspace.NO_EXPIRY;
        if (expires) {
            keys.expire(args.bytes(1), Keyspace.NO_EXPIRY);
        }
        out.integer(expires);
    }

    private static void ttl(Args args, Keyspace keys, RespWriter out, ExpiryUnit unit) {
        long expiryMs = keys.expiryMs(args.bytes(1));
        if (expiryMs != Keyspace.NO_EXPIRY) {
            out.integer(unit.format(expiryMs, keys.nowMs()));
        } else {
            out.integer(keys.exists(args.bytes(1)) ? NO_EXPIRY_REPLY : NO_KEY_REPLY);
        }
    }
}
