package io.ringkv.redis.rdb;

import static io.ringkv.redis.rdb.SavedIndexes.ALGORITHMS;
import static io.ringkv.redis.rdb.SavedIndexes.CASE_SENSITIVE;
import static io.ringkv.redis.rdb.SavedIndexes.ELEMENTS;
import static io.ringkv.redis.rdb.SavedIndexes.FIELD_FLAGS;
import static io.ringkv.redis.rdb.SavedIndexes.FIELD_NUMBERS;
import static io.ringkv.redis.rdb.SavedIndexes.FIELD_TYPES;
import static io.ringkv.redis.rdb.SavedIndexes.FREQUENCIES;
import static io.ringkv.redis.rdb.SavedIndexes.HIGHLIGHTING;
import static io.ringkv.redis.rdb.SavedIndexes.LANGUAGES;
import static io.ringkv.redis.rdb.SavedIndexes.MANY_TEXT_FIELDS;
import static io.ringkv.redis.rdb.SavedIndexes.METRICS;
import static io.ringkv.redis.rdb.SavedIndexes.OFFSETS;
import static io.ringkv.redis.rdb.SavedIndexes.STOP_WORDS;
import static io.ringkv.redis.rdb.SavedIndexes.SYNONYMS;
import static io.ringkv.redis.rdb.SavedIndexes.TEMPORARY;
import static io.ringkv.redis.rdb.SavedIndexes.names;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.redis.collection.CommandSink;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/**
 * Turns the definitions that Redis' search module has saved into the arguments of {@code FT.CREATE}. It passes on the options that
 * RingKV lacks too, so that the server refuses them by name.
 */
final class IndexReader {

    // The versions of the encoding, by what they introduced.
    private static final int FIRST = 17;
    private static final int PATHS = 18;
    private static final int VECTOR_BYTES = 20;
    private static final int MULTI_VECTORS = 21;
    private static final int COORDINATE_SYSTEMS = 23;
    private static final int INDEX_ALL = 24;
    private static final int NO_CAPACITIES = 25;
    private static final int RERANKING = 27;
    private static final int LAST = RERANKING;

    private static final String PART = "the definition of a search index";

    private final Iterator<Object> values;
    private final int version;
    private final List<IndexDefinition> indexes = new ArrayList<>();
    private final List<String> omitted = new ArrayList<>();

    private IndexReader(List<Object> values, int version) {
        this.values = values.iterator();
        this.version = version;
    }

    /** Passes on nothing, and returns false, if the values have an unknown layout. */
    static boolean read(List<Object> values, int version, RdbReader.Handler handler) {
        IndexReader reader = new IndexReader(values, version);
        try {
            reader.readAll();
        } catch (RdbException unknownLayout) {
            return false;
        }
        reader.indexes.forEach(handler::index);
        reader.omitted.forEach(handler::omitted);
        return true;
    }

    private void readAll() throws RdbException {
        RdbException.require(version >= FIRST && version <= LAST, PART);
        // Whether the data precedes or follows the keys.
        skip(1);
        for (long left = number(); left > 0; left--) {
            readIndex();
        }
        RdbException.require(!values.hasNext(), PART);
    }

    private void readIndex() throws RdbException {
        String name = text();
        long flags = number();
        List<Object> fields = new ArrayList<>();
        for (long left = number(); left > 0; left--) {
            readField(fields);
        }
        List<Object> words = new ArrayList<>();
        readRule(words);
        addFlags(flags, words);
        if ((flags & STOP_WORDS) != 0) {
            long count = number();
            words.addAll(List.of("STOPWORDS", count));
            for (long left = count; left > 0; left--) {
                words.add(next(byte[].class));
            }
        }
        if ((flags & SYNONYMS) != 0) {
            skipSynonyms();
            omitted.add("the synonyms of the search index " + name);
        }
        // The lifetime of a temporary index.
        skip(1);
        List<String> aliases = new ArrayList<>();
        for (long left = number(); left > 0; left--) {
            aliases.add(text());
        }
        words.add("SCHEMA");
        words.addAll(fields);
        indexes.add(new IndexDefinition(
                name, 0, 0, aliases, List.of(), CommandSink.words(words.toArray())));
    }

    /** Reads which keys the index covers, and their language and score. */
    private void readRule(List<Object> words) throws RdbException {
        words.addAll(List.of("ON", string()));
        long prefixes = number();
        words.addAll(List.of("PREFIX", prefixes));
        for (long left = prefixes; left > 0; left--) {
            words.add(string());
        }
        for (String option : names("FILTER LANGUAGE_FIELD SCORE_FIELD PAYLOAD_FIELD")) {
            if (number() != 0) {
                String value = text();
                // Older versions save the defaults, such as __score.
                if (!value.equalsIgnoreCase("__" + option.replace("_FIELD", ""))) {
                    words.addAll(List.of(option, value));
                }
            }
        }
        words.addAll(List.of("SCORE", next(Double.class), "LANGUAGE", name(LANGUAGES)));
        if (version >= INDEX_ALL && number() != 0) {
            words.addAll(List.of("INDEXALL", "ENABLE"));
        }
    }

