package io.ringkv.integration.data;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import redis.clients.jedis.Jedis;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Writes collections of every type to a Redis or a RingKV, and reads all content back. Bytes are ISO 8859-1. */
final class SeededCollections implements AutoCloseable {
    /** Enough for several parts of a backup, and for many pages. */
    private static final int LARGE = 5_000;

    private static final long FAR_EXPIRY_MS = 4_000_000_000_000L;
    private static final List<String> SCORES = List.of("0", "-inf", "inf", "0.1", "1e300", "-3");

    private final Jedis jedis;
    private final SplittableRandom random = new SplittableRandom(41);

    SeededCollections(int port, int database) {
        jedis = new Jedis("127.0.0.1", port, 60_000);
        jedis.select(database);
    }

    /** Returns the reply as strings, numbers and lists. */
    Object call(Object... words) {
        byte[][] arguments = Arrays.stream(words)
                .skip(1)
                .map(word -> word.toString().getBytes(ISO_8859_1))
                .toArray(byte[][]::new);
        return text(jedis.sendCommand(() -> words[0].toString().getBytes(ISO_8859_1), arguments));
    }

    List<?> list(Object... words) {
        return (List<?>) call(words);
    }

    private static Object text(Object reply) {
        if (reply instanceof List<?> list) {
            return list.stream().map(SeededCollections::text).toList();
        }
        return reply instanceof byte[] bytes
                ? new String(bytes, ISO_8859_1)
                : reply == null ? "nil" : reply;
    }

    void fill() {
        for (int size : List.of(1, 30, LARGE)) {
            for (String command : List.of("HSET", "RPUSH", "SADD", "ZADD")) {
                add(command, command + " \u00ff\n" + size, size);
            }
            addStream("stream" + size, Math.min(size, 300));
        }
        call("SET", "string", "value");
        call("RPUSH", "long elements", "a".repeat(1 << 20), "", "\u00fe".repeat(300_000));
        call("PEXPIREAT", "RPUSH \u00ff\n" + LARGE, FAR_EXPIRY_MS);
        call("PEXPIREAT", "stream30", FAR_EXPIRY_MS);
        call("XADD", "emptied", "MAXLEN", 0, "7-7", "f", "v");
        call("XGROUP", "CREATE", "never used", "g", "$", "MKSTREAM");
    }

    /** Adds hashes whose fields have deadlines, which needs Redis 7.4. */
    void fillWithDeadlines() {
        for (int size : List.of(3, LARGE)) {
            String key = "expiring" + size;
            add("HSET", key, size);
            List<?> fields = list("HKEYS", key).stream().sorted().toList();
            for (int i = 1; i < Math.min(size, 100); i++) {
                call("HPEXPIREAT", key, FAR_EXPIRY_MS + i, "FIELDS", 1, fields.get(i));
            }
        }
    }

    void fillWithDocumentsAndFilters() {
        call(
                "JSON.SET",
                "document",
                "$",
                "{\"a\":[1,2.5,null],\"long\":\"" + "x".repeat(300_000) + "\"}");
        call("PEXPIREAT", "document", FAR_EXPIRY_MS);
        call("BF.RESERVE", "empty filter", 0.1, 10);
        call("BF.RESERVE", "filter", 0.001, 1_000_000);
        call("EVAL", "for i = 1, 2000 do redis.call('BF.ADD', KEYS[1], i) end", 1, "filter");
    }

    private void add(String command, String key, int size) {
        for (int from = 0; from < size; from += 1_000) {
            List<Object> words = new ArrayList<>(List.of(command, key));
            for (int i = from; i < Math.min(size, from + 1_000); i++) {
                if (command.equals("ZADD")) {
                    words.add(i < SCORES.size() ? SCORES.get(i) : random.nextDouble(-1e6, 1e6));
                }
                words.add(i + randomBytes());
                if (command.equals("HSET")) {
                    words.add(randomBytes());
                }
            }
            call(words.toArray());
        }
    }

    private String randomBytes() {
        byte[] bytes = new byte[random.nextInt(20)];
        random.nextBytes(bytes);
        return new String(bytes, ISO_8859_1);
    }

