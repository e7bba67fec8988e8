package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.PrintableText;

import org.jspecify.annotations.Nullable;

/**
 * One entry of the slow log. It does not include the request's value.
 *
 * @param key shortened and printable; null for a verb without a key
 * @param atMillis when the request arrived, in milliseconds since 1970
 * @param tookMicros the time from arrival to reply
 * @param status the first word of the reply, or the error code
 * @param from the sender's address
 * @param forwarded whether another node forwarded the request; the client's latency then includes both nodes
 */
record SlowRequest(
        String verb,
        @Nullable String key,
        long atMillis,
        long tookMicros,
        String status,
        String from,
        @Nullable String trace,
        boolean forwarded) {

    static SlowRequest of(Request request, long tookNanos, String status, String from) {
        return new SlowRequest(
                request.name(),
                request.hasKey() ? PrintableText.of(request.key()) : null,
                System.currentTimeMillis() - tookNanos / 1_000_000,
                tookNanos / 1_000,
                status,
                from,
                request.option(Option.TRACE),
                request.has(Option.FORWARDED) && request.has(Option.EPOCH));
    }

    Item item() {
        Item item = (key == null ? Item.of(verb) : Item.of(verb, key))
                .with("at-ms", atMillis)
                .with("took-us", tookMicros)
                .with("status", status)
                .with("from", from);
        Item traced = trace == null ? item : item.with("trace", trace);
        return forwarded ? traced.with("forwarded", 1) : traced;
    }
}
