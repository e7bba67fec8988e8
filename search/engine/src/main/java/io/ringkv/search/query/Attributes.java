package io.ringkv.search.query;

import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The options of one clause, as in {@code =>{$weight: 2; $slop: 1}}. Their names are in lower case. */
final class Attributes {
    private final Map<String, String> values = new LinkedHashMap<>();

    static Attributes parseIfNext(QueryText in) throws RespException {
        Attributes attributes = new Attributes();
        int start = in.position();
        if (!in.take("=>") || !in.take("{")) {
            in.moveTo(start);
            return attributes;
        }
        while (!in.take("}")) {
            in.expect("$");
            String name = in.word();
            in.expect(":");
            attributes.put(name, in.resolve(in.argument()));
            in.take(";");
        }
        return attributes;
    }

    void put(String name, String value) {
        values.put(name.toLowerCase(Locale.ROOT), value);
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    @Nullable
    String take(String name) {
        return values.remove(name);
    }

    double takeDecimal(String name, double otherwise) throws RespException {
        String text = take(name);
        double number =
                text == null ? otherwise : Doubles.parse(text.getBytes(StandardCharsets.UTF_8));
        if (!(number >= 0 && number <= Float.MAX_VALUE)) {
            throw invalid(name, String.valueOf(text));
        }
        return number;
    }

    int takeNumber(String name, int otherwise) throws RespException {
        return (int) takeDecimal(name, otherwise);
    }

    boolean takeFlag(String name) throws RespException {
        String text = take(name);
        return text != null
                && switch (text.toLowerCase(Locale.ROOT)) {
                    case "true", "1" -> true;
                    case "false", "0" -> false;
                    default -> throw invalid(name, text);
                };
    }

    private static RespException invalid(String name, String value) {
        return new RespException("Syntax error: invalid value " + Words.quoted(value) + " for "
                + Words.quoted(name));
    }

    void requireNoOthers() throws RespException {
        if (!isEmpty()) {
            throw new RespException("Syntax error: invalid attribute "
                    + Words.quoted(values.keySet().iterator().next()));
        }
    }
}
