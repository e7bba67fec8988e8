package io.ringkv.redis.json;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Parses Redis' dialect of JSONPath, and legacy paths, which lack the {@code $}. */
final class PathParser {
    static final int BYTES_MAX = 16 << 10;
    static final int NESTING_MAX = 32;

    private static final List<String> COMPARISONS = List.of("==", "<=", ">=", "<", ">");
    private static final String ENDS_NAME = ".[]";
    private static final String ENDS_NAME_IN_FILTER = ".[]()<>=!&|,";

    private final String text;
    private final Cost cost;
    private int at;

    /** The number of filters, parentheses and negations around the position. */
    private int nesting;

    private PathParser(String text, Cost cost) {
        this.text = text;
        this.cost = cost;
    }

    static JsonPath parse(byte[] path, Cost cost) throws RespException {
        if (path.length > BYTES_MAX) {
            throw new RespException("ERR a JSON path may have at most " + BYTES_MAX + " bytes");
        }
        cost.addBytes((long) JsonReader.NODE_BYTES * path.length);
        String text = new String(path, StandardCharsets.UTF_8);
        return text.equals(".") ? JsonPath.LEGACY_ROOT : new PathParser(text, cost).path();
    }

    private JsonPath path() throws RespException {
        boolean isLegacy = !(text.equals("$") || text.startsWith("$.") || text.startsWith("$["));
        List<JsonPath.Segment> segments = new ArrayList<>();
        if (!isLegacy) {
            at++;
        } else if (peek() != '.' && peek() != '[') {
            segments.add(new JsonPath.Segment(List.of(shorthand()), false));
        }
        segments.addAll(segments());
        if (at < text.length()) {
            throw expected(". or [");
        }
        return new JsonPath(text, segments, isLegacy);
    }

    private List<JsonPath.Segment> segments() throws RespException {
        List<JsonPath.Segment> segments = new ArrayList<>();
        while (peek() == '.' || peek() == '[') {
            boolean isRecursive = take(".") && peek() == '.' && take(".");
            segments.add(new JsonPath.Segment(
                    peek() == '[' ? bracketed() : List.of(shorthand()), isRecursive));
        }
        return segments;
    }

    private Selector shorthand() throws RespException {
        String name = word(nesting == 0 ? ENDS_NAME : ENDS_NAME_IN_FILTER);
        if (name.isEmpty()) {
            throw expected("a name");
        }
        return name.equals("*") ? Selector.ALL : new Selector.Name(name);
    }

    private String word(String delimiters) {
        int start = at;
        while (peek() > ' ' && delimiters.indexOf(peek()) < 0) {
            at++;
        }
        return text.substring(start, at);
    }

    private List<Selector> bracketed() throws RespException {
        require("[");
        List<Selector> selectors = new ArrayList<>();
        do {
            selectors.add(selector());
        } while (take(","));
        require("]");
        return selectors;
    }

    private Selector selector() throws RespException {
        if (take("*")) {
            return Selector.ALL;
        }
        if (take("?")) {
            return new Selector.Matching(junction(true));
        }
        if (isAtQuote()) {
            return new Selector.Name(quoted());
        }
        Long start = integer();
        if (!take(":")) {
            if (start == null) {
                throw expected("a quoted name, an index, a slice, * or a filter");
            }
            return new Selector.Index(start);
        }
        long end = Objects.requireNonNullElse(integer(), Long.MAX_VALUE);
        long step = take(":") ? Objects.requireNonNullElse(integer(), 1L) : 1;
        if (step < 1) {
            throw expected("a positive step");
        }
        return new Selector.Slice(start == null ? 0 : start, end, step);
    }

    /** Returns null if there is no integer at the position. */
    private @Nullable Long integer() throws RespException {
        skipSpaces();
        if (peek() != '-' && (peek() < '0' || peek() > '9')) {
            return null;
        }
        int start = at;
        try {
            return Long.valueOf(word(":,]"));
        } catch (NumberFormatException e) {
            at = start;
            throw expected("an integer");
        }
    }

    private boolean isAtQuote() {
        return peek() == '"' || peek() == '\'';
    }

    /** Other escapes, and {@code \b}, keep their backslash, so that a regular expression needs only one. */
    private String quoted() throws RespException {
        char quote = text.charAt(at++);
        StringBuilder string = new StringBuilder();
        while (peek() != quote) {
            if (at == text.length()) {
                throw expected("the closing " + quote);
            }
            char character = text.charAt(at++);
            int escape = character == '\\' ? "\"'\\/fnrt".indexOf(peek()) : -1;
            if (escape >= 0) {
                character = "\"'\\/\f\n\r\t".charAt(escape);
                at++;
            } else if (character == '\\'
                    && text.substring(at, Math.min(text.length(), at + 5))
                            .matches("u\\p{XDigit}{4}")) {
                character = (char) HexFormat.fromHexDigits(text, at + 1, at + 5);
                at += 5;
            }
            string.append(character);
        }
        at++;
        return string.toString();
    }

    private Filter junction(boolean isOr) throws RespException {
        List<Filter> parts = new ArrayList<>();
        do {
            parts.add(isOr ? junction(false) : condition());
        } while (take(isOr ? "||" : "&&"));
        return parts.size() == 1 ? parts.get(0) : new Filter.Junction(parts, isOr);
    }

    private Filter condition() throws RespException {
        if (++nesting > NESTING_MAX) {
            throw new RespException(
                    "ERR the filters of a JSON path may have at most " + NESTING_MAX + " levels");
        }
        Filter filter;
        if (take("!")) {
            filter = condition().negated();
        } else if (take("(")) {
            filter = junction(true);
            require(")");
        } else {
            filter = comparison();
        }
        nesting--;
        return filter;
    }

    private Filter comparison() throws RespException {
        Filter.Operand left = operand();
        if (take("=~")) {
            return new RegexFilter(left, operand());
        }
        if (take("!=")) {
            return new Filter.Comparison(left, "==", operand()).negated();
        }
        for (String operator : COMPARISONS) {
            if (take(operator)) {
                return new Filter.Comparison(left, operator, operand());
            }
        }
        return (current, context) -> !left.values(current, context).isEmpty();
    }

    private Filter.Operand operand() throws RespException {
        boolean isRelative = take("@");
        if (isRelative || take("$")) {
            List<JsonPath.Segment> segments = segments();
            return (current, context) ->
                    JsonPath.select(segments, isRelative ? current : context.root(), context);
        }
        List<JsonNode> literal = List.of(isAtQuote() ? JsonNode.of(quoted()) : literal());
        return (current, context) -> literal;
    }

    private JsonNode literal() throws RespException {
        int start = at;
        String word = word(ENDS_NAME_IN_FILTER.substring(1));
        if (!word.matches("true|false|null|-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?")) {
            at = start;
            throw expected("@, $, a string, a number, true, false or null");
        }
        return JsonReader.parse(word.getBytes(StandardCharsets.US_ASCII), cost);
    }

    /** Returns -1 at the end. */
    private int peek() {
        return at < text.length() ? text.charAt(at) : -1;
    }

    private void skipSpaces() {
        while (peek() >= 0 && peek() <= ' ') {
            at++;
        }
    }

    /** Skips spaces, and then this token if it follows. */
    private boolean take(String token) {
        skipSpaces();
        boolean follows = text.startsWith(token, at);
        at += follows ? token.length() : 0;
        return follows;
    }

    private void require(String token) throws RespException {
        if (!take(token)) {
            throw expected(token);
        }
    }

    private RespException expected(String what) {
        return new RespException(
                "ERR invalid JSON path: expected " + what + " at character " + (at + 1));
    }
}
