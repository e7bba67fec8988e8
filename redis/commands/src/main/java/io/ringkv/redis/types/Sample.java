package io.ringkv.redis.types;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * The arguments of {@code HRANDFIELD}, {@code SRANDMEMBER} or {@code ZRANDMEMBER} with a count.
 *
 * @param count negative if elements may repeat
 * @param withValues whether values or scores are returned too
 */
public record Sample(long count, boolean withValues) {
    private static final int BYTES_PER_RANK = 64;

    /** @param option the option that asks for values, in lower case */
    public static Sample parse(Args args, String option) throws RespException {
        long count = args.negatable(2);
        boolean withValues = args.count() == 4 && args.is(3, option, 0);
        if (args.count() > 3 && !withValues) {
            throw RespException.syntax();
        }
        if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new RespException("ERR value is out of range");
        }
        return new Sample(count, withValues);
    }

    /** Writes the reply's header, and passes on the rank of each chosen element. */
    public void write(long size, Keyspace keys, RespWriter out, LongConsumer element) {
        long chosen = size == 0 ? 0 : count < 0 ? -count : Math.min(count, size);
        if (withValues) {
            out.pairs(chosen);
        } else {
            out.array(chosen);
        }
        if (count < 0) {
            for (long i = 0; i < chosen; i++) {
                element.accept(keys.random().nextLong(size));
            }
        } else {
            distinctRanks(chosen, size, keys).forEach(element::accept);
        }
    }

    /** Chooses distinct ranks, in ascending order, with Floyd's algorithm. */
    static NavigableSet<Long> distinctRanks(long count, long size, Keyspace keys) {
        keys.reserve(count * BYTES_PER_RANK);
        keys.spend(count);
        NavigableSet<Long> ranks = new TreeSet<>();
        for (long bound = size - count; bound < size; bound++) {
            if (!ranks.add(keys.random().nextLong(bound + 1))) {
                ranks.add(bound);
            }
        }
        return ranks;
    }
}
