package io.ringkv.search.command;

import io.ringkv.redis.wire.RespException;
import io.ringkv.search.query.ParsedQuery;
import io.ringkv.search.query.Proximity;
import io.ringkv.search.query.QueryOptions;
import io.ringkv.search.query.QueryParser;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldType;
import io.ringkv.search.schema.Language;
import io.ringkv.search.schema.Schema;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses the options that {@code FT.SEARCH} and {@code FT.AGGREGATE} have in common. */
final class SharedOptions {
    private static final int DIALECT_MAX = 4;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Schema schema;
    private final Map<String, byte[]> parameters = new LinkedHashMap<>();
    private List<Field> textFields;
    private Language language;
    private String scorer = "BM25STD";
    private int dialect = 1;
    private boolean isVerbatim;
    private boolean keepsStopWords;
    private int slop = Proximity.ANY.slop();
    private boolean isInOrder;
    private long timeoutNanos;

    SharedOptions(Schema schema) {
        this.schema = schema;
        this.language = schema.language();
        this.textFields = schema.fields().stream()
                .filter(field -> field.type() == FieldType.TEXT)
                .toList();
    }

    /** Reads the arguments of an option, given in upper case. Throws if the option is unknown. */
    void parse(String option, Words words) throws RespException {
        switch (option) {
            case "DIALECT" -> dialect = (int) words.nextNumber(option, 1, DIALECT_MAX);
            case "PARAMS" -> parseParameters(words.nextList(option));
            case "TIMEOUT" ->
                timeoutNanos = NANOS_PER_MILLI
                        * Math.min(Integer.MAX_VALUE, words.nextNumber(option, 0, Long.MAX_VALUE));
            case "VERBATIM" -> isVerbatim = true;
            case "NOSTOPWORDS" -> keepsStopWords = true;
            case "SLOP" -> slop = parseSlop(words);
            case "INORDER" -> isInOrder = true;
            case "LANGUAGE" -> language = words.nextOf(option, Language.class);
            case "INFIELDS" ->
                restrictTo(words.nextList(option).stream().map(Words::text).toList());
            case "SCORER" -> scorer = words.nextKeyword(option);
            // The total is always exact.
            case "WITHCOUNT", "WITHOUTCOUNT" -> {}
            case "SUMMARIZE",
                    "HIGHLIGHT",
                    "WITHPAYLOADS",
                    "PAYLOAD",
                    "EXPANDER",
                    "EXPLAINSCORE",
                    "FORMAT",
                    "BM25STD_TANH_FACTOR" -> throw Words.unsupported(option);
            default -> throw new RespException("Unknown argument " + Words.quoted(option));
        }
    }

    private void parseParameters(List<byte[]> pairs) throws RespException {
        if (pairs.size() % 2 != 0) {
            throw new RespException("Parameters must be specified in PARAM VALUE pairs");
        }
        for (int i = 0; i < pairs.size(); i += 2) {
            String name = Words.text(pairs.get(i));
            if (parameters.put(name, pairs.get(i + 1)) != null) {
                throw new RespException("Duplicate parameter " + Words.quoted(name));
            }
        }
    }

    private static int parseSlop(Words words) throws RespException {
        long slop = words.nextNumber("SLOP", -1, Integer.MAX_VALUE);
        return slop < 0 ? Proximity.ANY.slop() : (int) slop;
    }

    private void restrictTo(List<String> names) {
        textFields = textFields.stream()
                .filter(field -> names.isEmpty() || names.contains(field.name()))
                .toList();
    }

    /** Only for a command that uses scores, since redis-py names a scorer in every aggregation. */
    void requireKnownScorer() throws RespException {
        if (!scorer.equals("BM25STD") && !scorer.equals("BM25")) {
            throw Words.unsupported("the scorer " + Words.quoted(scorer) + ", only BM25STD");
        }
    }

    ParsedQuery query(byte[] text) throws RespException {
        return QueryParser.parse(
                text,
                new QueryOptions(
                        schema,
                        dialect,
                        parameters,
                        textFields,
                        isVerbatim,
                        keepsStopWords,
                        new Proximity(slop, isInOrder)));
    }

    Language language() {
        return language;
    }

    /** See {@link Projection#returnsArrays}. */
    boolean returnsArrays() {
        return dialect >= 3;
    }

    /** Returns the value of a parameter, for the expressions of an aggregation. */
    byte @Nullable [] parameter(String name) {
        return parameters.get(name);
    }

    long timeoutNanos() {
        return timeoutNanos;
    }
}
