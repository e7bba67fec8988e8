package io.ringkv.redis.types;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

/**
 * The arguments of {@code LMPOP} or {@code ZMPOP}.
 *
 * @param fromStart whether elements are taken from the left, or with the lowest scores
 */
public record MultiPop(boolean fromStart, long count) {
    /** The options for the two ends are in lower case. */
    public static MultiPop parse(Args args, String start, String end) throws RespException {
        long keyCount = args.integer(1, 1, Long.MAX_VALUE, "numkeys should be greater than 0");
        int at = (int) Math.min(keyCount, args.count()) + 2;
        if (!args.is(at, start, 0) && !args.is(at, end, 0)) {
            throw RespException.syntax();
        }
        long count = 1;
        if (args.count() > at + 1) {
            if (!args.is(at + 1, "count", 1)) {
                throw RespException.syntax();
            }
            count = args.integer(at + 2, 1, Long.MAX_VALUE, "count should be greater than 0");
        }
        if (args.count() > at + 3) {
            throw RespException.syntax();
        }
        return new MultiPop(args.is(at, start, 0), count);
    }
}
