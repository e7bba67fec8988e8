package io.ringkv.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.OptionKind;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Selects the keys of a scan, and where a page starts.
 *
 * @param prefix the key prefix; empty for all keys
 * @param pattern a glob pattern for whole keys, with {@code *}, {@code ?} and {@code [a-z]}; null for none
 * @param backwards whether to scan in reverse order
 * @param values whether to return the values too
 * @param limit the maximum number of keys per page
 * @param cursor where the page starts; {@link KeyPage#next} supplies the cursor of the next page
 * @param type see {@link #ofType} and {@link #ofAnyType}; null for neither
 */
public record ScanOptions(
        String prefix,
        @Nullable String pattern,
        boolean backwards,
        boolean values,
        int limit,
        String cursor,
        Duration timeout,
        @Nullable String type) {
    private static final int LIMIT = 1_000;

    /** All keys in ascending order, without values, in pages of up to 1,000. */
    public static final ScanOptions ALL =
            new ScanOptions("", null, false, false, LIMIT, "", RingKvClient.DEFAULT_TIMEOUT);

    /** Creates options that select no type. */
    public ScanOptions(
            String prefix,
            @Nullable String pattern,
            boolean backwards,
            boolean values,
            int limit,
            String cursor,
            Duration timeout) {
        this(prefix, pattern, backwards, values, limit, cursor, timeout, null);
    }

    /** Like {@link #ALL}, for the keys with a prefix. */
    public static ScanOptions ofPrefix(String prefix) {
        return new ScanOptions(prefix, null, false, false, LIMIT, "", RingKvClient.DEFAULT_TIMEOUT);
    }

    /** Selects only the keys that match a glob pattern, which covers the whole key including the prefix. */
    public ScanOptions matching(String newPattern) {
        return new ScanOptions(prefix, newPattern, backwards, values, limit, cursor, timeout, type);
    }

    /** Returns a copy that scans in descending key order. */
    public ScanOptions reversed() {
        return new ScanOptions(prefix, pattern, true, values, limit, cursor, timeout, type);
    }

    /** Selects only the keys of one type. */
    public ScanOptions ofType(ValueType newType) {
        return new ScanOptions(
                prefix, pattern, backwards, values, limit, cursor, timeout, newType.typeName());
    }

    /** Lets a scan with values return collections too: with their type, and without a value. */
    public ScanOptions ofAnyType() {
        return new ScanOptions(
                prefix, pattern, backwards, values, limit, cursor, timeout, OptionKind.ANY_TYPE);
    }

    /** Without {@link #ofType} or {@link #ofAnyType}, a page with a collection fails with the code {@code WRONG_TYPE}. */
    public ScanOptions withValues() {
        return new ScanOptions(prefix, pattern, backwards, true, limit, cursor, timeout, type);
    }

    /** Returns a copy with at most this many keys per page. */
    public ScanOptions withLimit(int newLimit) {
        return new ScanOptions(prefix, pattern, backwards, values, newLimit, cursor, timeout, type);
    }

    /** Returns a copy with this timeout for each page. */
    public ScanOptions withTimeout(Duration newTimeout) {
        return new ScanOptions(prefix, pattern, backwards, values, limit, cursor, newTimeout, type);
    }

    ScanOptions from(String newCursor) {
        return new ScanOptions(prefix, pattern, backwards, values, limit, newCursor, timeout, type);
    }

    Request request() {
        Request.Builder scan = Request.builder(Verb.SCAN)
                .option(Option.PACKED)
                .option(Option.LIMIT, limit)
                .option(Option.CURSOR, cursor)
                .option(Option.TIMEOUT, Math.max(1, timeout.toMillis()) + "ms");
        if (pattern != null) {
            scan.option(Option.MATCH, KeyText.of(pattern.getBytes(StandardCharsets.UTF_8)));
        }
        if (type != null) {
            scan.option(Option.TYPE, type);
        }
        if (backwards) {
            scan.option(Option.REVERSE);
        }
        if (values) {
            scan.option(Option.VALUES);
        }
        return prefix.isEmpty() ? scan.build() : scan.argument(prefix).build();
    }
}