    private void addStream(String key, int size) {
        call(
                "EVAL",
                "for i = 1, ARGV[1] do redis.call('XADD', KEYS[1], i .. '-1', 'n', i, 'b', ARGV[2]) end",
                1,
                key,
                size + 1,
                randomBytes());
        call("XDEL", key, (size + 1) + "-1");
        call("XGROUP", "CREATE", key, "idle", "$");
        call("XGROUP", "CREATE", key, "workers", 0);
        call("XGROUP", "CREATECONSUMER", key, "workers", "waiting");
        call("XREADGROUP", "GROUP", "workers", "alice", "COUNT", size / 3 + 1, "STREAMS", key, ">");
        call("XREADGROUP", "GROUP", "workers", "bob", "COUNT", 2, "STREAMS", key, ">");
        call("XCLAIM", key, "workers", "bob", 0, "1-1");
    }

    /** Returns every key's type, content and expiry to the minute, read with other commands than the tools use. */
    Map<String, String> content() {
        return content(true);
    }

    /**
     * Leaves out what the manual says that a move may lose: a group's lag. A
     * HyperLogLog is compared by its count, because replayed commands may encode the same registers differently.
     */
    Map<String, String> movableContent() {
        return content(false);
    }

    private Map<String, String> content(boolean isExact) {
        Map<String, String> content = new TreeMap<>();
        for (Object key : list("KEYS", "*")) {
            String type = call("TYPE", key).toString();
            long expiryMs = (Long) call("PEXPIRETIME", key);
            Object value = switch (type) {
                case "string" ->
                    !isExact && key.toString().startsWith("hll")
                            ? call("PFCOUNT", key, key)
                            : call("GET", key);
                case "hash" -> hash(key);
                case "ReJSON-RL" -> call("JSON.GET", key);
                case "MBbloom--" ->
                    List.of(call("BF.INFO", key), call("BF.MEXISTS", key, 1, 999, 2_000, "absent"));
                case "list" -> call("LRANGE", key, 0, -1);
                case "set" -> list("SMEMBERS", key).stream().sorted().toList();
                case "zset" -> sortedSet(key);
                default -> stream(key, isExact);
            };
            // Short, so that a failure is readable.
            content.put(
                    key.toString(),
                    type + " " + Math.round(expiryMs / 60_000.0) + " "
                            + (type.equals("stream") ? value : value.toString().hashCode()));
        }
        return content;
    }

    private static Map<String, Object> pairs(List<?> flat) {
        Map<String, Object> pairs = new TreeMap<>();
        for (int i = 0; i < flat.size(); i += 2) {
            pairs.put(flat.get(i).toString(), flat.get(i + 1));
        }
        return pairs;
    }

    private Object hash(Object key) {
        Map<String, Object> fields = pairs(list("HGETALL", key));
        if (!key.toString().startsWith("expiring")) {
            return fields;
        }
        List<Object> words = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", fields.size()));
        words.addAll(fields.keySet());
        return List.of(fields, call(words.toArray()));
    }

    private Object sortedSet(Object key) {
        Map<String, Object> scores = pairs(list("ZRANGE", key, 0, -1, "WITHSCORES"));
        scores.replaceAll(
                (member, score) -> Double.parseDouble(score.toString().replace("inf", "Infinity")));
        return scores;
    }

    private Object stream(Object key, boolean isExact) {
        Map<String, Object> info = pairs(list("XINFO", "STREAM", key));
        List<Object> state =
                new ArrayList<>(List.of(call("XRANGE", key, "-", "+").hashCode()));
        List.of("length", "last-generated-id", "entries-added", "max-deleted-entry-id")
                .forEach(name -> state.add(info.get(name)));
        for (Object fields : list("XINFO", "GROUPS", key)) {
            Map<String, Object> group = pairs((List<?>) fields);
            if (!isExact) {
                group.keySet().retainAll(List.of("name", "last-delivered-id", "consumers"));
            }
            state.add(group);
            state.add(list("XPENDING", key, group.get("name"), "-", "+", LARGE).stream()
                    .map(pending -> (List<?>) pending)
                    .map(pending -> List.of(pending.get(0), pending.get(1), pending.get(3)))
                    .toList()
                    .hashCode());
        }
        return state;
    }

    @Override
    public void close() {
        jedis.close();
    }
}
