package io.ringkv.redis.json;

import com.fasterxml.jackson.core.io.NumberInput;

import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.collection.JsonValue;

import org.jspecify.annotations.Nullable;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Makes the nodes of text in the stored form. Each is decoded when a command first looks into it, and only one level deep. */
final class StoredNodes {
    /** Every integer with fewer characters fits into a long. */
    static final int LONG_DIGITS = 19;

    private static final int SHARED_BYTES_MAX = 4 << 10;

    /** Null for the argument of a command, which has no pages. */
    private final @Nullable JsonValue document;

    /** How deeply an argument nests. The values of a document stay where they are, so there it is 0. */
    private final int levels;

    private final Cost cost;

    /** Short copies share an array. */
    private ByteBuffer copies = ByteBuffer.allocate(0);

    StoredNodes(JsonValue document, Cost cost) {
        this(document, 0, cost);
    }

    private StoredNodes(@Nullable JsonValue document, int levels, Cost cost) {
        this.document = document;
        this.levels = levels;
        this.cost = cost;
    }

    static StoredNodes ofArgument(int levels, Cost cost) {
        return new StoredNodes(null, levels, cost);
    }

    boolean isOfDocument() {
        return document != null;
    }

    /** Appends the whole text of a value. Returns false if that might nest deeper than this. */
    boolean tryAppend(JsonText value, int levelsMax, JsonBuffer out) {
        if (levels > levelsMax) {
            return false;
        }
        if (document == null) {
            out.append(value);
        } else {
            out.reserve(value.equals(document.root()) ? document.length() : 0);
            document.read(value, out::append);
        }
        return true;
    }

    private JsonValue.Container open(JsonText reference) {
        return Objects.requireNonNull(document).open(reference);
    }

    Cost cost() {
        return cost;
    }

    JsonNode node(JsonText text) {
        cost.addDecoded(JsonReader.NODE_BYTES);
        return JsonNode.stored(kindOf(text), text, this);
    }

    /** For text in a page, which may change or be dropped while the node is in use. */
    JsonNode copied(JsonText text) {
        if (text.length() > copies.remaining()) {
            int capacity =
                    Math.max(text.length(), Math.min(SHARED_BYTES_MAX, 2 * copies.capacity()));
            cost.addDecoded(capacity);
            copies = ByteBuffer.allocate(capacity);
        }
        int from = copies.position();
        copies.put(text.bytes(), text.from(), text.length());
        return node(new JsonText(copies.array(), from, copies.position()));
    }

    private static JsonNode.Kind kindOf(JsonText text) {
        return switch (text.first()) {
            case 'n' -> JsonNode.Kind.NULL;
            case 't', 'f' -> JsonNode.Kind.BOOLEAN;
            case '"' -> JsonNode.Kind.STRING;
            case '[' -> JsonNode.Kind.ARRAY;
            case '{' -> JsonNode.Kind.OBJECT;
            default -> isInteger(text) ? JsonNode.Kind.INTEGER : JsonNode.Kind.NUMBER;
        };
    }

    private static boolean isInteger(JsonText number) {
        for (int at = number.from(); at < number.to(); at++) {
            if (number.bytes()[at] == '.' || number.bytes()[at] == 'e') {
                return false;
            }
        }
        return true;
    }

    JsonNode decode(JsonNode.Kind kind, JsonText text) {
        return switch (kind) {
            case NULL -> JsonNode.ofNull();
            case BOOLEAN -> JsonNode.of(text.first() == 't');
            case INTEGER -> JsonNode.of(integer(characters(text, 0)));
            case NUMBER -> JsonNode.of(NumberInput.parseDouble(characters(text, 0), true));
            case STRING -> JsonNode.of(string(text));
            case ARRAY ->
                JsonNode.of(text.isReference() ? new PagedArray(open(text), this) : elements(text));
            case OBJECT ->
                JsonNode.of(text.isReference() ? new PagedObject(open(text), this) : members(text));
        };
    }

    private List<JsonNode> elements(JsonText array) {
        List<JsonNode> elements = new ArrayList<>();
        forEachChild(array, element -> elements.add(node(element)));
        return elements;
    }

    private Map<String, JsonNode> members(JsonText object) {
        Map<String, JsonNode> members = new LinkedHashMap<>();
        forEachChild(object, member -> members.put(string(member.name()), node(member.value())));
        return members;
    }

    private void forEachChild(JsonText container, Consumer<JsonText> action) {
        cost.addScanned(container.length());
        if (document == null) {
            container.forEachChild(action);
        } else {
            document.forEachChild(container, action);
        }
    }

    private static Number integer(String digits) {
        if (digits.length() < LONG_DIGITS) {
            return Long.parseLong(digits);
        }
        BigInteger large = new BigInteger(digits);
        return large.bitLength() < Long.SIZE ? (Number) large.longValue() : large;
    }

    private static String characters(JsonText text, int margin) {
        return new String(
                text.bytes(),
                text.from() + margin,
                text.length() - 2 * margin,
                StandardCharsets.UTF_8);
    }

    String string(JsonText quoted) {
        cost.addDecoded(JsonReader.MEMBER_BYTES + 2L * quoted.length());
        return JsonStrings.unescape(characters(quoted, 1));
    }
}
