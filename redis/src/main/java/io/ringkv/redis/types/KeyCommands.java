package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.Arrays;
import java.util.List;

/** The commands on keys of any type. */
public final class KeyCommands {
    public static final List<Command> ALL = CommandGroup.GENERIC.of(
            write("DEL key...", -2, KeyCommands::del)
                    .keys(1, WRITE)
                    .acrossSlots(Declaration.Merge.SUM)
                    .summary("Deletes keys and returns how many existed."),
            write("UNLINK key...", -2, KeyCommands::del)
                    .keys(1, WRITE)
                    .acrossSlots(Declaration.Merge.SUM)
                    .flags(FAST)
                    .summary("Is the same as DEL."),
            read("EXISTS key...", -2, KeyCommands::exists)
                    .keys(1, METADATA)
                    .acrossSlots(Declaration.Merge.SUM)
                    .flags(FAST)
                    .summary("Returns how many of the keys exist."),
            read("TOUCH key...", -2, KeyCommands::exists)
                    .keys(1, METADATA)
                    .acrossSlots(Declaration.Merge.SUM)
                    .flags(FAST)
                    .summary("Marks keys as recently used and returns how many exist."),
            read("TYPE key", 2, KeyCommands::type)
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the type of a key."),
            write("RENAME key newkey", 3, KeyCommands::rename)
                    .key(1, READ_WRITE)
                    .key(2, WRITE)
                    .summary("Renames a key and overwrites the destination."),
            write("RENAMENX key newkey", 3, KeyCommands::renamenx)
                    .key(1, READ_WRITE)
                    .key(2, WRITE)
                    .flags(FAST)
                    .summary("Renames a key unless the destination exists."),
            write("COPY source destination [DB database] [REPLACE]", -3, KeyCommands::copy)
                    .key(1, READ)
                    .key(2, WRITE)
                    .flags(DENYOOM)
                    .summary("Copies a key with its expiry time."),
            container(
                            "OBJECT",
                            read("ENCODING key", 3, ObjectEncodings::write)
                                    .key(2, METADATA)
                                    .summary("Returns the encoding that Redis would use."),
                            read("REFCOUNT key", 3, KeyCommands::refcount)
                                    .key(2, METADATA)
                                    .summary("Returns 1 for an existing key."),
                            read("IDLETIME key", 3, KeyCommands::idletime)
                                    .key(2, METADATA)
                                    .summary("Returns 0 for an existing key."),
                            read("FREQ key", 3, KeyCommands::freq)
                                    .key(2, METADATA)
                                    .summary("Fails, because there is no LFU eviction."))
                    .summary("Inspects a key."));

    /** Redis has {@code MEMORY} among the server commands, outside the ACL category {@code @keyspace}. */
    public static final List<Command> MEMORY = CommandGroup.SERVER.of(container(
                    "MEMORY",
                    read("USAGE key [SAMPLES count]", -3, KeyCommands::memoryUsage)
                            .key(2, METADATA)
                            .summary("Estimates the bytes that a key takes."))
            .summary("Inspects memory usage."));

    /** The approximate size of a row without its key and value. */
    private static final int ROW_OVERHEAD_BYTES = 128;

    private KeyCommands() {}

    private static void del(Args args, Keyspace keys, RespWriter out) {
        int deleted = 0;
        for (byte[] key : args.keys()) {
            deleted += keys.delete(key) ? 1 : 0;
        }
        out.integer(deleted);
    }

    private static void exists(Args args, Keyspace keys, RespWriter out) {
        out.integer(args.keys().stream().filter(keys::exists).count());
    }

    private static void type(Args args, Keyspace keys, RespWriter out) {
        ValueType type = keys.type(args.bytes(1));
        out.simple(type == null ? "none" : type.typeName());
    }

    private static void rename(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireExists(keys, args.bytes(1));
        keys.rename(args.bytes(1), args.bytes(2));
        out.ok();
    }

    private static void renamenx(Args args, Keyspace keys, RespWriter out) throws RespException {
        requireExists(keys, args.bytes(1));
        boolean absent = !keys.exists(args.bytes(2));
        if (absent) {
            keys.rename(args.bytes(1), args.bytes(2));
        }
        out.integer(absent);
    }

    private static void requireExists(Keyspace keys, byte[] key) throws RespException {
        if (!keys.exists(key)) {
            throw RespException.noSuchKey();
        }
    }

    private static void copy(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean replace = false;
        for (int i = 3; i < args.count(); i++) {
            if (args.option(i).equals("replace")) {
                replace = true;
            } else if (!args.option(i).equals("db") || i + 1 == args.count()) {
                throw RespException.syntax();
            } else if (args.database(++i) != keys.database()) {
                throw new RespException(
                        "ERR a key cannot be copied into another database atomically; read it,"
                                + " SELECT the other database, and write it");
            }
        }
        if (Arrays.equals(args.bytes(1), args.bytes(2))) {
            throw new RespException("ERR source and destination objects are the same");
        }
        boolean copies = keys.exists(args.bytes(1)) && (replace || !keys.exists(args.bytes(2)));
        if (copies) {
            keys.copy(args.bytes(1), args.bytes(2));
        }
        out.integer(copies);
    }

    /** Access times are kept only for eviction, and only approximately. */
    private static void idletime(Args args, Keyspace keys, RespWriter out) {
        if (keys.exists(args.bytes(2))) {
            out.integer(0);
        } else {
            out.nil();
        }
    }

    private static void freq(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (keys.exists(args.bytes(2))) {
            throw new RespException(
                    "ERR An LFU maxmemory policy is not selected, access frequency not tracked.");
        }
        out.nil();
    }

    private static void refcount(Args args, Keyspace keys, RespWriter out) {
        if (keys.exists(args.bytes(2))) {
            out.integer(1);
        } else {
            out.nil();
        }
    }

    private static void memoryUsage(Args args, Keyspace keys, RespWriter out) throws RespException {
        boolean hasSamples = args.count() == 5 && args.option(3).equals("samples");
        if (args.count() > 3 && (!hasSamples || args.integer(4) < 0)) {
            throw RespException.syntax();
        }
        byte[] key = args.bytes(2);
        if (keys.exists(key)) {
            out.integer(ROW_OVERHEAD_BYTES + key.length + keys.estimateBytes(key));
        } else {
            out.nil();
        }
    }
}
