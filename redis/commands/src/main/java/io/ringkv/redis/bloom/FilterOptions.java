package io.ringkv.redis.bloom;

import io.ringkv.redis.collection.BloomFilters;
import io.ringkv.redis.collection.bloom.BloomFilter;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.tree.Head;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;

/** How a command creates its filter. The defaults are those of Redis. */
final class FilterOptions {
    private static final long CAPACITY_MAX = 1L << 30;

    /** Redis lowers a higher rate to this one. */
    private static final double ERROR_RATE_MAX = 0.25;

    private double errorRate = 0.01;
    private long capacity = 100;
    private int expansion = 2;
    private boolean hasExpansion;
    private boolean isNonscaling;
    private boolean creates = true;

    static FilterOptions ofReserve(Args args) throws RespException {
        FilterOptions options = new FilterOptions();
        options.parseErrorRate(args, 2);
        options.parseCapacity(args, 3);
        int at = 4;
        while (at < args.count()) {
            at = options.parseGrowth(args, at);
        }
        if (options.isNonscaling
                && options.hasExpansion
                && options.expansion != BloomFilter.NONSCALING) {
            throw new RespException("ERR Nonscaling filters cannot expand");
        }
        return options;
    }

    /** Returns the index of the first item. */
    int parseInsert(Args args) throws RespException {
        int at = 2;
        while (!args.is(at, "items", 1)) {
            if (args.is(at, "capacity", 1)) {
                parseCapacity(args, at + 1);
                at += 2;
            } else if (args.is(at, "error", 1)) {
                parseErrorRate(args, at + 1);
                at += 2;
            } else if (args.is(at, "nocreate", 0)) {
                creates = false;
                at++;
            } else {
                at = parseGrowth(args, at);
            }
        }
        return at + 1;
    }

    private void parseErrorRate(Args args, int i) throws RespException {
        errorRate = Doubles.parse(args.bytes(i));
        if (!(errorRate > 0 && errorRate < 1)) {
            throw new RespException("ERR error rate must be in the range (0, 1)");
        }
    }

    private void parseCapacity(Args args, int i) throws RespException {
        capacity = args.integer(
                i, 1, CAPACITY_MAX, "capacity must be in the range [1, " + CAPACITY_MAX + "]");
    }

    private int parseGrowth(Args args, int at) throws RespException {
        if (args.is(at, "nonscaling", 0)) {
            isNonscaling = true;
            return at + 1;
        }
        if (!args.is(at, "expansion", 1)) {
            throw RespException.syntax();
        }
        hasExpansion = true;
        expansion = (int) args.integer(
                at + 1,
                0,
                BloomFilter.EXPANSION_MAX,
                "expansion must be in the range [0, " + BloomFilter.EXPANSION_MAX + "]");
        return at + 2;
    }

    BloomFilter create(Head head) throws RespException {
        if (!creates) {
            throw notFound();
        }
        return BloomFilters.create(
                head,
                capacity,
                Math.min(errorRate, ERROR_RATE_MAX),
                expansion,
                !isNonscaling && expansion != BloomFilter.NONSCALING);
    }

    static RespException notFound() {
        return new RespException("ERR not found");
    }
}
