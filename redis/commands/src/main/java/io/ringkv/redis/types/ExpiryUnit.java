package io.ringkv.redis.types;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

/** How a command gives an expiry time: in seconds or milliseconds, from now or since 1970. Named after the options of {@code SET}. */
enum ExpiryUnit {
    EX(1000, true),
    PX(1, true),
    EXAT(1000, false),
    PXAT(1, false);

    /** The longest time to live, 292 years, whose nanoseconds still fit a long. A longer one is accepted and shortened. */
    private static final long TTL_MS_MAX = Long.MAX_VALUE / 1_000_000;

    private final long millis;
    private final boolean relative;

    ExpiryUnit(long millis, boolean relative) {
        this.millis = millis;
        this.relative = relative;
    }

    /** Parses an argument into milliseconds since 1970. The result may be in the past, but is never {@link Keyspace#NO_EXPIRY}. */
    long parse(Args args, int i, long nowMs) throws RespException {
        long number = args.integer(i);
        if (number > Long.MAX_VALUE / millis
                || number < Long.MIN_VALUE / millis
                || relative && number * millis > Long.MAX_VALUE - nowMs) {
            throw invalid(args);
        }
        return Math.max(
                1, relative ? nowMs + Math.min(number * millis, TTL_MS_MAX) : number * millis);
    }

    /** Like {@link #parse}, for the commands that reject zero and negative numbers. */
    long parsePositive(Args args, int i, long nowMs) throws RespException {
        if (args.integer(i) <= 0) {
            throw invalid(args);
        }
        return parse(args, i, nowMs);
    }

    /** Converts milliseconds since 1970 into this unit, rounded to the nearest. */
    long format(long timeMs, long nowMs) {
        long value = relative ? timeMs - nowMs : timeMs;
        return value / millis + (2 * (value % millis) >= millis ? 1 : 0);
    }

    private static RespException invalid(Args args) {
        return new RespException("ERR invalid expire time in '" + args.name() + "' command");
    }
}
