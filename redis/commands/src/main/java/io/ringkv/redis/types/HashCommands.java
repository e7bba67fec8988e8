package io.ringkv.redis.types;

import static io.ringkv.redis.command.Declaration.read;
import static io.ringkv.redis.command.Declaration.write;
import static io.ringkv.redis.command.Flag.DENYOOM;
import static io.ringkv.redis.command.Flag.FAST;
import static io.ringkv.redis.command.KeySpec.Access.METADATA;
import static io.ringkv.redis.command.KeySpec.Access.READ;
import static io.ringkv.redis.command.KeySpec.Access.READ_WRITE;
import static io.ringkv.redis.command.KeySpec.Access.WRITE;

import io.ringkv.model.value.DecimalNumber;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.HashValue;
import io.ringkv.redis.collection.Iterables;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.command.Handler;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.tree.Entry;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** The commands on hashes. */
public final class HashCommands {
    public static final List<Command> ALL = CommandGroup.HASH.of(
            write(
                            "HSET key (field value)...",
                            -4,
                            (args, keys, out) -> out.integer(setAll(args, keys)))
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Sets fields and returns how many are new."),
            write("HMSET key (field value)...", -4, HashCommands::hmset)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .event("hset")
                    .summary("Sets fields."),
            write("HSETNX key field value", 4, HashCommands::hsetnx)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .event("hset")
                    .summary("Sets a field unless it exists."),
            read("HGET key field", 3, HashCommands::hget)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the value of a field."),
            read("HMGET key field...", -3, HashCommands::hmget)
                    .key(1, READ)
                    .flags(FAST)
                    .summary("Returns the values of several fields."),
            write("HDEL key field...", -3, HashCommands::hdel)
                    .key(1, WRITE)
                    .flags(FAST)
                    .summary("Deletes fields and returns how many existed."),
            read(
                            "HLEN key",
                            2,
                            (args, keys, out) ->
                                    out.integer(keys.openHash(args.bytes(1)).size()))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the number of fields."),
            read(
                            "HEXISTS key field",
                            3,
                            (args, keys, out) -> out.integer(
                                    keys.openHash(args.bytes(1)).contains(args.bytes(2))))
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns whether a field exists."),
            read("HSTRLEN key field", 3, HashCommands::hstrlen)
                    .key(1, METADATA)
                    .flags(FAST)
                    .summary("Returns the length of a field's value."),
            read("HKEYS key", 2, list(HashValue::fields))
                    .key(1, READ)
                    .summary("Returns all fields."),
            read("HVALS key", 2, list(hash -> Iterables.map(hash.entries(), Entry::value)))
                    .key(1, READ)
                    .summary("Returns all values."),
            read("HGETALL key", 2, HashCommands::hgetall)
                    .key(1, READ)
                    .summary("Returns all fields and values."),
            write("HINCRBY key field increment", 4, HashCommands::hincrby)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Adds to the integer in a field."),
            write("HINCRBYFLOAT key field increment", 4, HashCommands::hincrbyfloat)
                    .key(1, READ_WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Adds to the floating-point number in a field."),
            read("HRANDFIELD key [count [WITHVALUES]]", -2, HashCommands::hrandfield)
                    .key(1, READ)
                    .summary("Returns random fields; with a negative count they may repeat."),
            read(
                            "HSCAN key cursor [MATCH pattern] [COUNT count] [NOVALUES]",
                            -3,
                            HashCommands::hscan)
                    .key(1, READ)
                    .summary("Iterates over the fields and values."));

    private static final byte[] ZERO = {'0'};

    private HashCommands() {}

    private static long setAll(Args args, Keyspace keys) throws RespException {
        if (args.count() % 2 != 0) {
            throw RespException.wrongArity(args.name());
        }
        HashValue hash = keys.openHash(args.bytes(1));
        long added = 0;
        for (int i = 2; i < args.count(); i += 2) {
            added += hash.put(args.bytes(i), args.bytes(i + 1)) ? 1 : 0;
        }
        return added;
    }

    private static void hmset(Args args, Keyspace keys, RespWriter out) throws RespException {
        setAll(args, keys);
        out.ok();
    }

    private static void hsetnx(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue hash = keys.openHash(args.bytes(1));
        out.integer(!hash.contains(args.bytes(2)) && hash.put(args.bytes(2), args.bytes(3)));
    }

    private static void hget(Args args, Keyspace keys, RespWriter out) throws RespException {
        out.bulkOrNil(keys.openHash(args.bytes(1)).get(args.bytes(2)));
    }

    private static void hmget(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue hash = keys.openHash(args.bytes(1));
        out.array(args.count() - 2);
        args.from(2).forEach(field -> out.bulkOrNil(hash.get(field)));
    }

    private static void hdel(Args args, Keyspace keys, RespWriter out) throws RespException {
        out.integer(args.countFrom(2, keys.openHash(args.bytes(1))::remove));
    }

    private static void hstrlen(Args args, Keyspace keys, RespWriter out) throws RespException {
        out.integer(
                Objects.requireNonNullElse(keys.openHash(args.bytes(1)).length(args.bytes(2)), 0));
    }

    private static Handler.Data list(Function<HashValue, Iterable<byte[]>> part) {
        return (args, keys, out) -> {
            HashValue hash = keys.openHash(args.bytes(1));
            out.array(hash.size());
            part.apply(hash).forEach(out::bulk);
        };
    }

    private static void hgetall(Args args, Keyspace keys, RespWriter out) throws RespException {
        HashValue hash = keys.openHash(args.bytes(1));
        out.map(hash.size());
        for (Entry entry : hash.entries()) {
            out.bulk(entry.key());
            out.bulk(entry.value());
        }
    }

    private static void hincrby(Args args, Keyspace keys, RespWriter out) throws RespException {
        long increment = args.integer(3);
        HashValue hash = keys.openHash(args.bytes(1));
        byte[] value = Objects.requireNonNullElse(hash.get(args.bytes(2)), ZERO);
        if (!WholeNumber.isNumber(value)) {
            throw new RespException("ERR hash value is not an integer");
        }
        long sum = CounterCommands.sum(WholeNumber.parse(value), increment);
        hash.update(args.bytes(2), WholeNumber.text(sum));
        out.integer(sum);
    }

    private static void hincrbyfloat(Args args, Keyspace keys, RespWriter out)
            throws RespException {
        if (!DecimalNumber.isNumber(args.bytes(3))) {
            throw RespException.notAFloat();
        }
        if (DecimalNumber.sum(ZERO, args.bytes(3)) == null) {
            throw new RespException("ERR value is NaN or Infinity");
        }
        HashValue hash = keys.openHash(args.bytes(1));
        byte[] value = Objects.requireNonNullElse(hash.get(args.bytes(2)), ZERO);
        if (!DecimalNumber.isNumber(value)) {
            throw new RespException("ERR hash value is not a float");
        }
        byte[] sum = CounterCommands.sum(value, args.bytes(3));
        hash.update(args.bytes(2), sum);
        out.bulk(sum);
    }

    private static void hrandfield(Args args, Keyspace keys, RespWriter out) throws RespException {
        if (args.count() == 2) {
            HashValue hash = keys.openHash(args.bytes(1));
            out.bulkOrNil(
                    hash.size() == 0
                            ? null
                            : hash.at(keys.random().nextLong(hash.size())).key());
            return;
        }
        Sample sample = Sample.parse(args, "withvalues");
        HashValue hash = keys.openHash(args.bytes(1));
        sample.write(hash.size(), keys, out, rank -> {
            Entry entry = hash.at(rank);
            if (sample.withValues()) {
                out.pair();
                out.bulk(entry.key());
                out.bulk(entry.value());
            } else {
                out.bulk(entry.key());
            }
        });
    }

    private static void hscan(Args args, Keyspace keys, RespWriter out) throws RespException {
        CollectionScan scan = new CollectionScan(args, keys);
        HashValue hash = keys.openHash(args.bytes(1));
        scan.parseOptions(args, hash.size(), ObjectEncodings.isListpack(hash));
        scan.write(
                hash.scan(
                        scan.cursor(), scan.count(), entry -> scan.add(entry.key(), entry.value())),
                out);
    }
}
