package io.ringkv.search.schema;

import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What {@code FT.CREATE} has defined.
 *
 * @param prefixes at least one; the empty prefix covers all keys
 * @param score the factor of all relevance scores
 * @param options those without a value, which only save memory in Redis
 */
public record Schema(
        boolean isJson,
        List<byte[]> prefixes,
        Language language,
        double score,
        Set<String> stopWords,
        List<String> options,
        List<Field> fields) {

    public static final int FIELDS_MAX = 1_024;

    private static final Set<String> DEFAULT_STOP_WORDS = new LinkedHashSet<>(List.of(
            ("a is the an and are as at be but by for if in into it no not of on or such that their then there"
                            + " these they this to was will with")
                    .split(" ", -1)));

    private enum KeyType {
        HASH,
        JSON
    }

    /** @param arguments those of {@code FT.CREATE} after the name of the index */
    public static Schema parse(List<byte[]> arguments) throws RespException {
        Words words = new Words(arguments);
        boolean isJson = false;
        List<byte[]> prefixes = new ArrayList<>();
        Language language = Language.ENGLISH;
        double score = 1;
        Set<String> stopWords = DEFAULT_STOP_WORDS;
        List<String> options = new ArrayList<>();
        while (!words.take("SCHEMA")) {
            if (!words.hasNext()) {
                throw new RespException("No schema found");
            }
            String option = words.nextKeyword("FT.CREATE");
            switch (option) {
                case "ON" -> isJson = words.nextOf(option, KeyType.class) == KeyType.JSON;
                case "PREFIX" -> prefixes.addAll(words.nextList(option));
                case "LANGUAGE" -> language = words.nextOf(option, Language.class);
                case "SCORE" -> score = parseScore(words);
                case "STOPWORDS" -> stopWords = parseStopWords(words);
                case "MAXTEXTFIELDS", "NOOFFSETS", "NOHL", "NOFIELDS", "NOFREQS" ->
                    options.add(option);
                case "FILTER",
                        "LANGUAGE_FIELD",
                        "SCORE_FIELD",
                        "PAYLOAD_FIELD",
                        "TEMPORARY",
                        "SKIPINITIALSCAN",
                        "INDEXALL" -> throw Words.unsupported(option + " in FT.CREATE");
                default -> throw new RespException("Unknown argument " + Words.quoted(option));
            }
        }
        if (prefixes.isEmpty()) {
            prefixes.add(new byte[0]);
        }
        return new Schema(
                isJson, prefixes, language, score, stopWords, options, parseFields(words, isJson));
    }

    private static double parseScore(Words words) throws RespException {
        double score = words.nextDecimal("SCORE");
        if (score < 0 || score > 1) {
            throw new RespException("Invalid score");
        }
        return score;
    }

    private static Set<String> parseStopWords(Words words) throws RespException {
        Set<String> stopWords = new LinkedHashSet<>();
        for (byte[] word : words.nextList("STOPWORDS")) {
            stopWords.add(Words.text(word).toLowerCase(Locale.ROOT));
        }
        return stopWords;
    }

    private static List<Field> parseFields(Words words, boolean isJson) throws RespException {
        Map<String, Field> byName = new LinkedHashMap<>();
        while (words.hasNext()) {
            if (byName.size() == FIELDS_MAX) {
                throw new RespException("Schema is limited to " + FIELDS_MAX + " fields");
            }
            Field field = Field.parse(words, byName.size(), isJson);
            if (byName.put(field.name(), field) != null) {
                throw new RespException("Duplicate field in schema - " + field.name());
            }
        }
        if (byName.isEmpty()) {
            throw new RespException("Fields arguments are missing");
        }
        return List.copyOf(byName.values());
    }

    public boolean hasDefaultStopWords() {
        return stopWords.equals(DEFAULT_STOP_WORDS);
    }

    public @Nullable Field field(String name) {
        for (Field field : fields) {
            if (field.name().equals(name)) {
                return field;
            }
        }
        return null;
    }

    /** Returns the location of a field, or of a value that is not indexed; null if no JSON document can have it. */
    public @Nullable Location locate(String name) throws RespException {
        Field field = field(name);
        if (field != null) {
            return field.location();
        }
        return isJson && !name.startsWith("$") && !name.startsWith(".")
                ? null
                : Location.of(name, isJson);
    }

    /** Whether the key has one of the prefixes. */
    public boolean covers(byte[] key) {
        for (int i = 0; i < prefixes.size(); i++) {
            byte[] prefix = prefixes.get(i);
            if (key.length >= prefix.length
                    && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length)) {
                return true;
            }
        }
        return false;
    }
}
