package io.ringkv.client;

import io.ringkv.client.blocking.BlockingCalls;
import io.ringkv.client.core.ClientRequest;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.client.core.Route;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Address;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A thread-safe client of one cluster. It has its own I/O thread, which also completes the futures, so actions chained
 * to them must not block.
 *
 * <pre>{@code
 * try (RingKvClient client = RingKvClient.connect("127.0.0.1:5000")) {
 *     client.put("city", "Zurich").join();
 *     String city = client.get("city").join().orElseThrow().text();
 *     long fields = client.call("HSET", "user:1", "name", "Ada").join().integer();
 * }
 * }</pre>
 *
 * <p>Failures are {@link KvException}s. A write with an unknown outcome fails with its subclass {@link
 * UnknownOutcomeException}. An unmet condition is not a failure of the cluster: it causes a {@link ConflictException},
 * which is not a {@code KvException}.
 */
public final class RingKvClient implements AutoCloseable {
    /** How long a request is tried, including all retries, unless it has a timeout of its own. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final ClientLoop loop;
    private final int database;
    private final boolean isShared;

    private RingKvClient(ClientLoop loop, int database, boolean isShared) {
        this.loop = loop;
        this.database = database;
        this.isShared = isShared;
    }

    /**
     * Returns a client that discovers the cluster through any of these coordinators or nodes. It connects on its first
     * request.
     */
    public static RingKvClient connect(List<HostAndPort> servers) {
        return connect("java", servers);
    }

    /**
     * Like {@link #connect(List)}, for comma-separated addresses.
     *
     * @param servers such as {@code 10.0.0.1:5001,10.0.0.2:5001}, as in {@code KV_SERVER}
     */
    public static RingKvClient connect(String servers) {
        return connect(Arrays.stream(servers.split(",", -1))
                .map(String::strip)
                .map(HostAndPort::parse)
                .toList());
    }

    /**
     * Like {@link #connect(List)}, with a name for the client.
     *
     * @param name shown to the servers: letters, digits and {@code -}
     */
    public static RingKvClient connect(String name, List<HostAndPort> servers) {
        return connect(name, servers, null);
    }

    /** Returns a client that logs in as a user. */
    public static RingKvClient connect(
            String name, List<HostAndPort> servers, @Nullable Credentials credentials) {
        return connect(name, servers, credentials, null);
    }

    /** Returns a client that uses TLS with every server of the cluster. */
    public static RingKvClient connect(
            String name,
            List<HostAndPort> servers,
            @Nullable Credentials credentials,
            @Nullable Tls tls) {
        return connectWithLogin(
                name,
                servers.stream()
                        .map(server -> new Address(server.host(), server.port()))
                        .toList(),
                credentials == null ? null : ProtocolAccess.login(credentials),
                tls);
    }

    static RingKvClient connectWithLogin(
            String name, List<Address> servers, @Nullable Request login, @Nullable Tls tls) {
        ClientSettings settings = ClientSettings.of(name, servers).withLogin(login);
        Outgoing protection = tls == null ? Outgoing.PLAIN : tls.protection();
        return new RingKvClient(new ClientLoop(settings, protection), 0, false);
    }

    /**
     * Returns a client for one of databases 0–15. It shares this client's connections, and is closed with it.
     */
    public RingKvClient database(int number) {
        if (number < 0 || number >= Slots.DATABASES) {
            throw new IllegalArgumentException(
                    "databases are 0 to " + (Slots.DATABASES - 1) + ", not " + number);
        }
        return new RingKvClient(loop, number, true);
    }

    /** Writes a value. Key and value are encoded as UTF-8. */
    public CompletableFuture<Written> put(String key, String value) {
        return put(key, value, WriteOptions.DEFAULT);
    }

    /** Writes a value. Key and value are encoded as UTF-8. */
    public CompletableFuture<Written> put(String key, String value, WriteOptions options) {
        return put(utf8(key), utf8(value), options);
    }

    /** Writes a value, and removes the key's expiry. Completes once a majority of the replicas has the write. */
    public CompletableFuture<Written> put(byte[] key, byte[] value) {
        return put(key, value, WriteOptions.DEFAULT);
    }

    /** Writes a value. Fails with {@link ConflictException} if the options have a condition that does not hold. */
    public CompletableFuture<Written> put(byte[] key, byte[] value, WriteOptions options) {
        return write(Requests.write(Verb.PUT, key, options).value(value).build(), options)
                .thenApply(Replies::written);
    }

