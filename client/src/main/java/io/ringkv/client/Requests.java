package io.ringkv.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Builds data requests from the application's options. */
final class Requests {
    private static final Duration MIN_TTL = Duration.ofMillis(1);
    /** The longest duration whose nanoseconds fit in a long. */
    private static final Duration MAX_TTL = Duration.ofDays(106_751);

    private Requests() {}

    static Request read(Verb verb, byte[] key, ReadOptions options) {
        return atLevel(verb, options.level()).argument(key).build();
    }

    static Request.Builder write(Verb verb, byte[] key, WriteOptions options) {
        Request.Builder request = atLevel(verb, options.level());
        if (!options.condition().isEmpty()) {
            request.option(Option.IF, options.condition());
        }
        if (!options.expiry().isEmpty()) {
            expiry(request, verb, options.expiry());
        }
        return request.argument(key);
    }

    static Request deleteAll(String prefix, Duration timeout) {
        return withPrefix(Verb.DELETE_ALL, prefix)
                .option(Option.TIMEOUT, Math.max(1, timeout.toMillis()) + "ms")
                .build();
    }

    static Request follow(String prefix) {
        return withPrefix(Verb.FOLLOW, prefix).build();
    }

    private static Request.Builder withPrefix(Verb verb, String prefix) {
        Request.Builder request = Request.builder(verb);
        return prefix.isEmpty() ? request : request.argument(prefix);
    }

    /** @param command {@code SUBSCRIBE} or {@code PSUBSCRIBE} */
    static Request subscribe(String command, List<String> names) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException("a subscription needs a channel or a pattern");
        }
        List<byte[]> words = Stream.concat(Stream.of(command), names.stream())
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
        return Request.builder(Verb.CALL).value(RespArray.encode(words)).build();
    }

    private static void expiry(Request.Builder request, Verb verb, String expiry) {
        if (verb != Verb.PUT) {
            throw new IllegalArgumentException(
                    "only the options of a put can have a TTL; use expire to set the TTL of an existing key");
        }
        if (expiry.equals(WriteOptions.KEEP)) {
            request.option(Option.KEEP_TTL);
        } else {
            request.option(Option.TTL, expiry);
        }
    }

    /** Formats a TTL for the text protocol. */
    static String milliseconds(Duration time) {
        if (time.compareTo(MIN_TTL) < 0 || time.compareTo(MAX_TTL) > 0) {
            throw new IllegalArgumentException("a key cannot have " + time
                    + " to live; the time must be from 1 ms to " + MAX_TTL.toDays() + " days");
        }
        return time.toMillis() + "ms";
    }

    static Request.Builder atLevel(Verb verb, Level level) {
        Request.Builder request = Request.builder(verb);
        return level == Level.QUORUM ? request : request.option(Option.LEVEL, level.wireName());
    }
}
