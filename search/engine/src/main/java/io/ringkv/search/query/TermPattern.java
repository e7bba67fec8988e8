package io.ringkv.search.query;

import io.ringkv.search.document.Terms;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Words;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Predicate;

/**
 * Stands for many terms.
 *
 * @param prefix that of all of them
 */
record TermPattern(String prefix, Predicate<String> condition) {
    /** As in Redis, a shorter prefix or suffix matches nothing. */
    private static final int AFFIX_CHARACTERS_MIN = 2;

    /** Redis ignores the terms beyond its limit, which would make a result incomplete. */
    private static final int EXPANSIONS_MAX = 1_000_000;

    private static final int CHARACTERS_PER_STEP = 4;

    static TermPattern affix(String text, boolean isOpenAtStart, boolean isOpenAtEnd) {
        if (text.length() < AFFIX_CHARACTERS_MIN) {
            return new TermPattern(text, term -> false);
        }
        if (!isOpenAtStart) {
            return new TermPattern(text, term -> true);
        }
        return new TermPattern("", term -> isOpenAtEnd ? term.contains(text) : term.endsWith(text));
    }

    /** @param pattern with {@code *} for any characters, {@code ?} for one, and backslashes that escape them */
    static TermPattern wildcard(String pattern) {
        int[] elements = wildcardElements(pattern);
        int fixed = 0;
        while (fixed < elements.length && elements[fixed] >= 0) {
            fixed++;
        }
        return new TermPattern(
                new String(elements, 0, fixed), term -> matchesWildcard(elements, term));
    }

    /** Returns the code points, with those of the wildcards negated. */
    private static int[] wildcardElements(String pattern) {
        int[] characters = pattern.codePoints().toArray();
        int count = 0;
        for (int i = 0; i < characters.length; i++) {
            boolean isEscaped = characters[i] == '\\' && i + 1 < characters.length;
            int character = characters[isEscaped ? ++i : i];
            characters[count++] =
                    !isEscaped && (character == '*' || character == '?') ? -character : character;
        }
        return Arrays.copyOf(characters, count);
    }

    /** Only the last star ever needs to take more characters. */
    private static boolean matchesWildcard(int[] elements, String term) {
        int element = 0;
        int afterStar = -1;
        int starEnd = 0;
        for (int at = 0; at < term.length(); ) {
            int character = term.codePointAt(at);
            if (element < elements.length && elements[element] == -'*') {
                afterStar = ++element;
                starEnd = at;
            } else if (element < elements.length
                    && (elements[element] == character || elements[element] == -'?')) {
                element++;
                at += Character.charCount(character);
            } else if (afterStar < 0) {
                return false;
            } else {
                element = afterStar;
                starEnd = term.offsetByCodePoints(starEnd, 1);
                at = starEnd;
            }
        }
        return Arrays.stream(elements, element, elements.length).allMatch(rest -> rest == -'*');
    }

    static TermPattern fuzzy(String word, int editsMax) {
        return new TermPattern(
                "",
                term -> Math.abs(term.length() - word.length()) <= editsMax
                        && isWithin(word, 0, term, 0, editsMax));
    }

    /** Whether the Levenshtein distance of the two rests is at most this. With three edits, there are at most 27 paths. */
    private static boolean isWithin(String a, int aFrom, String b, int bFrom, int edits) {
        int i = aFrom;
        int j = bFrom;
        while (i < a.length() && j < b.length() && a.charAt(i) == b.charAt(j)) {
            i++;
            j++;
        }
        if (i == a.length() || j == b.length()) {
            return a.length() - i + b.length() - j <= edits;
        }
        return edits > 0
                && (isWithin(a, i + 1, b, j + 1, edits - 1)
                        || isWithin(a, i + 1, b, j, edits - 1)
                        || isWithin(a, i, b, j + 1, edits - 1));
    }

    /** Adds the documents with a matching term to the set. */
    void addMatches(Evaluation evaluation, Field field, BitSet documents) {
        int[] expansions = {0};
        evaluation.segment().forEachTerm(field, prefix, (term, postings) -> {
            evaluation.budget().spend(1 + term.length() / CHARACTERS_PER_STEP);
            boolean isStem = field.type() == FieldType.TEXT && term.startsWith(Terms.STEM_PREFIX);
            if (isStem || !condition.test(term)) {
                return;
            }
            if (++expansions[0] > EXPANSIONS_MAX) {
                throw new SearchException(
                        "ERR a pattern matches more than " + EXPANSIONS_MAX + " terms of field "
                                + Words.quoted(field.name()) + "; use a more specific one");
            }
            evaluation.budget().spend(postings.get().addTo(documents));
        });
    }
}
