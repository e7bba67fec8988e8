package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.Flag.NO_TOUCH;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.model.access.Databases;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.command.KeyUsage;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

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
                    .flags(FAST, NO_TOUCH)
                    .summary("Returns how many of the keys exist."),
            read("TOUCH key...", -2, KeyCommands::exists)
                    .keys(1, METADATA)
                    .acrossSlots(Declaration.Merge.SUM)
                    .flags(FAST)
                    .summary("Marks keys as recently used and returns how many exist."),
            read("TYPE key", 2, KeyCommands::type)
                    .key(1, METADATA)
                    .flags(FAST, NO_TOUCH)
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
                    .usesOtherSlots(KeyCommands::copiesToOtherDatabase)
                    .otherDatabases(KeyCommands::targetsOfCopy)
                    .summary("Copies a key with its expiry time."),
            write("MOVE key database", 3, KeyCommands::move)
                    .key(1, READ_WRITE)
                    .flags(FAST)
                    .usesOtherSlots((args, database) -> isOtherDatabase(args, 2, database))
                    .otherDatabases(args -> args.databaseAt(2))
                    .summary("Moves a key into another database unless it exists there."),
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
                                    .summary("Returns the seconds since the key was last used."),
                            read("FREQ key", 3, KeyCommands::freq)
                                    .key(2, METADATA)
                                    .summary("Returns the access counter of LFU eviction."))
                    .flags(NO_TOUCH, Flag.NO_RUN)
                    .summary("Inspects a key."));

    private static final String SAME_OBJECTS = "ERR source and destination objects are the same";

    private KeyCommands() {}

    private static void del(Args args, Keyspace keys, RespWriter out) {
        int deleted = 0;
        for (byte[] key : args.keys()) {
            deleted += keys.delete(key) ? 1 : 0;
        }
        out.integer(deleted);
    }

    private static void exists(Args args, Keyspace keys, RespWriter out) {
        out.integer(args.countFrom(1, keys::exists));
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
        int database = keys.database();
        for (int i = 3; i < args.count(); i++) {
            if (args.option(i).equals("replace")) {
                replace = true;
            } else if (!args.option(i).equals("db") || i + 1 == args.count()) {
                throw RespException.syntax();
            } else {
                database = args.database(++i);
            }
        }
        if (database == keys.database() && Arrays.equals(args.bytes(1), args.bytes(2))) {
            throw new RespException(SAME_OBJECTS);
        }
        Keyspace target = keys.inDatabase(database);
        boolean copies = keys.exists(args.bytes(1)) && (replace || !target.exists(args.bytes(2)));
        if (copies) {
            target.copy(keys, args.bytes(1), args.bytes(2));
        }
        if (database != keys.database()) {
            target.commit();
        }
        out.integer(copies);
    }

    private static boolean copiesToOtherDatabase(Args args, int database) {
        return IntStream.range(3, args.count())
                .anyMatch(i -> args.is(i, "db", 1) && isOtherDatabase(args, i + 1, database));
    }

    private static Databases targetsOfCopy(Args args) {
        return IntStream.range(3, args.count())
                .filter(i -> args.is(i, "db", 1))
                .mapToObj(i -> args.databaseAt(i + 1))
                .reduce(Databases.NONE, Databases::and);
    }

    private static boolean isOtherDatabase(Args args, int i, int database) {
        return !args.text(i).equals(Integer.toString(database));
    }

    private static void move(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.database(2) == keys.database()) {
            throw new RespException(SAME_OBJECTS);
        }
        Keyspace target = keys.inDatabase(args.database(2));
        boolean moves = keys.exists(args.bytes(1)) && !target.exists(args.bytes(1));
        if (moves) {
            target.move(keys, args.bytes(1));
            target.commit();
        }
        out.integer(moves);
    }

    private static void idletime(Args args, Keyspace keys, RespWriter out) {
        if (keys.exists(args.bytes(2))) {
            out.integer(keys.usageOf(args.bytes(2)).idleMs() / 1000);
        } else {
            out.nil();
        }
    }

    private static void freq(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (!keys.exists(args.bytes(2))) {
            out.nil();
            return;
        }
        int frequency = keys.usageOf(args.bytes(2)).frequency();
        if (frequency == KeyUsage.UNKNOWN_FREQUENCY) {
            throw new RespException(
                    "ERR a long or cross-slot transaction or script cannot read access frequencies; send OBJECT FREQ by itself");
        }
        if (frequency < 0) {
            throw new RespException(
                    "ERR An LFU maxmemory policy is not selected, access frequency not tracked.");
        }
        out.integer(frequency);
    }

    private static void refcount(Args args, Keyspace keys, RespWriter out) {
        if (keys.exists(args.bytes(2))) {
            out.integer(1);
        } else {
            out.nil();
        }
    }
}
