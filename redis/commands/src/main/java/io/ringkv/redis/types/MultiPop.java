package io.ringkv.redis.types;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.call.BlockTimeout;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

/**
 * The arguments of {@code LMPOP} or {@code ZMPOP}, or of their blocking forms.
 *
 * @param fromStart whether elements are taken from the left, or with the lowest scores
 */
public record MultiPop(boolean fromStart, long count) {
    public static MultiPop parse(Args args, ValueType type) throws RespException {
        String start = type == ValueType.LIST ? "left" : "min";
        String end = type == ValueType.LIST ? "right" : "max";
        int keyCountAt = args.blocks() ? 2 : 1;
        long keyCount =
                args.integer(keyCountAt, 1, Long.MAX_VALUE, "numkeys should be greater than 0");
        int at = (int) Math.min(keyCount, args.count()) + keyCountAt + 1;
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
        if (args.blocks()) {
            BlockTimeout.parseSeconds(args.bytes(1));
        }
        return new MultiPop(args.is(at, start, 0), count);
    }
}
