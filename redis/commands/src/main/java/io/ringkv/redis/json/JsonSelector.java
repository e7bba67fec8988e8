package io.ringkv.redis.json;

import com.fasterxml.jackson.core.io.NumberInput;

import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.collection.JsonValue;
import io.ringkv.redis.wire.RespException;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/** A path that selects values from stored documents outside a command, for one thread. */
public final class JsonSelector {
    /** A document whose nodes are shared by several selections. */
    public static final class Root {
        private final JsonValue document;
        private final Cost cost;
        private final JsonNode node;

        /** The consumers account for work and for memory, and may throw an unchecked exception. */
        public Root(JsonValue document, LongConsumer spend, LongConsumer reserve) {
            this.document = document;
            this.cost = new Cost(spend, reserve);
            this.node = new StoredNodes(document, cost).node(document.root());
        }

        public JsonValue document() {
            return document;
        }
    }

    private final JsonPath path;

    private JsonSelector(JsonPath path) {
        this.path = path;
    }

    public static JsonSelector parse(String path) throws RespException {
        return new JsonSelector(PathParser.parse(
                path.getBytes(StandardCharsets.UTF_8), new Cost(steps -> {}, bytes -> {})));
    }

    /** Returns the compact text of each selected value. */
    public List<byte[]> select(Root root) throws RespException {
        List<byte[]> texts = new ArrayList<>(1);
        for (JsonNode value : path.select(root.node, root.cost)) {
            texts.add(JsonWriter.text(value, root.cost));
        }
        return texts;
    }

    /** Decodes a selected string. */
    public static String stringOf(JsonText quoted) {
        return JsonStrings.unescape(new String(
                quoted.bytes(), quoted.from() + 1, quoted.length() - 2, StandardCharsets.UTF_8));
    }

    /** Returns NaN if the selected value is not a number. */
    public static double numberOf(JsonText value) {
        return value.first() == '-' || Character.isDigit(value.first())
                ? NumberInput.parseDouble(
                        new String(
                                value.bytes(),
                                value.from(),
                                value.length(),
                                StandardCharsets.US_ASCII),
                        true)
                : Double.NaN;
    }
}
