package io.ringkv.client;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Requests that are executed atomically: no other client sees a partial result, and if one request is refused or its
 * condition fails, nothing is written. In database 0, a batch is faster if its keys share a {@code {tag}}, such as {@code {user:1}name} and {@code {user:1}mail}; otherwise its writes report no version.
 */
public final class Batch {
    private final List<Request> requests = new ArrayList<>();

    public Batch put(String key, String value) {
        return put(key, value, WriteOptions.DEFAULT);
    }

    public Batch put(String key, String value, WriteOptions options) {
        return put(utf8(key), utf8(value), options);
    }

    /** @param options the condition and the expiry; the other options belong to the whole batch */
    public Batch put(byte[] key, byte[] value, WriteOptions options) {
        return add(Requests.write(Verb.PUT, key, withDefaultLevel(options)).value(value));
    }

    public Batch get(String key) {
        return get(utf8(key));
    }

    public Batch get(byte[] key) {
        return add(Request.builder(Verb.GET).argument(key));
    }

    public Batch delete(String key) {
        return delete(utf8(key), WriteOptions.DEFAULT);
    }

    public Batch delete(byte[] key, WriteOptions options) {
        return add(Requests.write(Verb.DELETE, key, withDefaultLevel(options)));
    }

    public Batch increment(String key, long by) {
        return increment(utf8(key), by);
    }

    public Batch increment(byte[] key, long by) {
        return add(Request.builder(Verb.INCR).argument(key).option(Option.BY, Long.toString(by)));
    }

    public Batch append(String key, String text) {
        return append(utf8(key), utf8(text));
    }

    public Batch append(byte[] key, byte[] text) {
        return add(Request.builder(Verb.APPEND).argument(key).value(text));
    }

    public Batch expire(String key, Duration timeToLive) {
        return expire(utf8(key), timeToLive);
    }

    public Batch expire(byte[] key, Duration timeToLive) {
        return add(Request.builder(Verb.EXPIRE)
                .argument(key)
                .option(Option.TTL, Requests.milliseconds(timeToLive)));
    }

    /** Renames a key, keeping its value and expiry. */
    public Batch rename(String key, String to) {
        return rename(utf8(key), utf8(to));
    }

    public Batch rename(byte[] key, byte[] to) {
        return add(Request.builder(Verb.RENAME).argument(key).argument(to));
    }

    private Batch add(Request.Builder request) {
        requests.add(request.build());
        return this;
    }

    private static WriteOptions withDefaultLevel(WriteOptions options) {
        return options.withLevel(Level.QUORUM);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    Request request(WriteOptions options) {
        if (requests.isEmpty()) {
            throw new IllegalArgumentException("the batch has no requests");
        }
        Request.Builder batch = Request.builder(Verb.BATCH);
        if (options.level() != Level.QUORUM) {
            batch.option(Option.LEVEL, options.level().wireName());
        }
        return batch.parts(requests).build();
    }
}
