package io.ringkv.redis.clients;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

/** The arguments of {@code CLIENT PAUSE}. {@code CLIENT UNPAUSE} is a pause of no time. */
public record PauseOptions(long nanos, boolean onlyWrites) {
    /** Far enough from an overflow of the monotonic clock. */
    private static final long MILLIS_MAX = Long.MAX_VALUE / 4_000_000;

    public static PauseOptions parse(Args args) throws RespException {
        if (args.name().equals("client|unpause")) {
            return new PauseOptions(0, false);
        }
        if (args.count() > 4) {
            throw RespException.syntax();
        }
        if (args.count() == 4 && !args.is(3, "write", 0) && !args.is(3, "all", 0)) {
            throw new RespException("ERR CLIENT PAUSE mode must be WRITE or ALL");
        }
        args.integer(
                2, Long.MIN_VALUE, Long.MAX_VALUE, "timeout is not an integer or out of range");
        long millis = args.integer(2, 0, Long.MAX_VALUE, "timeout is negative");
        // A pause of no time must not end a longer one.
        return new PauseOptions(
                1 + Math.min(millis, MILLIS_MAX) * 1_000_000, args.is(3, "write", 0));
    }
}
