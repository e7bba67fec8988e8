package io.ringkv.search.query;

import io.ringkv.redis.geo.Position;
import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Terms;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Words;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Parses what follows the name of a field that holds tags, numbers, points or vectors. */
final class FilterParser {
    /** The longer ones come first. */
    private static final List<String> COMPARISONS = List.of("==", "!=", "<=", ">=", "<", ">");

    private static final int GEO_ARGUMENTS = 4;

    private final QueryText in;
    private final VectorParser vectors;

    FilterParser(QueryText in, VectorParser vectors) {
        this.in = in;
        this.vectors = vectors;
    }

    boolean comparesNumber() {
        in.skipSpace();
        return COMPARISONS.stream().anyMatch(in::isAt);
    }

    /** Returns the type of field that the next condition is for, without reading it. */
    FieldType typeOfCondition() throws RespException {
        in.skipSpace();
        if (in.peek() != '[') {
            return in.peek() == '{' ? FieldType.TAG : FieldType.TEXT;
        }
        int start = in.position();
        List<String> arguments = bracketed();
        in.moveTo(start);
        String first = arguments.get(0).toUpperCase(Locale.ROOT);
        if (List.of("WITHIN", "CONTAINS", "INTERSECTS", "DISJOINT").contains(first)) {
            throw Words.unsupported("GEOSHAPE queries");
        }
        if (first.equals("VECTOR_RANGE")) {
            return FieldType.VECTOR;
        }
        return arguments.size() == GEO_ARGUMENTS ? FieldType.GEO : FieldType.NUMERIC;
    }

    /** Reads a condition on a field that is not indexed. */
    Query skip() throws RespException {
        if (comparesNumber()) {
            takeComparison();
            number();
        } else {
            String end = in.peek() == '{' ? "}" : "]";
            in.until(end);
            in.expect(end);
        }
        return Query.NOTHING;
    }

    Query condition(Field field) throws RespException {
        return switch (field.type()) {
            case TAG -> tags(field);
            case NUMERIC -> comparesNumber() ? comparison(field) : range(field, bracketed());
            case GEO -> circle(field, bracketed());
            case VECTOR -> vectors.range(field, bracketed());
            case TEXT -> throw new IllegalArgumentException("a text field has no filter");
        };
    }

    private List<String> bracketed() throws RespException {
        in.expect("[");
        List<String> arguments = new ArrayList<>();
        do {
            arguments.add(in.take("(") ? "(" + in.argument() : in.argument());
        } while (arguments.size() < GEO_ARGUMENTS && !in.take("]"));
        in.skipSpace();
        if (arguments.size() == GEO_ARGUMENTS) {
            in.expect("]");
        }
        return arguments;
    }

    private Query range(Field field, List<String> bounds) throws RespException {
        if (bounds.size() > 2) {
            throw in.syntaxError();
        }
        return Filters.range(
                field, bound(bounds.get(0), true), bound(bounds.get(bounds.size() - 1), false));
    }

    private double bound(String argument, boolean isLower) throws RespException {
        boolean isExclusive = argument.startsWith("(");
        String number = signedValue(argument.substring(isExclusive ? 1 : 0));
        // A parameter may have the parenthesis too.
        return number.startsWith("(")
                ? Filters.bound(number.substring(1), true, isLower)
                : Filters.bound(number, isExclusive, isLower);
    }

    private String signedValue(String argument) throws RespException {
        if (!argument.startsWith("-$") && !argument.startsWith("+$")) {
            return in.resolve(argument);
        }
        String value = in.resolve(argument.substring(1));
        if (argument.startsWith("+")) {
            return value;
        }
        return value.startsWith("-") ? value.substring(1) : "-" + value.replaceFirst("^\\+", "");
    }

    private String takeComparison() {
        return COMPARISONS.stream().filter(in::takeAdjacent).findFirst().orElseThrow();
    }

