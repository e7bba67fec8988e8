package io.ringkv.script;

import java.util.SplittableRandom;

/** Generates scripts that consist of one random expression of numbers, strings, tables and Lua's library functions. */
final class RandomScripts {
    private static final String[] NUMBERS = {
        "0",
        "1",
        "2",
        "3",
        "-1",
        "7",
        "10",
        "255",
        "0.5",
        "0.1",
        "1.5",
        "-2.25",
        "1e3",
        "1e15",
        "1e16",
        "123456789",
        "2147483648",
        "9007199254740993",
        "1e-5",
        "1e100",
        "3.14159265358979"
    };
    private static final String[] TEXTS = {
        "''",
        "'a'",
        "'abc'",
        "'Hello World'",
        "'10'",
        "'0x1F'",
        "' 7 '",
        "'1e2'",
        "'a.b.c'",
        "'x=1, y=22'",
        "'%d'",
        "'  two  words  '",
        "'(a(b)c)'",
        "'\\0\\255z'",
        "'12abc'"
    };
    private static final String[] PATTERNS = {
        "'a'", "'%a+'", "'%d*'", "'(%w)(%w)'", "'^%s*'", "'.-b'", "'[a-c]+'", "'[^%s]+'", "'()b'",
        "'%b()'", "'%f[%w]%w+'", "'(%a*)%s?(%a*)'", "'o.?'", "'%.'", "'$'", "'l+'", "'.'", "''"
    };
    private static final String[] FORMATS = {
        "%d", "%5d", "%-5d|", "%05d", "%+d", "%x", "%X", "%#o", "%g", "%.3g", "%10.4g", "%e",
        "%.0e", "%f", "%.2f", "%8.3f", "%.14g", "%.17g", "%s", "%10s", "%.2s", "%q", "%i", "%u"
    };
    private static final String[] OPERATORS = {"+", "-", "*", "/", "%"};
    private static final String[] COMPARISONS = {"<", "<=", ">", ">=", "==", "~="};

    private final SplittableRandom random;

    RandomScripts(long seed) {
        random = new SplittableRandom(seed);
    }

    /** Returns a script that prints the expression's value, whatever its type, or its error message. */
    String next() {
        return "local function n(x) return x end local ok,v=pcall(function() return " + value(3)
                + " end) if type(v)=='table' then return cjson.encode(v) end return tostring(v)";
    }

    private String pick(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String value(int depth) {
        return switch (random.nextInt(6)) {
            case 0, 1 -> number(depth);
            case 2, 3 -> text(depth);
            case 4 -> "tostring(" + condition(depth) + ")";
            default -> table(depth);
        };
    }

    /** Wraps the number in a call to prevent constant folding, which turns a negative zero into zero. */
    private String number() {
        return "n(" + pick(NUMBERS) + ")";
    }

    private String number(int depth) {
        if (depth == 0) {
            return number();
        }
        return switch (random.nextInt(12)) {
            case 0, 1 -> number();
            case 2, 3, 4 -> "(" + number(depth - 1) + pick(OPERATORS) + number(depth - 1) + ")";
            case 5 -> "math.floor(" + number(depth - 1) + ")";
            case 6 -> "#" + text(depth - 1);
            case 7 -> "#" + table(depth - 1);
            case 8 -> "tonumber(" + text(depth - 1) + ")";
            case 9 -> "(-" + number(depth - 1) + ")";
            case 10 ->
                "bit." + pick(new String[] {"band", "bor", "bxor", "lshift", "rshift"}) + "("
                        + number() + "," + number() + ")";
            default -> "math.max(" + number(depth - 1) + "," + number(depth - 1) + ")";
        };
    }

    private String text(int depth) {
        if (depth == 0) {
            return pick(TEXTS);
        }
        return switch (random.nextInt(13)) {
            case 0 -> pick(TEXTS);
            case 1, 2 -> "(" + text(depth - 1) + ".." + text(depth - 1) + ")";
            case 3 -> "(" + text(depth - 1) + " .. " + number(depth - 1) + ")";
            case 4 -> "tostring(" + number(depth - 1) + ")";
            case 5, 6 -> "string.format('" + pick(FORMATS) + "'," + number(depth - 1) + ")";
            case 7 -> "(string.gsub(" + text(depth - 1) + "," + pick(PATTERNS) + ",'<%0>'))";
            case 8 -> "tostring(string.match(" + text(depth - 1) + "," + pick(PATTERNS) + "))";
            case 9 ->
                text(depth - 1) + ":sub(" + random.nextInt(-4, 5) + "," + random.nextInt(-4, 9)
                        + ")";
            case 10 -> "string.upper(" + text(depth - 1) + ")";
            case 11 -> "table.concat(" + table(depth - 1) + ",',')";
            default -> "string.rep(" + text(depth - 1) + "," + random.nextInt(4) + ")";
        };
    }

    private String table(int depth) {
        if (depth == 0) {
            return "{" + number() + "," + pick(TEXTS) + "}";
        }
        return switch (random.nextInt(6)) {
            case 0 ->
                "{" + number(depth - 1) + "," + text(depth - 1) + "," + number(depth - 1) + "}";
            case 1 -> "{" + number(depth - 1) + ",nil," + number(depth - 1) + "}";
            case 2 -> "{a=" + number(depth - 1) + ",b=" + text(depth - 1) + ",c=1,d=2,[1]=3}";
            case 3 -> "{string.find(" + text(depth - 1) + "," + pick(PATTERNS) + ")}";
            case 4 -> "{string.byte(" + text(depth - 1) + ",1,-1)}";
            default -> "{unpack(" + table(depth - 1) + ")}";
        };
    }

    private String condition(int depth) {
        return random.nextBoolean()
                ? number(depth - 1) + pick(COMPARISONS) + number(depth - 1)
                : text(depth - 1) + pick(COMPARISONS) + text(depth - 1);
    }
}
