package io.ringkv.search.query;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Terms;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Parses the structure of a query string. In dialect 2, a union binds weakest, and a sign or a field applies to one element.
 * In dialect 1, adjacent words are one element, a union binds strongest, and a sign applies to the rest of its group.
 *
 * <p>A stop word is no condition at all, so the methods return null for it.
 */
public final class QueryParser {
    public static final int BYTES_MAX = 1 << 20;
    public static final int DEPTH_MAX = 64;
    public static final int CLAUSES_MAX = 10_000;

    private final QueryOptions options;
    private final QueryText in;
    private final TextParser texts;
    private final FilterParser filters;
    private final VectorParser vectors;
    private int depth;

    /** Those besides the words. */
    private int filterClauses;

    private QueryParser(String query, QueryOptions options) {
        this.options = options;
        this.in = new QueryText(query, options);
        this.texts = new TextParser(in, options);
        this.vectors = new VectorParser(in, options.schema());
        this.filters = new FilterParser(in, vectors);
    }

    public static ParsedQuery parse(byte[] query, QueryOptions options) throws RespException {
        if (query.length > BYTES_MAX) {
            throw tooLong();
        }
        return new QueryParser(Words.text(query), options).whole();
    }

    private ParsedQuery whole() throws RespException {
        in.skipSeparators();
        Query filter = in.isAtEnd() ? null : group(options.textFields());
        requireFewClauses();
        if (!options.proximity().equals(Proximity.ANY)
                && filter instanceof AndQuery and
                && and.proximity().equals(Proximity.ANY)) {
            filter = texts.near(and, options.proximity());
        }
        ParsedQuery.Nearest nearest =
                options.dialect() > 1 && in.take("=>") ? vectors.nearest() : null;
        in.skipSeparators();
        if (!in.isAtEnd()) {
            throw in.syntaxError();
        }
        return new ParsedQuery(
                filter == null ? Query.NOTHING : filter,
                texts.clauses(),
                vectors.clauses(),
                nearest);
    }

    private boolean isFirstDialect() {
        return options.dialect() == 1;
    }

    private @Nullable Query group(List<Field> fields) throws RespException {
        return isFirstDialect() ? intersection(fields) : union(fields);
    }

    private @Nullable Query union(List<Field> fields) throws RespException {
        List<Query> parts = new ArrayList<>();
        do {
            addIfAny(isFirstDialect() ? signed(fields) : intersection(fields), parts);
            in.skipSeparators();
        } while (in.takeAdjacent("|"));
        return parts.size() > 1 ? new OrQuery(parts) : only(parts);
    }

    private @Nullable Query intersection(List<Field> fields) throws RespException {
        List<Query> parts = new ArrayList<>();
        do {
            addIfAny(isFirstDialect() ? union(fields) : signed(fields), parts);
            in.skipSeparators();
        } while (!in.isAtEnd() && in.peek() != ')' && in.peek() != '|' && !in.isAt("=>"));
        return allOf(parts);
    }

    private static void addIfAny(@Nullable Query part, List<Query> parts) {
        if (part != null) {
            parts.add(part);
        }
    }

    private static @Nullable Query allOf(List<Query> parts) {
        return parts.size() > 1 ? new AndQuery(parts, Proximity.ANY) : only(parts);
    }

    private static @Nullable Query only(List<Query> parts) {
        return parts.isEmpty() ? null : parts.get(0);
    }

    /** All nesting passes through here. */
    private @Nullable Query signed(List<Field> fields) throws RespException {
        if (++depth > DEPTH_MAX) {
            throw new RespException(
                    "Syntax error: a query may be nested at most " + DEPTH_MAX + " levels deep");
        }
        in.skipSeparators();
        boolean isNegated = !Character.isDigit(in.peek(1)) && in.takeAdjacent("-");
        Query query;
        if (isNegated || in.takeAdjacent("~")) {
            Query operand = isFirstDialect() ? intersection(fields) : signed(fields);
            query = operand == null
                    ? null
                    : isNegated ? new NotQuery(operand) : new WeightedQuery(operand, 1, true);
        } else {
            query = withAttributes(element(fields));
        }
        depth--;
        return query;
    }

