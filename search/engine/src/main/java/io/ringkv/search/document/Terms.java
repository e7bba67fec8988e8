package io.ringkv.search.document;

import com.dynatrace.hash4j.hashing.Hashing;

import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;

import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The rules by which both documents and queries turn text into terms. */
public final class Terms {
    /** Starts the term of a stem. A word cannot, unless it is escaped. */
    public static final String STEM_PREFIX = "+";

    private static final int STEMMED_CHARACTERS_MIN = 4;

    /** Keeps a term within the limit of an index. */
    private static final int CHARACTERS_MAX = 8 << 10;

    private Terms() {}

    /** Whether the character belongs to a word. Words are split at all ASCII punctuation except the underscore. */
    public static boolean isWordCharacter(int character) {
        return character >= 0x80
                || character == '_'
                || character >= '0' && character <= '9'
                || (character | 0x20) >= 'a' && (character | 0x20) <= 'z';
    }

    /** Passes on the words of a text in lower case. A backslash makes the next character part of its word. */
    public static void forEachWord(String text, Consumer<String> action) {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i <= text.length(); i++) {
            char character = i < text.length() ? text.charAt(i) : ' ';
            if (character == '\\' && i + 1 < text.length()) {
                word.append(text.charAt(++i));
            } else if (isWordCharacter(character)) {
                word.append(character);
            } else if (!word.isEmpty()) {
                action.accept(ofWord(word.toString()));
                word.setLength(0);
            }
        }
    }

    public static String ofWord(String word) {
        return bounded(word.toLowerCase(Locale.ROOT));
    }

    public static String ofTag(Field field, String tag) {
        return field.has(FieldFlag.CASESENSITIVE) ? bounded(tag) : ofWord(tag);
    }

    /** Returns the word itself if it has no other stem. */
    public static String stem(UnaryOperator<String> stemmer, String word) {
        return word.length() < STEMMED_CHARACTERS_MIN ? word : stemmer.apply(word);
    }

    private static String bounded(String term) {
        if (term.length() <= CHARACTERS_MAX) {
            return term;
        }
        int end = Character.isLowSurrogate(term.charAt(CHARACTERS_MAX))
                ? CHARACTERS_MAX - 1
                : CHARACTERS_MAX;
        return term.substring(0, end) + Hashing.xxh3_64().hashCharsToLong(term);
    }
}
