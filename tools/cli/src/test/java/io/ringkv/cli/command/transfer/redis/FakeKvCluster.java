package io.ringkv.cli.command.transfer.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.client.ScriptedServer;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** A fake cluster that keeps its keys in a map. Bytes are stored as ISO 8859-1 characters. */
final class FakeKvCluster implements AutoCloseable {
    record Row(String value, String version, long expiryMs) {}

    /** A value that the cluster does not take. */
    static final String REFUSED = "refused";

    final Map<String, Row> rows = new ConcurrentSkipListMap<>();
    private final ScriptedServer server = ScriptedServer.node(this::reply);
    private int writes;

    FakeKvCluster() throws IOException {}

    String address() {
        return server.address().toString();
    }

    /** Simulates a write by another client. */
    synchronized void put(String key, String value) {
        put(key, value, 0);
    }

    private Row put(String key, String value, long expiryMs) {
        Row row = new Row(value, "3." + ++writes, expiryMs);
        rows.put(key, row);
        return row;
    }

    private synchronized Reply reply(Request request) {
        return switch (request.verb()) {
            case STATUS -> Reply.ok().with("cross-slot", "relaxed");
            case COUNT -> Reply.ok().with("keys", rows.size());
            case SCAN ->
                Reply.value(ListedKeys.encode(rows.keySet().stream()
                        .map(key -> ListedKey.of(key.getBytes(ISO_8859_1)))
                        .toList()));
            default -> reply(request, new String(request.key(), ISO_8859_1));
        };
    }

    private Reply reply(Request request, String key) {
        Row row = rows.get(key);
        switch (request.verb()) {
            case PUT -> {
                long ttlMs = request.nanosOption(Option.TTL, 0) / 1_000_000;
                long expiryMs = ttlMs == 0 ? 0 : System.currentTimeMillis() + ttlMs;
                String value = new String(request.requiredValue(), ISO_8859_1);
                return value.equals(REFUSED)
                        ? Reply.error(ErrorCode.TOO_LARGE, "too large")
                        : Reply.ok().with("v", put(key, value, expiryMs).version());
            }
            case GET -> {
                if (row == null) {
                    return Reply.notFound();
                }
                Reply found =
                        Reply.value(row.value().getBytes(ISO_8859_1)).with("v", row.version());
                return row.expiryMs() == 0
                        ? found
                        : found.with("ttl-ms", row.expiryMs() - System.currentTimeMillis());
            }
            default -> {
                if (row == null || !row.version().equals(request.option(Option.IF))) {
                    return Reply.conflict().with("v", row == null ? "0.0" : row.version());
                }
                rows.remove(key);
                return Reply.ok().with("v", "3." + ++writes).with("existed", 1);
            }
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
