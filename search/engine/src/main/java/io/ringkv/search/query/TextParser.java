package io.ringkv.search.query;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.document.Terms;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** Parses the words, phrases and patterns of a query. */
final class TextParser {
    private static final int EDITS_MAX = 3;
    private static final int PATTERN_CHARACTERS_MAX = 256;

    private final QueryText in;
    private final QueryOptions options;
    private final List<TextQuery> clauses = new ArrayList<>();

    TextParser(QueryText in, QueryOptions options) {
        this.in = in;
        this.options = options;
    }

    List<TextQuery> clauses() {
        return clauses;
    }

    /** Returns null for a stop word. */
    @Nullable
    Query element(List<Field> fields) throws RespException {
        if (in.peek() == '"' || in.isAtSingleQuotes()) {
            return phrase(fields, in.quoted());
        }
        if (in.peek() == '%') {
            return fuzzy(fields);
        }
        if (options.dialect() > 1 && in.isAt("w'")) {
            in.expect("w");
            return pattern(fields, wildcard(Terms.ofWord(in.resolve(in.quoted()))));
        }
        boolean isOpenAtStart = in.takeAdjacent("*");
        String number = in.punctuatedNumber();
        String word = Terms.ofWord(number == null ? wordOrParameter() : number);
        boolean isOpenAtEnd = in.takeAdjacent("*");
        return isOpenAtStart || isOpenAtEnd
                ? pattern(fields, TermPattern.affix(word, isOpenAtStart, isOpenAtEnd))
                : word(fields, word, options.isVerbatim());
    }

    static TermPattern wildcard(String pattern) throws RespException {
        if (pattern.length() > PATTERN_CHARACTERS_MAX) {
            throw new RespException("ERR a wildcard pattern may have at most "
                    + PATTERN_CHARACTERS_MAX + " characters");
        }
        return TermPattern.wildcard(pattern);
    }

    private String wordOrParameter() throws RespException {
        return in.takeAdjacent("$") ? in.textParameter("$" + in.word()) : in.word();
    }

    private @Nullable Query word(List<Field> fields, String word, boolean isVerbatim) {
        return !options.keepsStopWords() && options.schema().stopWords().contains(word)
                ? null
                : added(new WordQuery(clauses.size(), fields, word, isVerbatim));
    }

    private Query pattern(List<Field> fields, TermPattern pattern) {
        return added(new PatternQuery(clauses.size(), fields, pattern));
    }

    private Query added(TextQuery clause) {
        clauses.add(clause);
        return clause;
    }

    private @Nullable Query phrase(List<Field> fields, String text) throws RespException {
        if (text.isEmpty()) {
            FilterParser.requireEmptyValues(fields);
            return word(fields, "", true);
        }
        List<Query> words = new ArrayList<>();
        Terms.forEachWord(text, each -> {
            Query word = word(fields, each, true);
            if (word != null) {
                words.add(word);
            }
        });
        if (words.size() > 1) {
            return new AndQuery(words, Proximity.PHRASE);
        }
        return words.isEmpty() ? null : words.get(0);
    }

    private Query fuzzy(List<Field> fields) throws RespException {
        int edits = 0;
        while (edits < EDITS_MAX && in.take("%")) {
            edits++;
        }
        in.skipSpace();
        String word = Terms.ofWord(wordOrParameter());
        for (int i = 0; i < edits; i++) {
            in.expect("%");
        }
        return pattern(fields, TermPattern.fuzzy(word, edits));
    }

    /** Applies {@code SLOP} or {@code INORDER} to an intersection. */
    Query near(AndQuery intersection, Proximity proximity) throws RespException {
        if (intersection.parts().stream().anyMatch(TextParser::hasPattern)) {
            throw Words.unsupported(
                    "SLOP or INORDER together with prefixes, wildcards or fuzzy words");
        }
        return new AndQuery(intersection.parts(), proximity);
    }

    private static boolean hasPattern(Query query) {
        return query instanceof PatternQuery
                || query instanceof WeightedQuery weighted && hasPattern(weighted.query())
                || query instanceof OrQuery union
                        && union.parts().stream().anyMatch(TextParser::hasPattern)
                || query instanceof AndQuery and
                        && and.parts().stream().anyMatch(TextParser::hasPattern);
    }
}
