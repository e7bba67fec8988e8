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
 * condition fails, nothing is written. In database 0, a batch is faster if its keys share a {@code {tag}}, such as
 * {@code {user:1}name} and {@code {user:1}mail}; otherwise its writes report no version.
 *
 * <p>Each method adds one request, and returns this batch. Nothing is sent before {@link RingKvClient#apply(Batch)}. A
 * batch is not thread-safe.
 */
public final class Batch {
    private final List<Request> requests = new ArrayList<>();

    /** Adds a write that removes the key's expiry. Key and value are encoded as UTF-8. */
    public Batch put(String key, String value) {
        return put(key, value, WriteOptions.DEFAULT);
    }

    /** Like {@link #put(byte[], byte[], WriteOptions)}, with key and value encoded as UTF-8. */
    public Batch put(String key, String value, WriteOptions options) {
        return put(utf8(key), utf8(value), options);
    }

    /**
     * Adds a write.
     *
     * @param options the condition and the expiry; the other options belong to the whole batch
     */
    public Batch put(byte[] key, byte[] value, WriteOptions options) {
        return add(Requests.write(Verb.PUT, key, withDefaultLevel(options)).value(value));
    }

    /** Adds a read. The key is encoded as UTF-8. */
    public Batch get(String key) {
        return get(utf8(key));
    }

    /** Adds a read, which sees the earlier writes of the batch. {@link BatchResults#value} has its result. */
    public Batch get(byte[] key) {
        return add(Request.builder(Verb.GET).argument(key));
    }

    /** Adds a delete. The key is encoded as UTF-8. */
    public Batch delete(String key) {
        return delete(utf8(key), WriteOptions.DEFAULT);
    }

    /** Adds a delete with the condition of the options. {@link BatchResults#found} says whether the key existed. */
    public Batch delete(byte[] key, WriteOptions options) {
        return add(Requests.write(Verb.DELETE, key, withDefaultLevel(options)));
    }

    /** Adds an increment. The key is encoded as UTF-8. */
    public Batch increment(String key, long by) {
        return increment(utf8(key), by);
    }

    /** Adds an increment. An absent key counts as 0, and {@link BatchResults#number} has the new value. */
    public Batch increment(byte[] key, long by) {
        return add(Request.builder(Verb.INCR).argument(key).option(Option.BY, Long.toString(by)));
    }

    /** Adds an append. Key and text are encoded as UTF-8. */
    public Batch append(String key, String text) {
        return append(utf8(key), utf8(text));
    }

    /** Adds an append. An absent key counts as an empty value. */
    public Batch append(byte[] key, byte[] text) {
        return add(Request.builder(Verb.APPEND).argument(key).value(text));
    }

    /** Sets the TTL of a key, which is encoded as UTF-8. */
    public Batch expire(String key, Duration timeToLive) {
        return expire(utf8(key), timeToLive);
    }

    /** Sets the TTL of a key, at least one millisecond. */
    public Batch expire(byte[] key, Duration timeToLive) {
        return add(Request.builder(Verb.EXPIRE)
                .argument(key)
                .option(Option.TTL, Requests.milliseconds(timeToLive)));
    }

    /** Like {@link #rename(byte[], byte[])}, with both keys encoded as UTF-8. */
    public Batch rename(String key, String to) {
        return rename(utf8(key), utf8(to));
    }

    /** Renames a key, keeping its value and expiry. It replaces an existing key of the new name. */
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
        return Requests.atLevel(Verb.BATCH, options.level()).parts(requests).build();
    }
}
