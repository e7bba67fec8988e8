package io.ringkv.redis.json;

import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.wire.RespException;

import java.util.function.LongConsumer;

/** Counts the work and the memory of one command. Paths such as {@code $..*..*..*} multiply both. */
final class Cost {
    /** About a second of work. */
    static final long STEPS_MAX = 50_000_000;

    private static final int BYTES_PER_STEP = 64;
    private static final int SCANNED_BYTES_PER_STEP = 128;
    private static final int COPIED_BYTES_PER_STEP = 1_024;

    private final LongConsumer spend;
    private final LongConsumer reserve;
    private long steps;

    Cost(Keyspace keys) {
        this(keys::spend, keys::reserve);
    }

    Cost(LongConsumer spend, LongConsumer reserve) {
        this.spend = spend;
        this.reserve = reserve;
    }

    /** A step is a visit to one value. */
    void addSteps(long count) throws RespException {
        steps += count;
        if (steps > STEPS_MAX) {
            throw new RespException("ERR the command would visit more than " + STEPS_MAX
                    + " JSON values; nothing was applied. Use a more specific path");
        }
        spend.accept(count);
    }

    /** Accounts for reading one value with a text of this length. */
    void addVisit(long bytes) throws RespException {
        addSteps(1 + bytes / BYTES_PER_STEP);
    }

    /** Accounts for creating something that the command holds until it ends. */
    void addBytes(long bytes) throws RespException {
        addVisit(bytes);
        reserve.accept(bytes);
    }

    /** Accounts for passing over stored text. The document bounds that, so it does not count toward {@link #STEPS_MAX}. */
    void addScanned(long bytes) {
        spend.accept(bytes / SCANNED_BYTES_PER_STEP);
    }

    /** Like {@link #addScanned}, for something that is made from stored text and held until the command ends. */
    void addDecoded(long bytes) {
        spend.accept(1 + bytes / SCANNED_BYTES_PER_STEP);
        reserve.accept(bytes);
    }

    /** Like {@link #addDecoded}, for a copy of text. */
    void addCopied(long bytes) {
        spend.accept(bytes / COPIED_BYTES_PER_STEP);
        reserve.accept(bytes);
    }
}