    /** Writes if the key is still at the expected version; {@link Version#NONE} means that the key must be absent. */
    public CompletableFuture<Written> compareAndSet(byte[] key, Version expected, byte[] value) {
        WriteOptions options = WriteOptions.DEFAULT;
        return put(
                key, value, expected.isNone() ? options.ifAbsent() : options.ifVersion(expected));
    }

    /** Reads a key, which is encoded as UTF-8. {@link Value#text} returns the value as text. */
    public CompletableFuture<Optional<Value>> get(String key) {
        return get(utf8(key));
    }

    /** Reads a key with the default options, and so sees every write that was acknowledged before. */
    public CompletableFuture<Optional<Value>> get(byte[] key) {
        return get(key, ReadOptions.DEFAULT);
    }

    /**
     * Reads a key, and completes with an empty result if it is absent. If the key holds a collection, the future fails
     * with a {@link KvException} whose code is {@code WRONG_TYPE}.
     */
    public CompletableFuture<Optional<Value>> get(byte[] key, ReadOptions options) {
        return read(Verb.GET, key, options).thenApply(Replies::value);
    }

    /** Tests whether a key exists. The key is encoded as UTF-8. */
    public CompletableFuture<Boolean> exists(String key) {
        return exists(utf8(key));
    }

    /** Tests whether a key exists, without transferring its value. */
    public CompletableFuture<Boolean> exists(byte[] key) {
        return read(Verb.EXISTS, key, ReadOptions.DEFAULT).thenApply(Replies::exists);
    }

    /** Deletes a key, which is encoded as UTF-8. */
    public CompletableFuture<Boolean> delete(String key) {
        return delete(utf8(key));
    }

    /** Deletes a key, and completes with true if it existed. */
    public CompletableFuture<Boolean> delete(byte[] key) {
        return delete(key, WriteOptions.DEFAULT);
    }

    /** Deletes a key if the condition of the options holds, and completes with true if it existed. */
    public CompletableFuture<Boolean> delete(byte[] key, WriteOptions options) {
        return write(Requests.write(Verb.DELETE, key, options).build(), options)
                .thenApply(Replies::deleted);
    }

    /** Increments a counter by 1. The key is encoded as UTF-8. */
    public CompletableFuture<Long> increment(String key) {
        return increment(key, 1);
    }

    /** Increments a counter. The key is encoded as UTF-8. */
    public CompletableFuture<Long> increment(String key, long by) {
        return increment(utf8(key), by);
    }

    /** Increments a counter by 1; see {@link #increment(byte[], long, WriteOptions)}. */
    public CompletableFuture<Long> increment(byte[] key) {
        return increment(key, 1);
    }

    /** Like {@link #increment(byte[], long, WriteOptions)}, with the default options. */
    public CompletableFuture<Long> increment(byte[] key, long by) {
        return increment(key, by, WriteOptions.DEFAULT);
    }

    /**
     * Increments a counter, and completes with the new value. An absent key counts as 0. A value that is not an
     * integer, or a 64-bit overflow, is refused with a {@link KvException}. If the reply was lost and the retry shows
     * only that the increment was applied once, the future fails with {@link UnknownOutcomeException}.
     */
    public CompletableFuture<Long> increment(byte[] key, long by, WriteOptions options) {
        Request.Builder request = Requests.write(Verb.INCR, key, options).option(Option.BY, by);
        return write(request.build(), options).thenApply(reply -> Replies.result(reply, "value"));
    }

    /** Appends text to a value. Key and text are encoded as UTF-8. */
    public CompletableFuture<Long> append(String key, String text) {
        return append(utf8(key), utf8(text));
    }

    /** Like {@link #append(byte[], byte[], WriteOptions)}, with the default options. */
    public CompletableFuture<Long> append(byte[] key, byte[] text) {
        return append(key, text, WriteOptions.DEFAULT);
    }

    /**
     * Appends to a value, and completes with its new length in bytes. An absent key counts as an empty value. If the
     * length is lost, the future fails as for {@link #increment(byte[], long, WriteOptions)}.
     */
    public CompletableFuture<Long> append(byte[] key, byte[] text, WriteOptions options) {
        return write(Requests.write(Verb.APPEND, key, options).value(text).build(), options)
                .thenApply(reply -> Replies.result(reply, "bytes"));
    }

