package io.ringkv.script;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The few commands that the test scripts use, on strings in memory, with the same replies as Redis. */
final class InMemoryCommands implements Commands {
    private final Map<String, String> values = new TreeMap<>();
    final List<String> logged = new ArrayList<>();

    @Override
    public byte[] call(List<byte[]> command, boolean resp3) {
        List<String> words = command.stream()
                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                .toList();
        return ScriptCase.bytes(reply(words, resp3));
    }

    private String reply(List<String> words, boolean resp3) {
        String none = resp3 ? "_\r\n" : "$-1\r\n";
        String key = words.size() > 1 ? words.get(1) : "";
        return switch (words.get(0).toLowerCase(Locale.ROOT)) {
            case "set" -> {
                values.put(key, words.get(2));
                yield "+OK\r\n";
            }
            case "get" -> bulk(values.get(key), none);
            case "del" -> values.remove(key) == null ? ":0\r\n" : ":1\r\n";
            case "incr" -> increment(key);
            case "echo" -> bulk(key, none);
            case "mget" -> {
                StringBuilder all = new StringBuilder("*" + (words.size() - 1) + "\r\n");
                words.stream().skip(1).forEach(each -> all.append(bulk(values.get(each), none)));
                yield all.toString();
            }
            // This command is here because its reply is a nested array.
            case "scan" -> {
                StringBuilder all =
                        new StringBuilder("*2\r\n$1\r\n0\r\n*" + values.size() + "\r\n");
                values.keySet().forEach(each -> all.append(bulk(each, none)));
                yield all.toString();
            }
            case "hset" -> {
                values.put(key, bulk(words.get(2), none) + bulk(words.get(3), none));
                yield ":1\r\n";
            }
            case "hgetall" ->
                (resp3 ? "%1\r\n" : "*2\r\n") + values.getOrDefault(key, ":0\r\n:0\r\n");
            default -> "-ERR Unknown Redis command called from script\r\n";
        };
    }

    private static String bulk(String value, String none) {
        return value == null ? none : "$" + value.length() + "\r\n" + value + "\r\n";
    }

    private String increment(String key) {
        String value = values.getOrDefault(key, "0");
        if (!value.matches("0|-?[1-9][0-9]*")) {
            return "-ERR value is not an integer or out of range\r\n";
        }
        values.put(key, Long.toString(Long.parseLong(value) + 1));
        return ":" + values.get(key) + "\r\n";
    }

    @Override
    public byte[] checkPermission(List<byte[]> command) {
        return "#t\r\n".getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public void log(int level, String text) {
        logged.add(level + " " + text);
    }
}
