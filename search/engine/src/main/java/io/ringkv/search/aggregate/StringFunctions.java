package io.ringkv.search.aggregate;

import io.ringkv.search.query.SearchException;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** The functions on strings. As in Redis, they count bytes, and know only the letters of ASCII. */
final class StringFunctions {
    private static final int LETTERS = 26;

    private StringFunctions() {}

    /** @param from the first letter of the alphabet to replace */
    static Value changeCase(Call call, char from, char to) {
        Value value = call.get(0);
        if (value.kind() != Value.Kind.STRING) {
            return Value.NULL;
        }
        char[] characters = value.string().toCharArray();
        for (int i = 0; i < characters.length; i++) {
            if (characters[i] >= from && characters[i] < from + LETTERS) {
                characters[i] = (char) (characters[i] - from + to);
            }
        }
        return call.evaluator().string(new String(characters));
    }

    /** Counts the occurrences, including those that overlap. */
    static Value contains(Call call) {
        String text = call.string(0);
        String part = call.string(1);
        int count = 0;
        for (int at = 0; at + part.length() <= text.length(); at++) {
            if (part.isEmpty() || text.charAt(at) == part.charAt(0)) {
                call.evaluator().spend(Evaluator.stepsFor(part.length()));
                count += text.startsWith(part, at) ? 1 : 0;
            }
        }
        return Value.of(count);
    }

    /** A negative offset counts from the end, and a negative count leaves out that many bytes at the end. */
    static Value substring(Call call) {
        String text = call.string(0);
        long offset = (int) call.get(1).toNumber();
        long count = (int) call.get(2).toNumber();
        long from = offset < 0 ? text.length() + offset : offset;
        if (from < 0 || from > text.length()) {
            return Value.of("");
        }
        long to = Math.min(
                text.length(), Math.max(from, count < 0 ? text.length() + count : from + count));
        return call.evaluator().string(text.substring((int) from, (int) to));
    }

    static Value format(Call call) {
        String format = call.string(0);
        StringBuilder result = new StringBuilder();
        int argument = 1;
        int from = 0;
        for (int at = format.indexOf('%'); at >= 0; at = format.indexOf('%', from)) {
            call.evaluator().append(result, format.substring(from, at));
            call.evaluator()
                    .append(
                            result,
                            format.startsWith("%%", at)
                                    ? "%"
                                    : argument(call, format, at, argument++));
            from = at + 2;
        }
        call.evaluator().append(result, format.substring(from));
        return call.evaluator().string(result.toString());
    }

    private static String argument(Call call, String format, int at, int index) {
        if (!format.startsWith("%s", at)) {
            throw new SearchException("Unknown format specifier passed");
        }
        if (index == call.size()) {
            throw new SearchException("Not enough arguments for format");
        }
        return call.get(index).toText();
    }

    /** Splits at any of the separators, strips the parts, and drops the empty ones. */
    static Value split(Call call) {
        String text = call.string(0);
        BitSet separators = charactersOf(call.stringOr(1, ","));
        BitSet stripped = charactersOf(call.stringOr(2, " "));
        List<Value> parts = new ArrayList<>();
        int start = -1;
        int end = -1;
        for (int at = 0; at <= text.length(); at++) {
            if (at == text.length() || separators.get(text.charAt(at))) {
                if (start >= 0) {
                    parts.add(call.evaluator().string(text.substring(start, end)));
                }
                start = -1;
            } else if (!stripped.get(text.charAt(at))) {
                start = start < 0 ? at : start;
                end = at + 1;
            }
        }
        return Value.of(parts);
    }

    private static BitSet charactersOf(String text) {
        BitSet characters = new BitSet();
        text.chars().forEach(characters::set);
        return characters;
    }
}
