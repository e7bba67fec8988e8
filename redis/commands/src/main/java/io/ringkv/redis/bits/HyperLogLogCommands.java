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
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

/** The commands on HyperLogLogs. Unlike in Redis, {@code PFCOUNT} caches its result only in memory, so that it remains a read. */
public final class HyperLogLogCommands {
    public static final List<Command> ALL = CommandGroup.HYPERLOGLOG.of(
            write("PFADD key [element...]", -2, HyperLogLogCommands::pfadd)
                    .key(1, WRITE)
                    .flags(DENYOOM, FAST)
                    .summary("Adds elements and returns whether the estimate may have changed."),
            read("PFCOUNT key...", -2, HyperLogLogCommands::pfcount)
                    .keys(1, READ)
                    .summary("Estimates the number of distinct elements in the union."),
            write("PFMERGE destination [source...]", -2, HyperLogLogCommands::pfmerge)
                    .key(1, READ_WRITE)
                    .keysFrom(2, READ)
                    .flags(DENYOOM)
                    .event("pfadd")
                    .summary("Merges HyperLogLogs into the first one."));

    private static final int STEPS_PER_KEY = 100;

    private record Estimate(long count) {}

    private HyperLogLogCommands() {}

    private static void pfcount(Args args, Keyspace keys, RespWriter out) throws RespException {
        byte[] key = args.bytes(1);
        if (args.count() > 2) {
            out.integer(union(args, keys).count());
        } else if (keys.exists(key)) {
            out.integer(keys.cached(key, Estimate.class, row -> estimate(key, keys)).count);
        } else {
            out.integer(0);
        }
    }

    private static Estimate estimate(byte[] key, Keyspace keys) throws RespException {
        keys.spend(STEPS_PER_KEY);
        return new Estimate(HyperLogLog.count(Objects.requireNonNull(keys.viewToParse(key))));
    }

    private static HyperLogLog union(Args args, Keyspace keys) throws RespException {
        HyperLogLog union = new HyperLogLog();
        for (byte[] key : args.keys()) {
            keys.spend(STEPS_PER_KEY);
            ByteBuffer stored = keys.viewToParse(key);
            if (stored != null) {
                union.merge(stored);
            }
        }
        return union;
    }

    private static void pfadd(Args args, Keyspace keys, RespWriter out) throws RespException {
        keys.spend(STEPS_PER_KEY);
        byte[] changed = HyperLogLog.add(keys.viewToParse(args.bytes(1)), args.from(2));
        if (changed != null) {
            store(args.bytes(1), changed, keys);
        }
        out.integer(changed != null);
    }

    private static void pfmerge(Args args, Keyspace keys, RespWriter out) throws RespException {
        store(args.bytes(1), union(args, keys).encode(), keys);
        out.ok();
    }

    private static void store(byte[] key, byte[] value, Keyspace keys) throws RespException {
        if (value.length > keys.valueBytesMax()) {
            throw RespException.valueTooLong();
        }
        keys.set(key, value, keys.expiryMs(key));
    }
}
