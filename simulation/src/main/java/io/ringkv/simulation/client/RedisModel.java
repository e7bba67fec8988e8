package io.ringkv.simulation.client;

import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.simulation.check.SafetyViolation;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The keys of a Redis replica, with the commands that snapshots and live copies use. Bytes are ISO 8859-1. */
final class RedisModel {
    /** Every type but a string and a list is a map. A stream has the kinds of its parts as prefixes. */
    private static final class Value {
        final StringBuilder string = new StringBuilder();
        final List<String> list = new ArrayList<>();
        final NavigableMap<String, String> map = new TreeMap<>();
        long expiryMs;

        @Override
        public String toString() {
            return expiryMs + " " + string + list + map;
        }
    }

    private final Map<String, Value> values = new TreeMap<>();
    private final Set<String> indexes = new TreeSet<>();
    private int database;
    private @Nullable List<List<String>> queued;

    /** Adds a reply to {@code BACKUP READ}. */
    void load(Reply page) {
        database = (int) page.longField("db", 0);
        for (ListedKey string : ListedKeys.decode(Objects.requireNonNull(page.block()))) {
            apply(List.of(
                    "SET",
                    text(string.key()),
                    text(Objects.requireNonNull(string.value())),
                    "PXAT",
                    "" + string.expiryMs()));
        }
        for (Item item : page.items()) {
            CollectionPart part = CollectionPart.decode(Objects.requireNonNull(item.block()));
            part.commandsWithKey()
                    .forEach(command ->
                            apply(command.stream().map(RedisModel::text).toList()));
            apply(List.of("PEXPIREAT", text(part.key()), "" + part.expiryMs()));
        }
    }

    /** Executes a part of the replication stream. */
    void execute(byte[] commands) {
        RespCursor cursor = new RespCursor(commands);
        while (cursor.position() < commands.length) {
            execute(cursor.read().elements().stream()
                    .map(word -> text(word.bytes()))
                    .toList());
        }
    }

    private void execute(List<String> command) {
        List<List<String>> open = queued;
        String name = command.get(0);
        if (open == null ? name.equals("EXEC") || name.equals("DISCARD") : name.equals("MULTI")) {
            throw new SafetyViolation("a live copy has got " + name + " at the wrong time");
        }
        switch (name) {
            case "MULTI" -> queued = new ArrayList<>();
            case "DISCARD" -> queued = null;
            case "EXEC" -> {
                queued = null;
                Objects.requireNonNull(open).forEach(this::apply);
            }
            default -> {
                if (open == null) {
                    apply(command);
                } else {
                    open.add(command);
                }
            }
        }
    }

    private void apply(List<String> words) {
        String name = words.get(0);
        if (name.equals("SELECT")) {
            database = Integer.parseInt(words.get(1));
        } else if (name.startsWith("FT.")) {
            changeIndexes(words);
        } else if (name.equals("FUNCTION")) {
            if (words.get(1).equals("FLUSH")) {
                throw new SafetyViolation("a live copy is told to flush libraries of its own");
            }
        } else {
            String key = database + " " + words.get(name.equals("XGROUP") ? 2 : 1);
            if (name.equals("DEL") || name.equals("SET")) {
                values.remove(key);
            }
            if (!name.equals("DEL")) {
                change(values.computeIfAbsent(key, any -> new Value()), words);
            }
        }
    }

    private void changeIndexes(List<String> words) {
        if (database != 0) {
            throw new SafetyViolation("a live copy has got " + words + " in database " + database);
        }
        boolean isValid = switch (words.get(0)) {
            case "FT.CREATE" -> indexes.add(words.get(1));
            case "FT.DROPINDEX" -> indexes.remove(words.get(1));
            default -> false;
        };
        if (!isValid) {
            throw new SafetyViolation(
                    "a live copy with the indexes " + indexes + " has got " + words);
        }
    }

    Set<String> indexes() {
        return indexes;
    }

