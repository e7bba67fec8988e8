package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.read;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;

import io.ringkv.protocol.value.HalfSurrogates;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses JSON text into nodes. Of two members with the same name, the later one counts. */
final class JsonReader {
    static final int DEPTH_MAX = 128;

    /** The approximate memory of a node with its content, and what an entry of a map adds. */
    static final int NODE_BYTES = 48;

    static final int MEMBER_BYTES = 96;

    /** The size of a value is limited elsewhere. A table of names would keep user data outside the memory budget. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonReader() {}

    static JsonNode parse(byte[] text, Cost cost) throws RespException {
        // The characters are held once as a whole, and once in the strings of the nodes.
        cost.addBytes(3L * text.length);
        CharBuffer characters;
        try {
            characters = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text));
        } catch (CharacterCodingException e) {
            throw invalid("it is not UTF-8");
        }
        try (JsonParser parser = FACTORY.createParser(characters.array(), 0, characters.limit())) {
            parser.nextToken();
            JsonNode root = read(parser, 1, cost);
            if (parser.nextToken() != null) {
                throw invalid("trailing characters" + where(parser.currentTokenLocation()));
            }
            return root;
        } catch (JsonProcessingException e) {
            // The rest of Jackson's message is advice for programmers.
            throw invalid(e.getOriginalMessage().split(": | \\(for| \\(start|, from", 2)[0]
                    + where(e.getLocation()));
        } catch (IOException e) {
            throw new IllegalStateException("parsing an array involves no IO", e);
        }
    }

    /** Call this method for a client's text, but not for a stored document. */
    static void refuseHalfSurrogates(byte[] text) throws RespException {
        if (HalfSurrogates.areIn(text)) {
            throw invalid("half of a surrogate pair");
        }
    }

    private static JsonNode read(JsonParser parser, int depth, Cost cost)
            throws IOException, RespException {
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw invalid("expected a value");
        }
        if (token.isStructStart() && depth > DEPTH_MAX) {
            throw tooDeep();
        }
        cost.addBytes(token.isStructStart() ? NODE_BYTES + MEMBER_BYTES : NODE_BYTES);
        return switch (token) {
            case START_OBJECT -> {
                Map<String, JsonNode> members = new LinkedHashMap<>();
                for (String name = parser.nextFieldName();
                        name != null;
                        name = parser.nextFieldName()) {
                    cost.addBytes(MEMBER_BYTES);
                    parser.nextToken();
                    members.put(name, read(parser, depth + 1, cost));
                }
                yield JsonNode.of(members);
            }
            case START_ARRAY -> {
                List<JsonNode> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(read(parser, depth + 1, cost));
                }
                yield JsonNode.of(elements);
            }
            case VALUE_STRING -> JsonNode.of(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonNode.of(number(parser));
            case VALUE_TRUE, VALUE_FALSE -> JsonNode.of(token == JsonToken.VALUE_TRUE);
            default -> JsonNode.ofNull();
        };
    }

    /** As in Redis, an integer beyond 64 bits becomes a floating-point number. */
    private static Number number(JsonParser parser) throws IOException, RespException {
        if (parser.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            if (parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
                return parser.getLongValue();
            }
            BigInteger large = parser.getBigIntegerValue();
            if (large.signum() > 0 && large.bitLength() <= Long.SIZE) {
                return large;
            }
        }
        double value = parser.getDoubleValue();
        if (Double.isInfinite(value)) {
            throw invalid("number out of range" + where(parser.currentTokenLocation()));
        }
        return value;
    }

    private static String where(@Nullable JsonLocation location) {
        return location == null
                ? ""
                : " at line " + location.getLineNr() + " column " + location.getColumnNr();
    }

    private static RespException invalid(String why) {
        return new RespException("ERR invalid JSON: " + why);
    }

    static RespException tooDeep() {
        return new RespException("ERR a JSON document may have at most " + DEPTH_MAX
                + " levels; nothing was applied");
    }
}
