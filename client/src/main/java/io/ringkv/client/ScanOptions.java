package io.ringkv.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.KeyText;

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
 */
public record ScanOptions(
        String prefix,
        @Nullable String pattern,
        boolean backwards,
        boolean values,
        int limit,
        String cursor,
        Duration timeout) {
    private static final int LIMIT = 1_000;

    public static final ScanOptions ALL =
            new ScanOptions("", null, false, false, LIMIT, "", RingKvClient.DEFAULT_TIMEOUT);

    public static ScanOptions ofPrefix(String prefix) {
        return new ScanOptions(prefix, null, false, false, LIMIT, "", RingKvClient.DEFAULT_TIMEOUT);
    }

    public ScanOptions matching(String newPattern) {
        return new ScanOptions(prefix, newPattern, backwards, values, limit, cursor, timeout);
    }

    public ScanOptions reversed() {
        return new ScanOptions(prefix, pattern, true, values, limit, cursor, timeout);
    }

    public ScanOptions withValues() {
        return new ScanOptions(prefix, pattern, backwards, true, limit, cursor, timeout);
    }

    public ScanOptions withLimit(int newLimit) {
        return new ScanOptions(prefix, pattern, backwards, values, newLimit, cursor, timeout);
    }

    public ScanOptions withTimeout(Duration newTimeout) {
        return new ScanOptions(prefix, pattern, backwards, values, limit, cursor, newTimeout);
    }

    ScanOptions from(String newCursor) {
        return new ScanOptions(prefix, pattern, backwards, values, limit, newCursor, timeout);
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
        if (backwards) {
            scan.option(Option.REVERSE);
        }
        if (values) {
            scan.option(Option.VALUES);
        }
        return prefix.isEmpty() ? scan.build() : scan.argument(prefix).build();
    }
}