    private @Nullable Query element(List<Field> fields) throws RespException {
        requireFewClauses();
        if (in.takeAdjacent("(")) {
            Query group = group(fields);
            in.expect(")");
            return group;
        }
        if (in.peek() == '@') {
            return onFields();
        }
        if (!isFirstDialect() && in.takeAdjacent("ismissing(")) {
            return missing();
        }
        if (in.peek() == '*'
                && !Terms.isWordCharacter(in.peek(1))
                && in.peek(1) != '\\'
                && in.peek(1) != '$') {
            in.expect("*");
            filterClauses++;
            return Query.ALL;
        }
        List<Query> words = new ArrayList<>();
        boolean isPlainWord;
        do {
            isPlainWord = in.isAtWord();
            addIfAny(texts.element(fields), words);
            requireFewClauses();
            in.skipSeparators();
        } while (isFirstDialect() && isPlainWord && in.isAtWord());
        return allOf(words);
    }

    private void requireFewClauses() throws RespException {
        if (filterClauses + texts.clauses().size() > CLAUSES_MAX) {
            throw tooManyClauses();
        }
    }

    static RespException tooLong() {
        return new RespException("ERR a query may have at most " + BYTES_MAX + " bytes");
    }

    public static RespException tooManyClauses() {
        return new RespException("ERR a query may have at most " + CLAUSES_MAX + " clauses");
    }

    private @Nullable Query onFields() throws RespException {
        int start = in.position();
        List<String> names = new ArrayList<>();
        in.expect("@");
        do {
            names.add(in.word());
        } while (in.take("|"));
        FieldType type = filters.comparesNumber() ? FieldType.NUMERIC : null;
        if (type == null) {
            in.expect(":");
            type = filters.typeOfCondition();
        }
        List<Field> fields = fieldsNamed(names, type, start);
        if (type == FieldType.TEXT) {
            return isFirstDialect() ? union(fields) : signed(fields);
        }
        if (names.size() > 1) {
            throw in.error("Syntax error", start);
        }
        filterClauses++;
        return fields.isEmpty() ? filters.skip() : filters.condition(fields.get(0));
    }

    /** In dialect 1, a condition on an unknown field matches nothing. */
    private List<Field> fieldsNamed(List<String> names, FieldType type, int offset)
            throws RespException {
        List<Field> fields = new ArrayList<>();
        for (String name : names) {
            Field field = options.schema().field(name);
            if (field != null && field.type() == type && !field.has(FieldFlag.NOINDEX)) {
                fields.add(field);
            } else if (!isFirstDialect() && (field == null || field.type() != type)) {
                throw in.error(
                        field == null ? "Unknown field" : "Expected a " + type + " field", offset);
            }
        }
        return fields;
    }

    private Query missing() throws RespException {
        int start = in.position();
        in.expect("@");
        Field field = options.schema().field(in.word());
        in.expect(")");
        if (field == null) {
            throw in.error("Unknown field", start);
        }
        if (!field.has(FieldFlag.INDEXMISSING)) {
            throw new RespException("'ismissing' requires field '" + field.name()
                    + "' to be defined with 'INDEXMISSING'");
        }
        filterClauses++;
        return Filters.missing(field);
    }

    private @Nullable Query withAttributes(@Nullable Query query) throws RespException {
        Attributes attributes = Attributes.parseIfNext(in);
        if (query == null || attributes.isEmpty()) {
            return query;
        }
        Query result = query;
        Proximity proximity = new Proximity(
                attributes.takeNumber("slop", Proximity.ANY.slop()),
                attributes.takeFlag("inorder"));
        if (!proximity.equals(Proximity.ANY) && query instanceof AndQuery and) {
            result = texts.near(and, proximity);
        }
        double weight = attributes.takeDecimal("weight", 1);
        if (attributes.takeFlag("phonetic")) {
            throw Words.unsupported("phonetic matching");
        }
        attributes.requireNoOthers();
        return weight == 1 ? result : new WeightedQuery(result, weight, false);
    }
}
