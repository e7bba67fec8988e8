package io.ringkv.search.lucene;

import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.search.command.Plan;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.KeyVersion;
import io.ringkv.search.document.Source;
import io.ringkv.search.schema.Field;
import io.ringkv.search.schema.FieldFlag;
import io.ringkv.search.schema.FieldType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a schema from a seed, and then documents and queries for it. */
final class Generator {
    static final int SLOTS = 4;
    static final int TIME_MS_MAX = 100;

    private static final int DIMENSIONS = 3;
    private static final List<String> WORDS =
            List.of("run running runs runner cat cats the hello help world wörld 日本 😀😀 x1 a_b"
                    .split(" "));
    private static final List<String> TAGS = List.of("red Red green grey blue été 😀".split(" "));
    private static final List<String> NUMBERS =
            List.of("0 -0.0 1 2 2.5 -3 7 1e300 -1e-300".split(" "));

    final Fixture fixture;
    private final Random random;
    private final int keys;
    private long sequence;

    Generator(Random random, int keys) {
        this.random = random;
        this.keys = keys;
        boolean isJson = random.nextBoolean();
        StringBuilder definition = new StringBuilder(isJson ? "ON JSON SCHEMA" : "SCHEMA");
        List<FieldType> types = new ArrayList<>(List.of(FieldType.values()));
        IntStream.range(0, random.nextInt(4))
                .forEach(i -> types.add(any(List.of(FieldType.values()))));
        Collections.shuffle(types, random);
        for (int i = 0; i < types.size(); i++) {
            definition
                    .append(isJson ? " $.f" + i + " AS" : "")
                    .append(" f" + i + " " + declaration(types.get(i)));
        }
        this.fixture = new Fixture(
                definition + (isJson ? " $.u AS u" : " u") + " NUMERIC SORTABLE NOINDEX");
    }

    private String declaration(FieldType type) {
        String options = switch (type) {
            case TEXT -> maybe(" NOSTEM") + maybe(" WEIGHT 2") + maybe(" SORTABLE") + " INDEXEMPTY";
            case TAG -> maybe(" CASESENSITIVE") + maybe(" SORTABLE") + " INDEXEMPTY";
            case NUMERIC, GEO -> "";
            case VECTOR ->
                any(" FLAT", " HNSW") + " 6 TYPE FLOAT32 DIM " + DIMENSIONS + " DISTANCE_METRIC "
                        + any("L2", "IP", "COSINE");
        };
        return type + options + " INDEXMISSING";
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String any(String... choices) {
        return any(List.of(choices));
    }

    private String maybe(String text) {
        return any(text, "");
    }

    private String some(int countMax, String separator, Supplier<String> element) {
        return Stream.generate(element)
                .limit(random.nextInt(countMax + 1))
                .collect(Collectors.joining(separator));
    }

    /** Includes the empty key, a very long one, and some that are not UTF-8. */
    byte[] key() {
        int number = random.nextInt(keys);
        return number < 2
                ? new byte[number << 13]
                : new byte[] {(byte) number, (byte) (number >> 8)};
    }

    Document document() {
        KeyVersion id = new KeyVersion(
                key(), random.nextInt(SLOTS), new Version(1 + random.nextInt(3), ++sequence));
        List<List<byte[]>> values = fixture.schema.fields().stream()
                .map(field -> random.nextInt(5) == 0 ? List.<byte[]>of() : List.of(value(field)))
                .toList();
        return fixture.analyze(new Source(
                id, deadline(), deadline(), values, random.nextInt(50) == 0 ? "lost" : null));
    }

    private long deadline() {
        return random.nextInt(5) == 0 ? 1 + random.nextInt(TIME_MS_MAX) : Row.NEVER;
    }

    private byte[] value(Field field) {
        boolean isJson = fixture.schema.isJson();
        if (random.nextInt(100) == 0) {
            return Fixture.bytes("{}");
        }
        if (field.type() == FieldType.VECTOR) {
            return isJson
                    ? Fixture.bytes(Arrays.toString(vector()).replace(" ", ""))
                    : Fixture.blob(vector());
        }
        String quote = isJson && field.type() != FieldType.NUMERIC ? "\"" : "";
        Supplier<String> element = () -> quote + element(field.type()) + quote;
        return Fixture.bytes(
                isJson && random.nextBoolean() ? "[" + some(3, ",", element) + "]" : element.get());
    }

    private String element(FieldType type) {
        return switch (type) {
            case TEXT ->
                random.nextInt(200) == 0 ? "日".repeat(9_000) : some(8, " ", () -> any(WORDS));
            case TAG -> some(2, ",", () -> any(TAGS));
            case GEO -> random.nextInt(5) + "," + any("-0.0", "0", "1", "-2");
            default -> any(NUMBERS);
        };
    }

    private float[] vector() {
        float[] vector = new float[DIMENSIONS];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = random.nextInt(7) - 3;
        }
        return vector;
    }

    Field field(FieldType type) {
        return any(fixture.schema.fields().stream()
                .filter(field -> field.type() == type && !field.has(FieldFlag.NOINDEX))
                .toList());
    }

    record Search(String text, Plan plan) {}

    Search search() {
        String query = random.nextInt(10) == 0 ? "*" : condition(2);
        if (random.nextInt(5) == 0) {
            query = "(" + query + ")=>[KNN 7 @" + field(FieldType.VECTOR).name()
                    + " $v AS nearest]";
        }
        String order = " SORTBY " + any(fixture.schema.fields()).name() + maybe(" DESC");
        String options =
                "WITHSCORES LIMIT 0 " + any("0", "5", "1000") + maybe(order) + any("", " VERBATIM");
        return new Search(query + " " + options, fixture.plan(query, options, vector()));
    }

    private String condition(int depth) {
        return switch (depth == 0 ? -1 : random.nextInt(6)) {
            case 0 -> "(" + condition(depth - 1) + " " + condition(depth - 1) + ")";
            case 1 -> "(" + condition(depth - 1) + " | " + condition(depth - 1) + ")";
            case 2 -> "(" + any("-", "~") + condition(depth - 1) + ")";
            default -> "(" + leaf(any(List.of(FieldType.values()))) + ")";
        };
    }

    private String leaf(FieldType type) {
        String name = "@" + field(type).name();
        if (random.nextInt(8) == 0) {
            return "ismissing(" + name + ")";
        }
        return switch (random.nextInt(4) == 0 ? FieldType.TEXT : type) {
            case TEXT ->
                type == FieldType.TEXT
                        ? name + ":(" + any(words(), words(), "\"\"") + ")"
                        : words();
            case TAG ->
                name + ":{" + any(any(TAGS), any(TAGS) + "|" + any(TAGS), "gr*", "*ed", "\"\"")
                        + "}";
            case NUMERIC ->
                name + ":[" + any("-inf", bound(), bound()) + " " + any("+inf", bound(), bound())
                        + "]";
            case GEO -> name + ":[2 0 " + any("1", "120", "300") + " km]";
            case VECTOR -> name + ":[VECTOR_RANGE " + any("0.5", "9") + " $v]";
        };
    }

    private String bound() {
        return maybe("(") + any(NUMBERS);
    }

    private String words() {
        String pair = any(WORDS) + " " + any(WORDS);
        String near = "(" + pair + ")=>{$slop: 1; $inorder: " + random.nextBoolean() + "}";
        return any(
                any(WORDS),
                pair,
                "\"" + pair + "\"",
                near,
                "hel*",
                "*ing",
                "*un*",
                "%wurld%",
                "w'c?t*'");
    }
}