    private String number() throws RespException {
        String sign = in.take("-") ? "-" : in.take("+") ? "+" : "";
        if (in.takeAdjacent("$")) {
            return signedValue(sign + "$" + in.word());
        }
        String punctuated = in.punctuatedNumber();
        return sign + (punctuated == null ? in.word() : punctuated);
    }

    private Query comparison(Field field) throws RespException {
        String operator = takeComparison();
        String number = number();
        boolean isExclusive = operator.length() == 1;
        Query range = Filters.range(
                field,
                operator.startsWith("<")
                        ? Double.NEGATIVE_INFINITY
                        : Filters.bound(number, isExclusive, true),
                operator.startsWith(">")
                        ? Double.POSITIVE_INFINITY
                        : Filters.bound(number, isExclusive, false));
        return operator.equals("!=") ? new NotQuery(range) : range;
    }

    private Query circle(Field field, List<String> arguments) throws RespException {
        return Filters.near(
                field,
                new Position(decimal(arguments.get(0)), decimal(arguments.get(1))),
                decimal(arguments.get(2)),
                in.resolve(arguments.get(3)));
    }

    private double decimal(String argument) throws RespException {
        return Doubles.parse(signedValue(argument).getBytes(StandardCharsets.UTF_8));
    }

    /** Unlike Redis, this takes all punctuation but the bar and the braces literally, even if it is not escaped. */
    private Query tags(Field field) throws RespException {
        in.expect("{");
        List<String> tags = new ArrayList<>();
        List<TermPattern> patterns = new ArrayList<>();
        do {
            in.skipSpace();
            if (in.peek() == '"' || in.isAtSingleQuotes()) {
                String tag = QueryText.unescape(in.quoted());
                if (tag.isEmpty()) {
                    requireEmptyValues(List.of(field));
                }
                addTag(field, tag, false, in.takeAdjacent("*"), tags, patterns);
            } else if (in.isAt("w'")) {
                in.expect("w");
                patterns.add(TextParser.wildcard(Terms.ofTag(field, in.resolve(in.quoted()))));
            } else {
                addBareTag(field, in.until("|}"), tags, patterns);
            }
        } while (in.take("|"));
        in.expect("}");
        if (patterns.size() > QueryParser.CLAUSES_MAX) {
            throw QueryParser.tooManyClauses();
        }
        return new TagQuery(field, tags, patterns);
    }

    private void addBareTag(Field field, String text, List<String> tags, List<TermPattern> patterns)
            throws RespException {
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) <= ' ' && !isEscaped(text, end - 1)) {
            end--;
        }
        boolean isOpenAtEnd = end > 0 && text.charAt(end - 1) == '*' && !isEscaped(text, end - 1);
        end -= isOpenAtEnd ? 1 : 0;
        boolean isOpenAtStart = end > 0 && text.charAt(0) == '*';
        String tag = text.substring(isOpenAtStart ? 1 : 0, end);
        if (tag.isEmpty()) {
            throw in.syntaxError();
        }
        addTag(
                field,
                in.isParameter(tag) ? in.resolve(tag) : QueryText.unescape(tag),
                isOpenAtStart,
                isOpenAtEnd,
                tags,
                patterns);
    }

    private static boolean isEscaped(String text, int at) {
        int backslashes = 0;
        while (backslashes < at && text.charAt(at - backslashes - 1) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }

    private static void addTag(
            Field field,
            String tag,
            boolean isOpenAtStart,
            boolean isOpenAtEnd,
            List<String> tags,
            List<TermPattern> patterns) {
        if (isOpenAtStart || isOpenAtEnd) {
            patterns.add(TermPattern.affix(Terms.ofTag(field, tag), isOpenAtStart, isOpenAtEnd));
        } else {
            tags.add(Terms.ofTag(field, tag));
        }
    }

    static void requireEmptyValues(List<Field> fields) throws RespException {
        if (fields.stream().noneMatch(field -> field.has(FieldFlag.INDEXEMPTY))) {
            throw new RespException(
                    "Use `INDEXEMPTY` in field creation in order to index and query for empty strings");
        }
    }
}
