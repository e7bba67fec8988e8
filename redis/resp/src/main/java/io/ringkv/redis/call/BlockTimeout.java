package io.ringkv.redis.call;

import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Where a command says how long it waits for data. */
public enum BlockTimeout {
    /** The command never waits. */
    NONE,
    /** Seconds in the first argument, as in {@code BLMPOP}. */
    FIRST,
    /** Seconds in the last argument, as in {@code BLPOP}. */
    LAST,
    /** Milliseconds after {@code BLOCK}, as in {@code XREAD}, which does not wait without that option. */
    OPTION;

    /** Whether the command waits with these words, of which the first is its name. */
    public boolean waits(List<byte[]> words) {
        return indexIn(words) > 0;
    }

    /** Returns the timeout of a command that {@link #waits}; 0 for none. Other arguments are not validated. */
    public long millis(List<byte[]> words) throws RespException {
        byte[] timeout = words.get(indexIn(words));
        if (this != OPTION) {
            return parseSeconds(timeout);
        }
        if (!WholeNumber.isNumber(timeout) || WholeNumber.parse(timeout) < 0) {
            throw RespException.notAnInteger();
        }
        return WholeNumber.parse(timeout);
    }

    /** Returns 0 if the words have no timeout. */
    private int indexIn(List<byte[]> words) {
        return switch (this) {
            case NONE -> 0;
            case FIRST -> 1;
            case LAST -> words.size() - 1;
            case OPTION -> indexAfterBlock(words);
        };
    }

    /** Skips the values of other options, because a group may be named "block". The last of several options counts. */
    private static int indexAfterBlock(List<byte[]> words) {
        int index = 0;
        int at = 1;
        while (at + 1 < words.size() && !is(words.get(at), "streams")) {
            byte[] option = words.get(at);
            if (is(option, "block")) {
                index = at + 1;
            }
            at += is(option, "group")
                    ? 3
                    : is(option, "count") || is(option, "block") || is(option, "claim") ? 2 : 1;
        }
        return index;
    }

    private static boolean is(byte[] word, String option) {
        return word.length == option.length()
                && option.equalsIgnoreCase(new String(word, StandardCharsets.US_ASCII));
    }

    /** Parses seconds, and returns milliseconds. */
    public static long parseSeconds(byte[] seconds) throws RespException {
        double millis = Math.ceil(1000 * Doubles.parse(seconds));
        if (Double.isNaN(millis)) {
            throw new RespException("ERR timeout is not a float or out of range");
        }
        if (millis >= (double) Long.MAX_VALUE) {
            throw new RespException("ERR timeout is out of range");
        }
        if (millis < 0) {
            throw new RespException("ERR timeout is negative");
        }
        return (long) millis;
    }
}
