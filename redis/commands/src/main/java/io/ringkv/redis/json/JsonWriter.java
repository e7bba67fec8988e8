package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.write;

import com.fasterxml.jackson.core.io.NumberOutput;

import io.ringkv.protocol.Limits;
import io.ringkv.redis.collection.JsonText;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;

/** Writes nodes as text, with the same digits and escapes as Redis. */
final class JsonWriter {
    /** The strings that {@code JSON.GET} puts before each level, after each line and after each colon. */
    record Layout(String indent, String newline, String space) {
        static final Layout COMPACT = new Layout("", "", "");
    }

    private static final int PLAIN_DIGITS_MAX = 16;
    private static final int PLAIN_ZEROS_MAX = 5;

    private byte[] text = new byte[64];
    private int length;
    private final boolean isCompact;
    private final Layout layout;
    private final int depthMax;
    private final Cost cost;

    private JsonWriter(Layout layout, int depthMax, Cost cost) {
        this.isCompact = layout.equals(Layout.COMPACT);
        this.layout = layout;
        this.depthMax = depthMax;
        this.cost = cost;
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
        return length == text.length ? text : Arrays.copyOf(text, length);
    }

    private void write(JsonNode value, int depth) throws RespException {
        cost.addSteps(1);
        if (isCompact && value.tryReadStored(this::append)) {
            return;
        }
        switch (value.kind()) {
            case NULL -> append("null");
            case BOOLEAN -> append(Boolean.toString(value.bool()));
            case INTEGER -> append(value.number().toString());
            case NUMBER -> append(digits(value.number().doubleValue()));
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
        append(names == null ? '[' : '{');
        boolean isEmpty = true;
        for (JsonNode child : parent.children()) {
            if (!isEmpty) {
                append(',');
            }
            isEmpty = false;
            newLine(depth);
            if (names != null) {
                quote(names.next());
                append(':');
                append(layout.space);
            }
            write(child, depth);
        }
        if (!isEmpty) {
            newLine(depth - 1);
        }
        append(names == null ? ']' : '}');
    }

    private void newLine(int depth) {
        append(layout.newline);
        for (int i = 0; i < depth && !layout.indent.isEmpty(); i++) {
            append(layout.indent);
        }
    }

    private void quote(String string) {
        append('"');
        append(JsonStrings.escape(string));
        append('"');
    }

    private void append(char ascii) {
        grow(1);
        text[length++] = (byte) ascii;
    }

    private void append(String string) {
        if (!string.isEmpty()) {
            append(new JsonText(string.getBytes(StandardCharsets.UTF_8)));
        }
    }

    private void append(JsonText piece) {
        grow(piece.length());
        System.arraycopy(piece.bytes(), piece.from(), text, length, piece.length());
        length += piece.length();
    }

    private void grow(int bytes) {
        if (bytes > text.length - length) {
            // A long piece is often all of the text, or all but a closing bracket.
            long capacity =
                    Math.max(text.length * 3L / 2, (long) length + bytes + Math.min(length, 1));
            if (capacity > Limits.STRING_BYTES_CEILING) {
                throw new RespWriter.ReplyTooLargeException();
            }
            cost.addCopied(2 * (capacity - text.length));
            text = Arrays.copyOf(text, (int) capacity);
        }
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
