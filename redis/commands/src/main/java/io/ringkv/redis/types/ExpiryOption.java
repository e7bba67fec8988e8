package io.ringkv.redis.types;

import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** Parses the mutually exclusive options {@code EX}, {@code PX}, {@code EXAT} and {@code PXAT} of {@code SET} and {@code GETEX}. */
final class ExpiryOption {
    private final Args args;
    private final String keyword;
    private String option = "";
    private @Nullable ExpiryUnit unit;
    private int timeIndex;

    /**
     * @param keyword the command's alternative to these options, which takes no time argument, such as {@code keepttl}
     */
    ExpiryOption(Args args, String keyword) {
        this.args = args;
        this.keyword = keyword;
    }

    /**
     * Parses the option at this index, and returns the index of its last argument. If it is repeated, the last value
     * wins.
     */
    int parse(int i) throws RespException {
        String next = args.option(i);
        if (!option.isEmpty() && !option.equals(next)) {
            throw RespException.syntax();
        }
        option = next;
        if (hasKeyword()) {
            return i;
        }
        unit = ExpiryUnit.named(next);
        timeIndex = i + 1;
        if (unit == null || timeIndex == args.count()) {
            throw RespException.syntax();
        }
        return timeIndex;
    }

    boolean hasKeyword() {
        return option.equals(keyword);
    }

    /** Returns the expiry time, or {@link Keyspace#NO_EXPIRY} if none was given. Redis reports syntax errors before an invalid time. */
    long timeMs(long nowMs) throws RespException {
        return unit == null ? Keyspace.NO_EXPIRY : unit.parsePositive(args, timeIndex, nowMs);
    }
}
