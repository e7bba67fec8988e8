package io.ringkv.integration.commands;

import io.ringkv.integration.harness.RespTable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Generates commands on all data types from a file of templates in {@code resp/}. A few are malformed. */
public final class RandomCommands {
    private static final Pattern TOKEN = Pattern.compile("[\\[\\](){}|]|[^\\s\\[\\](){}|]+");
    private static final List<String> TYPED_KEYS =
            List.of("hash", "list", "set", "zset", "stream", "string");
    private static final List<String> STEPS = List.of(
            ".a", ".b", "['c']", ".*", "[0]", "[-1]", "[0:2]", "[?(@.a==1)]", "[?(@.a>1&&@.a<3)]");
    private static final List<String> JUNK =
            List.of("x", "-1", "0", "1.5", "9223372036854775807", "COUNT");

    private final SplittableRandom random;
    private final List<String> common = new ArrayList<>();
    private final List<String> rare = new ArrayList<>();
    private long lastId = 1;

    public RandomCommands(long seed) throws IOException {
        this(seed, "templates.txt");
    }

    public RandomCommands(long seed, String templates) throws IOException {
        random = new SplittableRandom(seed);
        List<String> section = common;
        for (String line : RespTable.resource(templates).lines().toList()) {
            if (line.equals("[rare]")) {
                section = rare;
            } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith("[")) {
                String[] weighted = Character.isDigit(line.charAt(0))
                        ? line.split(" ", 2)
                        : new String[] {"1", line};
                section.addAll(Collections.nCopies(Integer.parseInt(weighted[0]), weighted[1]));
            }
        }
    }

    public List<String> next() {
        String template = one(random.nextInt(150) == 0 ? rare : common);
        List<String> tokens =
                TOKEN.matcher(template).results().map(MatchResult::group).toList();
        List<String> words = new ArrayList<>();
        expand(tokens, words);
        if (random.nextInt(25) == 0
                && words.size() > 2
                && !template.matches(
                        ".*(RAND|SCAN|SPOP|NAMES|ASCENDING|EXPIREAT|SETBIT|BITFIELD|SETID|SORT_RO|BITCOUNT|BITPOS|JSON|BF|0\\.001).*")) {
            int at = 2 + random.nextInt(words.size() - 2);
            switch (random.nextInt(3)) {
                case 0 -> words.remove(at);
                case 1 -> words.set(at, one(JUNK));
                default -> words.add(one(JUNK));
            }
        }
        return words;
    }

    private void expand(List<String> tokens, List<String> words) {
        int at = 0;
        while (at < tokens.size()) {
            String token = tokens.get(at);
            if (!List.of("[", "(", "{").contains(token)) {
                words.add(value(token));
                at++;
                continue;
            }
            List<List<String>> choices = new ArrayList<>();
            at = parseGroup(tokens, at + 1, choices);
            int times = switch (token) {
                case "[" -> random.nextInt(3) / 2;
                case "(" -> 1;
                default -> 1 + random.nextInt(random.nextInt(8) == 0 ? 150 : 4);
            };
            for (int i = 0; i < times; i++) {
                expand(one(choices), words);
            }
        }
    }

    /** Collects the choices of a group, and returns the index after its closing bracket. */
    private static int parseGroup(List<String> tokens, int first, List<List<String>> choices) {
        int start = first;
        int at = first;
        for (int depth = 1; depth > 0; at++) {
            String token = tokens.get(at);
            depth += "[({".contains(token) ? 1 : "])}".contains(token) ? -1 : 0;
            if (depth == 0 || depth == 1 && token.equals("|")) {
                choices.add(tokens.subList(start, at));
                start = at + 1;
            }
        }
        return at;
    }

    private String value(String kind) {
        return switch (kind) {
            case "hash", "list", "set", "zset", "stream", "string" ->
                random.nextInt(40) == 0 ? value("key") : kind + random.nextInt(2);
            case "key" -> one(TYPED_KEYS) + random.nextInt(3);
            case "hll" -> "hll" + random.nextInt(3);
            case "member" -> member(random.nextInt(300));
            case "value" ->
                random.nextBoolean()
                        ? Integer.toString(random.nextInt(20))
                        : member(random.nextInt(60));
            case "pattern" -> one(List.of("*", "m1*", "*[0-4]", "m?"));
            case "name" ->
                random.nextInt(6) == 0
                        ? one(List.of("-", "+"))
                        : one(List.of("[", "(")) + value("member");
            case "group" -> "G" + random.nextInt(1, 4);
            case "consumer" -> "C" + random.nextInt(3);
            case "newid" -> (lastId += random.nextInt(2)) + "-*";
            case "id" ->
                Math.max(0, lastId - random.nextInt(120)) + one(List.of("", "-0", "-0", "-1"));
            case "idbound" -> one(List.of("-", "+", value("id"), value("id"), "(" + value("id")));
            case "encoding" -> one(List.of("u1", "u8", "i5", "i16", "u63", "i64"));
            case "deadline" ->
                one(List.of("1", "9000000000", "9000000001", "9000000002", "9000000003"));
            case "field" -> member(random.nextInt(40));
            case "document", "filter" -> kind + random.nextInt(2);
            case "json" -> json(2);
            case "object" ->
                "{\"a\":" + json(2) + ",\"b\":[" + json(1) + ",1,\"x\"],\"c\":{\"a\":" + json(1)
                        + "}}";
            case "path" ->
                "$" + (random.nextInt(8) == 0 ? "..a" : one(STEPS))
                        + (random.nextBoolean() ? one(STEPS) : "");
            case "element" -> "$.b[" + random.nextInt(3) + "]";
            case "definite" -> one(List.of("$.a", "$.b", "$.c", "$.c.a", "$.b[0]", "$.b[1]"));
            case "unit" -> one(List.of("m", "km", "km", "ft", "mi"));
            default -> number(kind);
        };
    }

    /** Names are in sorted order, because Kvrocks sorts them. */
    private String json(int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 5)) {
            case 0 -> Integer.toString(random.nextInt(1, 4));
            case 1 -> one(List.of("\"x\"", "\"yz\""));
            case 2 -> one(List.of("true", "false", "2.5"));
            case 3 -> "[" + json(depth - 1) + "," + json(depth - 1) + "]";
            default -> "{\"a\":" + json(depth - 1) + ",\"b\":" + json(depth - 1) + "}";
        };
    }

    private String number(String kind) {
        return switch (kind) {
            case "count" -> Integer.toString(random.nextInt(8));
            case "index" ->
                Integer.toString(
                        random.nextBoolean() ? random.nextInt(-8, 9) : random.nextInt(-300, 300));
            case "offset" -> Integer.toString(random.nextInt(200));
            case "integer" ->
                random.nextInt(10) == 0
                        ? one(List.of("9223372036854775807", "-9223372036854775807", "40000"))
                        : Integer.toString(random.nextInt(-3, 4));
            case "score" ->
                random.nextInt(10) == 0
                        ? one(List.of("inf", "-inf", "1e20", "1e-7", "0.1", "123456.789"))
                        : Double.toString(random.nextInt(1, 100) / 4.0 - 12.625);
            case "bound" -> one(List.of("", "", "(")) + number("score");
            case "longitude" ->
                Double.toString(
                        random.nextInt(4) == 0
                                ? random.nextDouble(-180, 180)
                                : random.nextDouble(12, 14));
            case "latitude" ->
                Double.toString(
                        random.nextInt(4) == 0
                                ? random.nextDouble(-86, 86)
                                : random.nextDouble(50, 52));
            case "distance" -> Integer.toString(1 << random.nextInt(15));
            default -> kind;
        };
    }

    /** Some members are longer than a page, and share a long prefix. */
    private static String member(int number) {
        return number % 37 == 0 ? "m" + "\u00ff".repeat(90) + number : "m" + number;
    }

    private <T> T one(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
