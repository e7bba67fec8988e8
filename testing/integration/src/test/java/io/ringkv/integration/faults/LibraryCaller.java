package io.ringkv.integration.faults;

import io.ringkv.client.ConflictException;
import io.ringkv.client.KvException;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.UnknownOutcomeException;
import io.ringkv.client.Value;
import io.ringkv.client.WriteOptions;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.protocol.record.Version;
import io.ringkv.simulation.history.Operation.Status;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/**
 * Uses the client library, which routes to the primaries itself and, with request ids, retries requests whose replies
 * were lost.
 */
final class LibraryCaller implements Caller {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final RingKvClient client;
    private final WriteOptions writes;
    private final ReadOptions reads = ReadOptions.DEFAULT.withTimeout(TIMEOUT);

    LibraryCaller(List<RealServer> servers, boolean withRequestIds) {
        client = RingKvClient.connect(servers.stream()
                .map(server -> new HostAndPort(server.host(), server.port()))
                .toList());
        WriteOptions options = WriteOptions.DEFAULT.withTimeout(TIMEOUT);
        writes = withRequestIds ? options : options.once();
    }

    @Override
    public CallResult get(String key) {
        return toResult(
                client.get(bytes(key), reads),
                found -> new CallResult(
                        Status.OK,
                        found.map(Value::text).orElse(null),
                        found.map(Value::version).orElse(Version.NONE)));
    }

    @Override
    public CallResult put(String key, String value) {
        return put(key, value, writes);
    }

    @Override
    public CallResult compareAndSet(String key, Version expected, String value) {
        return put(key, value, expected.isNone() ? writes.ifAbsent() : writes.ifVersion(expected));
    }

    private CallResult put(String key, String value, WriteOptions options) {
        return toResult(
                client.put(bytes(key), bytes(value), options),
                written -> new CallResult(Status.OK, value, written.version()));
    }

    @Override
    public CallResult delete(String key) {
        return toResult(client.delete(bytes(key), writes), existed -> CallResult.of(Status.OK));
    }

    private static <T> CallResult toResult(
            CompletableFuture<T> future, Function<T, CallResult> ok) {
        try {
            return ok.apply(future.join());
        } catch (CompletionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof ConflictException) {
                return CallResult.of(Status.CONFLICT);
            }
            if (cause instanceof UnknownOutcomeException) {
                return CallResult.of(Status.UNKNOWN);
            }
            if (cause instanceof KvException) {
                return CallResult.of(Status.FAIL);
            }
            throw e;
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        client.close();
    }
}