    /** Sets the TTL of a key, which is encoded as UTF-8. */
    public CompletableFuture<Boolean> expire(String key, Duration timeToLive) {
        return expire(utf8(key), timeToLive);
    }

    /** Like {@link #expire(byte[], Duration, WriteOptions)}, with the default options. */
    public CompletableFuture<Boolean> expire(byte[] key, Duration timeToLive) {
        return expire(key, timeToLive, WriteOptions.DEFAULT);
    }

    /** Sets the TTL of a key, at least one millisecond. Completes with false if the key is absent. */
    public CompletableFuture<Boolean> expire(
            byte[] key, Duration timeToLive, WriteOptions options) {
        Request.Builder request = Requests.write(Verb.EXPIRE, key, options)
                .option(Option.TTL, Requests.milliseconds(timeToLive));
        return write(request.build(), options).thenApply(Replies::expiryChanged);
    }

    /** Removes the expiry of a key, which is encoded as UTF-8. */
    public CompletableFuture<Boolean> persist(String key) {
        return persist(utf8(key));
    }

    /** Like {@link #persist(byte[], WriteOptions)}, with the default options. */
    public CompletableFuture<Boolean> persist(byte[] key) {
        return persist(key, WriteOptions.DEFAULT);
    }

    /** Removes the expiry of a key. Completes with false if the key is absent, or had no expiry. */
    public CompletableFuture<Boolean> persist(byte[] key, WriteOptions options) {
        return write(Requests.write(Verb.PERSIST, key, options).build(), options)
                .thenApply(Replies::expiryChanged);
    }

    /** Executes the requests of a batch atomically. */
    public CompletableFuture<BatchResults> apply(Batch batch) {
        return apply(batch, WriteOptions.DEFAULT);
    }

    /**
     * Executes the requests of a batch atomically. If a condition fails, so does the future, and nothing is written.
     *
     * @param options the level, timeout and request id of the whole batch; conditions are set on its requests
     */
    public CompletableFuture<BatchResults> apply(Batch batch, WriteOptions options) {
        return write(batch.request(options), options).thenApply(Replies::batch);
    }

    /**
     * Completes with one page of keys, in key order across all slots. A key that exists during the whole scan is in
     * exactly one page. Keys that are written or deleted meanwhile may or may not appear.
     */
    public CompletableFuture<KeyPage> scan(ScanOptions options) {
        return submit(ClientRequest.of(
                        options.request(), Route.NODE, options.timeout().toNanos()))
                .thenApply(reply -> Replies.page(reply, options));
    }

    /** Completes with the number of keys. */
    public CompletableFuture<Long> count() {
        return submit(ClientRequest.of(
                        Request.of(Verb.COUNT), Route.NODE, DEFAULT_TIMEOUT.toNanos()))
                .thenApply(reply -> Replies.number(reply, "keys"));
    }

    /**
     * Deletes all keys with a prefix (all keys if it is empty), and completes with their count. Keys that are written
     * meanwhile may survive. On a timeout the future fails, and some of the keys are deleted.
     */
    public CompletableFuture<Long> deleteAll(String prefix, Duration timeout) {
        return submit(ClientRequest.of(
                        Requests.deleteAll(prefix, timeout), Route.NODE, timeout.toNanos()))
                .thenApply(reply -> Replies.number(reply, "deleted"));
    }

    /** Subscribes a listener to all future changes of the keys with a prefix; an empty prefix matches all keys. */
    public Following follow(String prefix, ChangeListener listener) {
        return new Following(loop, Requests.follow(prefix).in(database), null, listener);
    }

    /**
     * Subscribes a listener to the changes since a cursor.
     *
     * @param cursor where to resume: a cursor that an earlier listener for the same prefix {@linkplain
     *     ChangeListener#reached received}
     */
    public Following follow(String prefix, byte[] cursor, ChangeListener listener) {
        return new Following(loop, Requests.follow(prefix).in(database), cursor.clone(), listener);
    }

    /** Runs a Redis command whose words are UTF-8, such as {@code call("SET", "a", "b", "NX")}; see {@link #call(List, Duration)}. */
    public CompletableFuture<CommandReply> call(String... command) {
        Request request = ClientCall.request(
                Arrays.stream(command).map(RingKvClient::utf8).toList());
        return call(request, DEFAULT_TIMEOUT.multipliedBy(DefaultTimeout.factorFor(request)));
    }

