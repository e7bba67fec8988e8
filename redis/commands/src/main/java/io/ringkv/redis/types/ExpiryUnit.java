package io.ringkv.redis.types;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** How a command gives an expiry time: in seconds or milliseconds, from now or since 1970. Named after the options of {@code SET}. */
enum ExpiryUnit {
    EX(1000, true),
    PX(1, true),
    EXAT(1000, false),
    PXAT(1, false);

    /** The latest deadline of a field that Redis accepts, in the year 4199. */
    private static final long DEADLINE_MS_MAX = (1L << 46) - 1;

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
        return Math.max(1, (relative ? nowMs : 0) + number * millis);
    }

    /** Like {@link #parse}, for the commands that reject zero and negative numbers. */
    long parsePositive(Args args, int i, long nowMs) throws RespException {
        if (args.integer(i) <= 0) {
            throw invalid(args);
        }
        return parse(args, i, nowMs);
    }

    /** Returns the unit of an option such as {@code ex}, in lower case; null for another word. */
    static @Nullable ExpiryUnit named(String option) {
        return switch (option) {
            case "ex" -> EX;
            case "px" -> PX;
            case "exat" -> EXAT;
            case "pxat" -> PXAT;
            default -> null;
        };
    }

    /** Like {@link #parse}, for the deadline of a hash field. */
    long parseDeadline(Args args, int i, long nowMs) throws RespException {
        long number = args.integer(i);
        if (number < 0) {
            throw new RespException("ERR invalid expire time, must be >= 0");
        }
        long fromMs = relative ? nowMs : 0;
        if (number > (DEADLINE_MS_MAX - fromMs) / millis) {
            throw invalid(args);
        }
        return Math.max(1, fromMs + number * millis);
    }

    /** Like {@link #format}, but rounds up, as Redis does for hash fields. */
    long formatDeadline(long timeMs, long nowMs) {
        return ((relative ? timeMs - nowMs : timeMs) + millis - 1) / millis;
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
