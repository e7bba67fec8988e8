package io.ringkv.script;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of {@code scripts.txt}: a script; after " <- " its keys and arguments as EVAL takes them; and after " => " the
 * replies in RESP2 and RESP3. The RESP3 reply is omitted if it is the same.
 */
record ScriptCase(String script, List<String> words, String resp2Reply, String resp3Reply) {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(x[0-9a-f]{2}|.)");

    static List<ScriptCase> all() {
        try (InputStream in = ScriptCase.class.getResourceAsStream("/scripts.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("## "))
                    .map(ScriptCase::of)
                    .toList();
        } catch (IOException e) {
            throw new AssertionError("scripts.txt cannot be read", e);
        }
    }

    static ScriptCase of(String line) {
        String[] parts = line.split(" => ", -1);
        String[] call = parts[0].split(" <- ", 2);
        List<String> words = Arrays.stream((call.length == 2 ? call[1] : "0").split(" "))
                .map(ScriptCase::unescaped)
                .toList();
        String resp2Reply = unescaped(parts[1]);
        String resp3Reply = parts.length > 2 ? unescaped(parts[2]) : resp2Reply;
        return new ScriptCase(unescaped(call[0]), words, resp2Reply, resp3Reply);
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(character(found.group(1))));
    }

    private static String character(String escape) {
        return switch (escape.charAt(0)) {
            case 'r' -> "\r";
            case 'n' -> "\n";
            case 't' -> "\t";
            case 'x' -> String.valueOf((char) Integer.parseInt(escape.substring(1), 16));
            default -> escape;
        };
    }

    String expected(boolean resp3) {
        return resp3 ? resp3Reply : resp2Reply;
    }

    /** Returns the engine's reply, with an empty database. */
    String reply(ScriptEngine engine, boolean resp3) {
        return reply(engine, script, words, resp3);
    }

    static String reply(ScriptEngine engine, String script, List<String> words, boolean resp3) {
        List<byte[]> rest = words.stream().skip(1).map(ScriptCase::bytes).toList();
        int keys = Integer.parseInt(words.get(0));
        try {
            return new String(
                    engine.run(
                            engine.compile(bytes(script), () -> false),
                            rest.subList(0, keys),
                            rest.subList(keys, rest.size()),
                            new InMemoryCommands(),
                            () -> false,
                            resp3),
                    StandardCharsets.ISO_8859_1);
        } catch (ScriptException e) {
            return "-" + e.getMessage() + "\r\n";
        }
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
