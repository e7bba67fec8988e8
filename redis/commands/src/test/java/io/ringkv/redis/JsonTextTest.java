package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import io.ringkv.model.legacy.HalfSurrogates;
import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.wire.RespValue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which texts are JSON values, and the form in which they are stored. */
class JsonTextTest {
    private static final JsonFactory JACKSON = new JsonFactory();
    private static final List<String> VALID = List.of(
            "{\"a\":1,\"b\":[true,false,null],\"\\u0061\":{\"a\":-0,\"a\":\"x\\/y\"}}",
            " [ 1.50 , -2E+3 , 1e-7, 18446744073709551615 , -9223372036854775808 , { } , [ ] ] ",
            "{\"long enough for several words\":\"\u00e9\\n\\\"\\\\\\ud83d\\ude00 and some more\"}",
            "0");
    private static final List<String> PIECES = List.of(
            "{|}|[|]|,|:|\"|\\|\\u00|\\t|\"a\":|,\"a\":2|0|9|-|+|.|e|E|true|nul|/| |\n|\r|\t|\u0001|\u007f|\u00e9|\ufeff|"
                    .split("\\|", -1));

    private final MapServer server = new MapServer();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { "a" : 1 , "b" : { "c" : 2 , "c" : 3 } , "a" : [ 4 ] } | {"a":[4],"b":{"c":3}}
        {"a":1,"\\u0061":2}                                      | {"a":2}
        ["\\/","\\u0041\\u000A\\u001F"]                          | ["/","A\\n\\u001f"]
        [-0,-0.0,1.50,1E2,1e15,1e16]                             | [0,-0.0,1.5,100.0,1000000000000000.0,1e16]
        [18446744073709551615,18446744073709551616]              | [18446744073709551615,1.8446744073709552e19]
        [-9223372036854775808,-9223372036854775809]              | [-9223372036854775808,-9.223372036854776e18]
        """)
    void a_value_has_one_stored_form(String given, String stored) {
        assertThat(server.run("JSON.SET k $", given)).isEqualTo("OK");
        assertThat(server.run("JSON.GET k")).isEqualTo(stored);
    }

    /** A map that searched them one by one would take minutes. */
    @Test
    void names_with_equal_hashes_are_told_apart() {
        server.keys.setLimits(new StringLimits(Limits.DEFAULT.withValueBytesMax(4 << 20), 1_024));
        List<String> names = List.of("");
        for (int i = 0; i < 16; i++) {
            names = names.stream()
                    .flatMap(name -> Stream.of(name + "Aa", name + "BB"))
                    .toList();
        }
        String members =
                names.stream().map(name -> '"' + name + "\":1").collect(Collectors.joining(","));

        assertThat(server.run("JSON.SET k $", "{" + members + "," + members + "}"))
                .isEqualTo("OK");
        assertThat(server.run("JSON.OBJLEN k")).isEqualTo(Integer.toString(names.size()));
    }

    @Test
    void an_error_names_its_line_and_column() {
        assertThat(server.run("JSON.SET k $", "{\n \"\u00e9\" 1}"))
                .isEqualTo("ERR invalid JSON: expected ':' at line 2 column 6");
    }

    @Test
    void random_texts_mean_what_they_mean_to_jackson() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        int rounds = Integer.getInteger("ringkv.fuzz.rounds", 20_000);
        int accepted = 0;
        for (int round = 0; round < rounds; round++) {
            StringBuilder edited = new StringBuilder(VALID.get(random.nextInt(VALID.size())));
            for (int edits = random.nextInt(3); edits >= 0; edits--) {
                int at = random.nextInt(edited.length() + 1);
                edited.replace(
                        at, at + random.nextInt(3), PIECES.get(random.nextInt(PIECES.size())));
            }
            accepted += isStoredAsExpected(edited.toString()) ? 1 : 0;
        }
        assertThat(accepted).isBetween(rounds / 20, rounds / 2);
    }

    /** Returns false if the text is rightly refused. */
    private boolean isStoredAsExpected(String text) throws IOException {
        Optional<String> expected = meaningOf(text);
        RespValue reply = server.call("JSON.SET k $", text);
        if (expected.isEmpty() || HalfSurrogates.areIn(text.getBytes(StandardCharsets.UTF_8))) {
            assertThat(reply.text()).as(text).startsWith("ERR invalid JSON: ");
            return false;
        }
        assertThat(reply.text()).as(text).isEqualTo("OK");
        String stored = server.run("JSON.GET k");
        assertThat(meaningOf(stored)).as(text).isEqualTo(expected);
        // With a layout, each value is decoded and written again.
        assertThat(server.run("JSON.GET k SPACE ~").replace("~", "")).as(text).isEqualTo(stored);
        return true;
    }

    private static Optional<String> meaningOf(String text) throws IOException {
        try (JsonParser parser = JACKSON.createParser(text.toCharArray())) {
            String value = parser.nextToken() == null ? null : read(parser);
            return parser.nextToken() == null ? Optional.ofNullable(value) : Optional.empty();
        } catch (JsonParseException invalid) {
            return Optional.empty();
        }
    }

    private static String read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, String> members = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    members.put(name, read(parser));
                }
                yield members.toString();
            }
            case START_ARRAY -> {
                List<String> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(read(parser));
                }
                yield elements.toString();
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser);
            default -> parser.currentToken() + parser.getText();
        };
    }

    private static String number(JsonParser parser) throws IOException {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            BigInteger integer = parser.getBigIntegerValue();
            if (integer.bitLength() < Long.SIZE
                    || integer.signum() > 0 && integer.bitLength() == Long.SIZE) {
                return integer.toString();
            }
        }
        double value = Double.parseDouble(parser.getText());
        if (Double.isInfinite(value)) {
            throw new JsonParseException(parser, "out of range");
        }
        return Double.toString(value);
    }
}
