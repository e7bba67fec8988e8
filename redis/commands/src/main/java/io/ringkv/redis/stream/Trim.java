package io.ringkv.redis.stream;

import io.ringkv.redis.collection.ConsumerGroup;
import io.ringkv.redis.collection.StreamId;
import io.ringkv.redis.collection.StreamValue;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The trimming options of {@code XADD} and {@code XTRIM}. */
final class Trim {
    /** With {@code ~}, entries are removed in blocks of Redis' default node size. */
    private static final int BLOCK_ENTRIES = 100;

    private static final int BLOCK_BYTES = 4_096;
    private static final int WORD_OVERHEAD_BYTES = 6;
    private static final int DEFAULT_LIMIT = 10_000;

    private long maxLength = -1;
    private @Nullable StreamId minId;
    private boolean isApproximate;
    private long limit = -1;
    private @Nullable References references;

    /** Parses an option, and returns the index after it; the same index if there is none. */
    int parse(Args args, int i) throws RespException {
        if (references == null && References.at(args, i) != null) {
            references = References.at(args, i);
            return i + 1;
        }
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
    long apply(StreamValue stream, Keyspace keys) {
        long count = minId != null
                ? stream.countBefore(minId)
                : maxLength < 0 ? 0 : Math.max(0, stream.size() - maxLength);
        if (isApproximate && count > 0) {
            count = limit == 0 ? count : Math.min(count, limit < 0 ? DEFAULT_LIMIT : limit);
            long position = stream.entriesAdded() - stream.size() + count;
            count = count == stream.size()
                    ? count
                    : Math.max(0, count - position % blockEntries(stream));
        }
        if (references == null || references == References.KEEPREF || count == 0) {
            stream.removeFirst(count);
            return count;
        }
        return removeReleased(stream, count, references, references.groupsOf(stream, keys));
    }

    private static long blockEntries(StreamValue stream) {
        long entryBytes = 0;
        for (byte[] word : stream.range(0, 1, false).iterator().next().fields()) {
            entryBytes += WORD_OVERHEAD_BYTES + word.length;
        }
        return Math.max(1, Math.min(BLOCK_ENTRIES, BLOCK_BYTES / entryBytes));
    }

    /** Later entries are removed in place of those that must be kept. */
    private long removeReleased(
            StreamValue stream, long count, References how, List<ConsumerGroup> groups) {
        long end = minId == null ? stream.size() : stream.countBefore(minId);
        for (ConsumerGroup group : how == References.ACKED ? groups : List.<ConsumerGroup>of()) {
            end = Math.min(end, stream.countThrough(group.lastDelivered()));
        }
        long removed = 0;
        long kept = 0;
        while (removed < count && removed + kept < end) {
            if (how.release(stream.idAt(kept), groups)) {
                stream.removeAt(kept);
                removed++;
            } else {
                kept++;
            }
        }
        return removed;
    }
}