    private static void change(Value value, List<String> words) {
        List<String> rest = words.subList(2, words.size());
        NavigableMap<String, String> map = value.map;
        switch (words.get(0)) {
            case "SET" -> {
                value.string.append(rest.get(0));
                value.expiryMs = rest.size() > 1 ? Long.parseLong(rest.get(2)) : 0;
            }
            case "SETRANGE" -> {
                int from = Integer.parseInt(rest.get(0));
                int to = from + rest.get(1).length();
                value.string.setLength(Math.max(value.string.length(), to));
                value.string.replace(from, to, rest.get(1));
            }
            case "PEXPIREAT" -> value.expiryMs = Long.parseLong(rest.get(0));
            case "PERSIST" -> value.expiryMs = 0;
            case "HSET", "JSON.SET", "BF.LOADCHUNK" -> forPairs(rest, map::put);
            case "HSETEX" -> map.put(rest.get(4), rest.get(5) + " until " + rest.get(1));
            case "HPEXPIREAT" -> map.merge(rest.get(3), " until " + rest.get(0), String::concat);
            case "ZADD" -> forPairs(rest, (score, member) -> map.put(member, score));
            case "SADD" -> rest.forEach(member -> map.put(member, ""));
            case "HDEL", "SREM", "ZREM" -> rest.forEach(map::remove);
            case "LPUSH", "RPUSH", "LTRIM", "LSET", "LINSERT", "LREM" ->
                changeList(value.list, words.get(0), rest);
            default -> changeStream(map, words);
        }
    }

    private static void forPairs(List<String> words, BiConsumer<String, String> action) {
        for (int i = 0; i < words.size(); i += 2) {
            action.accept(words.get(i), words.get(i + 1));
        }
    }

    private static void changeList(List<String> list, String name, List<String> rest) {
        switch (name) {
            case "LPUSH" -> rest.forEach(element -> list.add(0, element));
            case "RPUSH" -> list.addAll(rest);
            case "LSET" -> list.set(Integer.parseInt(rest.get(0)), rest.get(1));
            case "LINSERT" -> list.add(list.indexOf(rest.get(1)), rest.get(2));
            case "LREM" -> list.removeIf(rest.get(1)::equals);
            default -> {
                int last = Integer.parseInt(rest.get(1));
                list.subList(last < 0 ? list.size() : last + 1, list.size()).clear();
                list.subList(0, Integer.parseInt(rest.get(0))).clear();
            }
        }
    }

    private static void changeStream(NavigableMap<String, String> map, List<String> words) {
        String first = words.get(2);
        switch (words.get(0).equals("XGROUP") ? words.get(1) : words.get(0)) {
            case "XADD" -> {
                if (!first.equals("MAXLEN")) {
                    map.put(entry(first), words.subList(3, words.size()).toString());
                }
            }
            case "XDEL" -> map.remove(entry(first));
            case "XTRIM" ->
                map.subMap("entry ", first.equals("MINID") ? entry(words.get(3)) : "entry~")
                        .clear();
            case "XSETID" -> map.put("counters", words.subList(2, words.size()).toString());
            case "CREATE", "SETID" ->
                map.put(group(words.get(3)), words.get(4) + " " + words.get(words.size() - 1));
            case "DESTROY" -> map.keySet().removeIf(part -> part.startsWith(group(words.get(3))));
            case "CREATECONSUMER" -> map.put(group(words.get(3)) + "consumer " + words.get(4), "");
            case "DELCONSUMER" -> map.remove(group(words.get(3)) + "consumer " + words.get(4));
            case "XCLAIM" -> {
                if (map.containsKey(entry(words.get(5)))) {
                    map.put(
                            group(first) + words.get(5),
                            words.subList(3, words.size()).toString());
                }
            }
            case "XACK" -> map.remove(group(first) + words.get(3));
            default -> throw new SafetyViolation("a live copy has got the command " + words.get(0));
        }
    }

    private static String entry(String id) {
        String[] parts = id.split("-", -1);
        return String.format(Locale.ROOT, "entry %20s-%20s", parts[0], parts[1]);
    }

    private static String group(String name) {
        return "group " + name + " ";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** Returns a string of database 0; null if there is none, or if it has an expiry. */
    @Nullable
    String lastingString(String key) {
        Value value = values.get("0 " + key);
        return value == null || value.expiryMs != 0 ? null : value.string.toString();
    }

    /** Returns the strings of database 0, and an empty one for each other key. */
    Map<String, String> strings() {
        Map<String, String> strings = new TreeMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith("0 ")) {
                strings.put(key.substring(2), value.string.toString());
            }
        });
        return strings;
    }

    /** Returns a key in which this differs from a snapshot, which lacks the keys that had expired by then; empty if there is none. */
    String difference(RedisModel snapshot, long atMs) {
        for (String key : Stream.concat(values.keySet().stream(), snapshot.values.keySet().stream())
                .toList()) {
            Value own = values.get(key);
            Value other = snapshot.values.get(key);
            boolean hasExpired =
                    other == null && own != null && own.expiryMs != 0 && own.expiryMs <= atMs;
            if (!hasExpired && !String.valueOf(own).equals(String.valueOf(other))) {
                return key + " is " + own + " instead of " + other;
            }
        }
        return "";
    }
}