    private static void addFlags(long flags, List<Object> words) {
        addIf((flags & MANY_TEXT_FIELDS) != 0, "MAXTEXTFIELDS", words);
        addIf((flags & OFFSETS) == 0, "NOOFFSETS", words);
        addIf((flags & HIGHLIGHTING) == 0, "NOHL", words);
        addIf((flags & FIELD_NUMBERS) == 0, "NOFIELDS", words);
        addIf((flags & FREQUENCIES) == 0, "NOFREQS", words);
        addIf((flags & TEMPORARY) != 0, "TEMPORARY", words);
    }

    private static void addIf(boolean condition, String word, List<Object> words) {
        if (condition) {
            words.add(word);
        }
    }

    private void skipSynonyms() throws RdbException {
        for (long left = number(); left > 0; left--) {
            // A word, and the groups that it is in.
            skip(1);
            skip(number());
        }
    }

    private void readField(List<Object> words) throws RdbException {
        byte[] name = string();
        if (version >= PATHS && number() != 0) {
            words.addAll(List.of(string(), "AS"));
        }
        String type = name(FIELD_TYPES, Long.numberOfTrailingZeros(number()));
        words.addAll(List.of(name, type));
        long flags = number();
        // The position among the sortable fields.
        skip(1);
        switch (type) {
            case "TEXT" -> {
                // The position among the text fields.
                skip(1);
                words.addAll(List.of("WEIGHT", next(Double.class)));
            }
            case "TAG" -> {
                addIf((number() & CASE_SENSITIVE) != 0, "CASESENSITIVE", words);
                byte[] separator = string();
                if (separator.length > 0) {
                    words.addAll(List.of("SEPARATOR", separator));
                }
            }
            case "VECTOR" -> readVector(words);
            case "GEOSHAPE" -> skip(version >= COORDINATE_SYSTEMS ? 1 : 0);
            default -> {}
        }
        for (int bit = 0; bit < FIELD_FLAGS.size(); bit++) {
            String flag = FIELD_FLAGS.get(bit);
            addIf((flags >> bit & 1) != 0 && !flag.equals("-"), flag, words);
        }
    }

    /** Skips the hints about allocation, and the tuning that RingKV has no use for. */
    private void readVector(List<Object> words) throws RdbException {
        skip(version >= VECTOR_BYTES ? 1 : 0);
        String algorithm = name(ALGORITHMS);
        if (algorithm.equals("TIERED")) {
            algorithm = name(ALGORITHMS);
            skip(1);
        }
        List<Object> options = new ArrayList<>(
                List.of("TYPE", name(ELEMENTS), "DIM", number(), "DISTANCE_METRIC", name(METRICS)));
        skip(version >= MULTI_VECTORS ? 1 : 0);
        switch (algorithm) {
            case "FLAT" -> skip(version >= NO_CAPACITIES ? 0 : 2);
            case "HNSW" -> {
                skip(version >= NO_CAPACITIES ? 0 : 1);
                options.addAll(List.of(
                        "M", number(), "EF_CONSTRUCTION", number(), "EF_RUNTIME", number()));
                skip(version >= NO_CAPACITIES ? 1 : 0);
                skip(version >= RERANKING ? 1 : 0);
            }
            default -> skip(6);
        }
        words.addAll(List.of(algorithm, options.size()));
        words.addAll(options);
    }

    private <T> T next(Class<T> type) throws RdbException {
        RdbException.require(values.hasNext(), PART);
        Object value = values.next();
        RdbException.require(type.isInstance(value), PART);
        return type.cast(value);
    }

    private void skip(long count) throws RdbException {
        for (long left = count; left > 0; left--) {
            next(Object.class);
        }
    }

    private long number() throws RdbException {
        return next(Long.class);
    }

    /** Returns a string without its terminating zero. */
    private byte[] string() throws RdbException {
        byte[] saved = next(byte[].class);
        return saved.length > 0 && saved[saved.length - 1] == 0
                ? Arrays.copyOf(saved, saved.length - 1)
                : saved;
    }

    private String text() throws RdbException {
        return new String(string(), StandardCharsets.UTF_8);
    }

    private String name(List<String> names) throws RdbException {
        return name(names, number());
    }

    private static String name(List<String> names, long number) throws RdbException {
        RdbException.require(number >= 0 && number < names.size(), PART);
        return names.get((int) number);
    }
}
