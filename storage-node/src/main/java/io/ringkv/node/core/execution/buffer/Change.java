package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.model.value.DecimalNumber;
import io.ringkv.model.value.ExpiryCondition;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.request.Condition;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * The outcome of a single-key write, computed from the key's current value.
 *
 * @param effect whether the key is written, deleted, or left unchanged
 * @param value the new value; empty unless the key is written
 * @param expiryMs when the key expires, or {@link Row#NEVER}
 * @param reply the reply, to which a write later adds its version
 */
public record Change(Effect effect, byte[] value, long expiryMs, Reply reply) {
    public enum Effect {
        WRITES,
        /** The value is only the part that APPEND writes into a paged string. */
        WRITES_PART,
        /** The value, of any type, stays as it is. */
        SETS_EXPIRY,
        DELETES,
        /** The key is unchanged; the reply says why. */
        NOTHING
    }

    /** The reply to a write, with a placeholder for the version. */
    private static final Reply WRITTEN = Reply.ok().with("v", "");

    private static final Reply DELETED = WRITTEN.with("existed", "1");
    private static final Reply NOTHING_TO_DELETE = Reply.ok().with("existed", "0");

    private static final byte[] NO_VALUE = {};
    private static final byte[] ZERO = {'0'};
    private static final byte[] ONE = {'1'};

    private static final Change CONFLICTING_EXPIRIES =
            rejected(ErrorCode.BAD_ARGUMENT, "a write takes one of --ttl, --until and --keep-ttl");

    /**
     * @param live the key's row if it has a value that has not expired
     * @param nowMs the time in milliseconds since 1970
     */
    public static Change of(
            VerbAction request, @Nullable Row live, long nowMs, StringLimits limits) {
        if (live != null && live.holdsCollection() && needsString(request)) {
            return noChange(ReadReply.wrongType(live));
        }
        Change change = switch (request.verb()) {
            case PUT ->
                hasConflictingExpiries(request.options())
                        ? CONFLICTING_EXPIRIES
                        : writes(request.operand(), expiryOfPut(request, live, nowMs), WRITTEN);
            case DELETE ->
                live == null
                        ? noChange(NOTHING_TO_DELETE)
                        : new Change(Effect.DELETES, NO_VALUE, Row.NEVER, DELETED);
            case INCR -> sum(request.options().increment(), live);
            case APPEND -> appended(request, live, limits);
            case EXPIRE -> live == null ? noChange(Reply.notFound()) : expiry(request, live, nowMs);
            case PERSIST ->
                live == null
                        ? noChange(Reply.notFound())
                        : live.expiryMs() == Row.NEVER
                                ? noChange(Reply.ok().with("changed", "0"))
                                : setsExpiry(Row.NEVER);
            default -> throw new IllegalArgumentException(request.verb() + " writes no key");
        };
        return live == null || !request.options().returnsOldValue()
                ? change
                : change.withOldValue(live.value());
    }

    /** Returns the reply once the write has its version. */
    public Reply replyWithVersion(Version version) {
        return reply.with("v", version);
    }

    private Change withOldValue(byte[] old) {
        return new Change(effect, value, expiryMs, reply.withBlock(old));
    }

    private static Change writes(byte[] value, long expiryMs, Reply reply) {
        return new Change(Effect.WRITES, value, expiryMs, reply);
    }

    private static Change setsExpiry(long expiryMs) {
        return new Change(Effect.SETS_EXPIRY, NO_VALUE, expiryMs, WRITTEN);
    }

    private static boolean needsString(VerbAction request) {
        return request.verb() == Verb.INCR
                || request.verb() == Verb.APPEND
                || request.options().returnsOldValue();
    }

    private static Change noChange(Reply reply) {
        return new Change(Effect.NOTHING, NO_VALUE, Row.NEVER, reply);
    }

    private static Change rejected(ErrorCode code, String text) {
        return noChange(Reply.error(code, text + "; nothing was written"));
    }

    private static long expiryOfPut(VerbAction request, @Nullable Row live, long nowMs) {
        return request.options().keepsTtl()
                ? live == null ? Row.NEVER : live.expiryMs()
                : expiry(request.options(), nowMs);
    }

    /** An expiry of 0 means that the key does not expire, so {@code --until=0} becomes 1 ms. */
    private static long expiry(VerbOptions options, long nowMs) {
        if (options.hasUntil()) {
            return Math.max(1, options.untilMs());
        }
        return options.hasTtl() ? nowMs + options.ttlMs() : Row.NEVER;
    }

    private static boolean hasConflictingExpiries(VerbOptions options) {
        return options.hasUntil()
                ? options.hasTtl() || options.keepsTtl()
                : options.hasTtl() && options.keepsTtl();
    }

    private static Change expiry(VerbAction request, Row live, long nowMs) {
        if (hasConflictingExpiries(request.options())) {
            return CONFLICTING_EXPIRIES;
        }
        long newExpiryMs = expiry(request.options(), nowMs);
        if (newExpiryMs == Row.NEVER) {
            return rejected(
                    ErrorCode.BAD_ARGUMENT, "EXPIRE needs --ttl=1h, or --until=ms since 1970");
        }
        String has = request.options().expiryConditions();
        boolean holds = true;
        for (String name : has == null ? new String[0] : has.split(",", -1)) {
            ExpiryCondition condition = ExpiryCondition.named(name);
            if (condition == null) {
                return rejected(
                        ErrorCode.BAD_ARGUMENT,
                        "--has takes a comma-separated list of none, some, sooner and later");
            }
            holds &= condition.holds(live.expiryMs(), newExpiryMs);
        }
        return holds ? setsExpiry(newExpiryMs) : noChange(Condition.conflict(live.version()));
    }

    private static Change sum(@Nullable String by, @Nullable Row live) {
        byte[] increment = by == null ? ONE : by.getBytes(StandardCharsets.UTF_8);
        // A paged string is too long for a number.
        byte[] old = live == null ? ZERO : live.hasPages() ? NO_VALUE : live.value();
        boolean isInteger = WholeNumber.isNumber(increment);
        if (isInteger ? !WholeNumber.isNumber(old) : !areDecimal(increment, old)) {
            return rejected(
                    ErrorCode.NOT_A_NUMBER,
                    isInteger
                            ? "the value is not a whole number of 64 bits"
                            : "the value or --by is not a number");
        }
        byte[] sum = isInteger
                ? integerSum(WholeNumber.parse(old), WholeNumber.parse(increment))
                : DecimalNumber.sum(old, increment);
        return sum == null
                ? rejected(ErrorCode.OUT_OF_RANGE, "the sum is too large for a number")
                : writes(
                        sum,
                        expiryOf(live),
                        WRITTEN.with("value", new String(sum, StandardCharsets.US_ASCII)));
    }

    private static boolean areDecimal(byte[] one, byte[] other) {
        return List.of(one, other).stream().allMatch(DecimalNumber::isNumber);
    }

    private static byte @Nullable [] integerSum(long one, long other) {
        return WholeNumber.overflows(one, other) ? null : WholeNumber.text(one + other);
    }

    private static Change appended(VerbAction request, @Nullable Row live, StringLimits limits) {
        byte[] text = request.operand();
        if (request.options().hasOffset() && text.length == 0) {
            return noChange(Reply.ok().with("bytes", lengthOf(live)));
        }
        long offset = offsetOfAppend(request, live);
        if (offset > limits.lengthMax() - text.length) {
            return rejected(
                    ErrorCode.OUT_OF_RANGE,
                    "the value would be longer than " + limits.lengthMax() + " bytes"
                            + (limits.lengthMax() < Limits.STRING_BYTES_CEILING
                                    ? " (--max-value-bytes)"
                                    : ""));
        }
        int length = (int) lengthAfterAppend(request, live);
        Reply reply = WRITTEN.with("bytes", length);
        if (live != null && live.holdsPagedString() || limits.pagesEdited(length)) {
            return new Change(Effect.WRITES_PART, text, expiryOf(live), reply);
        }
        byte[] value = Arrays.copyOf(live == null ? NO_VALUE : live.value(), length);
        System.arraycopy(text, 0, value, (int) offset, text.length);
        return writes(value, expiryOf(live), reply);
    }

    static long offsetOfAppend(VerbAction request, @Nullable Row row) {
        return request.options().hasOffset() ? request.options().offset() : lengthOf(row);
    }

    private static long lengthAfterAppend(VerbAction request, @Nullable Row row) {
        return Math.max(lengthOf(row), offsetOfAppend(request, row) + request.operand().length);
    }

    private static int lengthOf(@Nullable Row row) {
        return row == null || row.type() != ValueType.STRING ? 0 : StringValue.lengthOf(row);
    }

    private static long expiryOf(@Nullable Row live) {
        return live == null ? Row.NEVER : live.expiryMs();
    }
}
