package io.ringkv.redis.request;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * The options of a {@link VerbAction}. A number that is not given is {@link #ABSENT}. Invalid combinations and texts are
 * refused when the verb is executed, because the rest of a batch may go on.
 *
 * @param condition what the key must hold, or else the verb has no effect
 * @param untilMs when the key expires, in milliseconds since 1970
 * @param offset where {@code APPEND} writes
 * @param increment that of {@code INCR}
 * @param expiryConditions those of {@code EXPIRE}, separated by commas
 * @param since the log position after which the key of {@code WATCH} must not have changed; null asks for the current one
 */
public record VerbOptions(
        Condition condition,
        boolean returnsOldValue,
        boolean keepsTtl,
        long ttlMs,
        long untilMs,
        long offset,
        @Nullable String increment,
        @Nullable String expiryConditions,
        @Nullable Version since) {
    public static final long ABSENT = -1;
    public static final VerbOptions NONE = ofWatch(null);

    static VerbOptions ofWatch(@Nullable Version since) {
        return new VerbOptions(
                Condition.ALWAYS, false, false, ABSENT, ABSENT, ABSENT, null, null, since);
    }

    public boolean hasTtl() {
        return ttlMs != ABSENT;
    }

    public boolean hasUntil() {
        return untilMs != ABSENT;
    }

    public boolean hasOffset() {
        return offset != ABSENT;
    }

    /** Whether an option makes a write depend on what its key holds. */
    public boolean readsOldValue() {
        return !condition.isAlways() || returnsOldValue || keepsTtl;
    }

    /** Returns at most how many bytes the texts take in UTF-8. */
    long textBytes() {
        return 3L
                * ((increment == null ? 0 : increment.length())
                        + (expiryConditions == null ? 0 : expiryConditions.length()));
    }

    public boolean isEmpty() {
        return !readsOldValue()
                && !hasTtl()
                && !hasUntil()
                && !hasOffset()
                && increment == null
                && expiryConditions == null
                && since == null;
    }
}
