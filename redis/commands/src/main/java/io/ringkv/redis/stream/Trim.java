package io.ringkv.redis.stream;

import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

/** The trimming options of {@code XADD} and {@code XTRIM}. */
final class Trim {
    /** With {@code ~}, entries are removed this many at a time, as with Redis' default node size. */
    private static final int BLOCK_ENTRIES = 100;

    private static final int DEFAULT_LIMIT = 10_000;

    private long maxLength = -1;
    private @Nullable StreamId minId;
    private boolean isApproximate;
    private long limit = -1;

    /** Parses an option, and returns the index after it; the same index if there is none. */
    int parse(Args args, int i) throws RespException {
        if (args.is(i, "limit", 1)) {
            args.integer(i + 1);
            limit = args.integer(i + 1, 0, Long.MAX_VALUE, "The LIMIT argument must be >= 0.");
            return i + 2;
        }
        if (!args.is(i, "maxlen", 1) && !args.is(i, "minid", 1)) {
            return i;
        }
        if (hasStrategy()) {
            throw new RespException(
                    "ERR syntax error, MAXLEN and MINID options at the same time are not compatible");
        }
        isApproximate = args.is(i + 1, "~", 1);
        int at = isApproximate || args.is(i + 1, "=", 1) ? i + 2 : i + 1;
        if (args.is(i, "minid", 1)) {
            minId = Streams.id(args, at);
        } else {
            args.integer(at);
            maxLength = args.integer(at, 0, Long.MAX_VALUE, "The MAXLEN argument must be >= 0.");
        }
        return at + 1;
    }

    private boolean hasStrategy() {
        return maxLength >= 0 || minId != null;
    }

    void validate(boolean needsStrategy) throws RespException {
        if (limit > 0 && !hasStrategy()) {
            throw new RespException(
                    "ERR syntax error, LIMIT cannot be used without specifying a trimming strategy");
        }
        if (needsStrategy && !hasStrategy()) {
            throw new RespException(
                    "ERR syntax error, XTRIM must be called with a trimming strategy");
        }
        if (limit >= 0 && !isApproximate) {
            throw new RespException(
                    "ERR syntax error, LIMIT cannot be used without the special ~ option");
        }
    }

    /** Returns the number of removed entries. */
    long apply(StreamValue stream) {
        long count = minId != null
                ? stream.countBefore(minId)
                : maxLength < 0 ? 0 : Math.max(0, stream.size() - maxLength);
        if (isApproximate) {
            count = limit == 0 ? count : Math.min(count, limit < 0 ? DEFAULT_LIMIT : limit);
            count -= count == stream.size() ? 0 : count % BLOCK_ENTRIES;
        }
        stream.removeFirst(count);
        return count;
    }
}
