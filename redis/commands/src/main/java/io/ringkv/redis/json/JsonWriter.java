package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.write;

import com.fasterxml.jackson.core.io.NumberOutput;

import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.wire.RespException;

import java.math.BigDecimal;
import java.util.Iterator;

/** Writes nodes as text, with the same digits and escapes as Redis. */
final class JsonWriter {
    /** The strings that {@code JSON.GET} puts before each level, after each line and after each colon. */
    record Layout(String indent, String newline, String space) {
        static final Layout COMPACT = new Layout("", "", "");
    }

    private static final int PLAIN_DIGITS_MAX = 16;
    private static final int PLAIN_ZEROS_MAX = 5;

    private final JsonBuffer out;
    private final boolean isCompact;
    private final Layout layout;
    private final int depthMax;
    private final Cost cost;

    private JsonWriter(Layout layout, int depthMax, Cost cost) {
        this.isCompact = layout.equals(Layout.COMPACT);
        this.layout = layout;
        this.depthMax = depthMax;
        this.cost = cost;
        this.out = new JsonBuffer(cost);
    }

    /** Returns the compact text of a value for a reply. */
    static byte[] text(JsonNode value, Cost cost) throws RespException {
        return text(value, Layout.COMPACT, cost);
    }

    static byte[] text(JsonNode value, Layout layout, Cost cost) throws RespException {
        return new JsonWriter(layout, Integer.MAX_VALUE, cost).textOf(value, 0);
    }

    /** @param depth the number of arrays and objects around the value in its document */
    static JsonText toStore(JsonNode value, int depth, Cost cost) throws RespException {
        return new JsonText(
                new JsonWriter(Layout.COMPACT, JsonReader.DEPTH_MAX, cost).textOf(value, depth));
    }

    private byte[] textOf(JsonNode value, int depth) throws RespException {
        write(value, depth);
        return out.toArray();
    }

    private void write(JsonNode value, int depth) throws RespException {
        cost.addSteps(1);
        if (isCompact && value.tryAppendText(depthMax - depth, out)) {
            return;
        }
        switch (value.kind()) {
            case NULL -> out.append("null");
            case BOOLEAN -> out.append(Boolean.toString(value.bool()));
            case INTEGER -> out.append(value.number().toString());
            case NUMBER -> out.append(digits(value.number().doubleValue()));
            case STRING -> quote(value.string());
            case ARRAY, OBJECT -> writeChildren(value, depth + 1);
        }
    }

    private void writeChildren(JsonNode parent, int depth) throws RespException {
        if (depth > depthMax) {
            throw JsonReader.tooDeep();
        }
        Iterator<String> names = parent.kind() == JsonNode.Kind.OBJECT
                ? parent.members().keySet().iterator()
                : null;
        out.append(names == null ? '[' : '{');
        boolean isEmpty = true;
        for (JsonNode child : parent.children()) {
            if (!isEmpty) {
                out.append(',');
            }
            isEmpty = false;
            newLine(depth);
            if (names != null) {
                quote(names.next());
                out.append(':');
                out.append(layout.space);
            }
            write(child, depth);
        }
        if (!isEmpty) {
            newLine(depth - 1);
        }
        out.append(names == null ? ']' : '}');
    }

    private void newLine(int depth) {
        out.append(layout.newline);
        for (int i = 0; i < depth && !layout.indent.isEmpty(); i++) {
            out.append(layout.indent);
        }
    }

    private void quote(String string) {
        out.append('"');
        out.append(JsonStrings.escape(string));
        out.append('"');
    }

    /** Returns the shortest digits that identify the number, always with a point or an exponent. */
    static String digits(double number) {
        String shortest = NumberOutput.toString(number, true);
        if (shortest.indexOf('E') < 0) {
            return shortest;
        }
        BigDecimal exact = new BigDecimal(shortest).stripTrailingZeros();
        int digitsBeforePoint = exact.precision() - exact.scale();
        if (digitsBeforePoint > -PLAIN_ZEROS_MAX && digitsBeforePoint <= PLAIN_DIGITS_MAX) {
            return exact.toPlainString() + (exact.scale() <= 0 ? ".0" : "");
        }
        return shortest.replace(".0E", "E").replace('E', 'e');
    }
}