    /**
     * Runs a Redis command, its name first. A command that writes keys is retried with a request id, so it takes effect at most
     * once. One whose reply exceeds 64 KiB runs without an id, and is not retried.
     * An error reply fails the future with a {@link KvException}.
     *
     * <p>A blocking command, such as {@code BLPOP}, waits on a connection of its own, up to 1,024 at a time, and its own
     * timeout is added to {@code timeout}. Cancelling the future, or interrupting its {@code get}, ends the wait; an
     * element whose reply is already on its way is then lost, unless {@code BLMOVE} or a consumer group keeps it. If the
     * node fails during the wait, the future fails with {@link UnknownOutcomeException}.
     *
     * @throws IllegalArgumentException for a command such as {@code MULTI} or {@code SELECT}, because all threads share the
     *     connections; use {@link #apply}, a script, {@link #database} or {@link #subscribe} instead
     */
    public CompletableFuture<CommandReply> call(List<byte[]> command, Duration timeout) {
        return call(ClientCall.request(List.copyOf(command)), timeout);
    }

    private CompletableFuture<CommandReply> call(Request request, Duration timeout) {
        return BlockingCalls.blocks(request)
                ? loop.submitBlocking(request.in(database), timeout, Replies::command)
                : request(request, timeout).thenApply(Replies::command);
    }

    /** Publishes a message. Channel and message are encoded as UTF-8. */
    public CompletableFuture<Long> publish(String channel, String message) {
        return publish(channel, utf8(message));
    }

    /**
     * Publishes a message, and completes with the number of receivers in the whole cluster. If the reply is lost, the
     * future fails with {@link UnknownOutcomeException}; the message is never sent twice.
     */
    public CompletableFuture<Long> publish(String channel, byte[] message) {
        return call(List.of(utf8("PUBLISH"), utf8(channel), message), DEFAULT_TIMEOUT)
                .thenApply(CommandReply::integer);
    }

    /**
     * Subscribes a listener to channels, which all databases share. Once the future has completed, the listener gets every
     * message. After a broken connection the client subscribes at another node, and {@linkplain MessageListener#missed
     * reports the gap}.
     */
    public CompletableFuture<Subscription> subscribe(
            List<String> channels, MessageListener listener) {
        return loop.subscribe(Requests.subscribe("SUBSCRIBE", channels), listener);
    }

    /** Like {@link #subscribe(List, MessageListener)}, for the channels that match glob patterns such as {@code news:*}. */
    public CompletableFuture<Subscription> subscribeToPatterns(
            List<String> patterns, MessageListener listener) {
        return loop.subscribe(Requests.subscribe("PSUBSCRIBE", patterns), listener);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private CompletableFuture<Reply> read(Verb verb, byte[] key, ReadOptions options) {
        Request request = Requests.read(verb, key, options);
        return submit(ClientRequest.of(request, Route.PRIMARY, options.timeout().toNanos()));
    }

    private CompletableFuture<Reply> write(Request request, WriteOptions options) {
        long timeoutNanos = options.timeout().toNanos();
        return submit(
                new ClientRequest(request, Route.PRIMARY, timeoutNanos, options.identified()));
    }

    CompletableFuture<Reply> request(Request request, Duration timeout) {
        return BlockingCalls.blocks(request)
                ? loop.submitBlocking(request.in(database), timeout, reply -> reply)
                : submit(new ClientRequest(request, Route.of(request), timeout.toNanos(), true));
    }

    /**
     * Repeats this client's login at a node, and fails if it is refused. Open connections stay logged in when a password is
     * removed or a user is disabled, so only this shows that the credentials still hold.
     */
    public CompletableFuture<Void> checkLogin(Duration timeout) {
        Request login = loop.login();
        if (login == null) {
            throw new IllegalStateException("this client has no login");
        }
        return submit(ClientRequest.of(login, Route.NODE, timeout.toNanos())).thenAccept(reply -> {
            if (reply.isError()) {
                throw Replies.failure(reply);
            }
        });
    }

    CompletableFuture<Reply> request(Request request, Address to, Duration timeout) {
        return submit(ClientRequest.of(request, Route.to(to), timeout.toNanos()));
    }

    private CompletableFuture<Reply> submit(ClientRequest request) {
        return loop.submit(request.in(database));
    }

    /**
     * Completes every pending request, in all databases, with the outcome known so far, and closes every
     * subscription. Closing again does nothing, and neither does closing a client that {@link #database} returned.
     */
    @Override
    public void close() {
        if (!isShared) {
            loop.close();
        }
    }
}
