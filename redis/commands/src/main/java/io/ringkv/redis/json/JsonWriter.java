package io.ringkv.redis.json;

import static io.ringkv.redis.command.Declaration.write;

import com.fasterxml.jackson.core.io.NumberOutput;

import io.ringkv.redis.wire.RespException;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Iterator;

/** Writes nodes as text, with the same digits and escapes as Redis. */
final class JsonWriter {
    /** The strings that {@code JSON.GET} puts before each level, after each line and after each colon. */
    record Layout(String indent, String newline, String space) {
        static final Layout COMPACT = new Layout("", "", "");
    }

    private static final int PLAIN_DIGITS_MAX = 16;
    private static final int PLAIN_ZEROS_MAX = 5;

    /** The builder may be half empty with two bytes for each character, and is copied twice. */
    private static final int BYTES_PER_CHARACTER = 6;

    private final StringBuilder text = new StringBuilder();
    private final Layout layout;
    private final int depthMax;
    private final Cost cost;
    private int countedLength;

    JsonWriter(Layout layout, int depthMax, Cost cost) {
        this.layout = layout;
        this.depthMax = depthMax;
        this.cost = cost;
    }

    /** Returns the compact text of a value for a reply. */
    static byte[] text(JsonNode value, Cost cost) throws RespException {
        return text(value, Layout.COMPACT, cost);
    }

    static byte[] text(JsonNode value, Layout layout, Cost cost) throws RespException {
        return new JsonWriter(layout, Integer.MAX_VALUE, cost).write(value);
    }

    byte[] write(JsonNode value) throws RespException {
        write(value, 0);
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private void write(JsonNode value, int depth) throws RespException {
        switch (value.kind()) {
            case NULL -> text.append("null");
            case BOOLEAN -> text.append(value.bool());
            case INTEGER -> text.append(value.number());
            case NUMBER -> text.append(digits(value.number().doubleValue()));
            case STRING -> quote(value.string());
            case ARRAY, OBJECT -> writeChildren(value, depth + 1);
        }
        count();
    }

    private void count() throws RespException {
        cost.addBytes((long) BYTES_PER_CHARACTER * (text.length() - countedLength));
        countedLength = text.length();
    }

    private void writeChildren(JsonNode parent, int depth) throws RespException {
        if (depth > depthMax) {
            throw JsonReader.tooDeep();
        }
        Iterator<String> names = parent.kind() == JsonNode.Kind.OBJECT
                ? parent.members().keySet().iterator()
                : null;
        text.append(names == null ? '[' : '{');
        boolean isEmpty = true;
        for (JsonNode child : parent.children()) {
            text.append(isEmpty ? "" : ",");
            isEmpty = false;
            newLine(depth);
            if (names != null) {
                quote(names.next());
                text.append(':').append(layout.space);
            }
            write(child, depth);
        }
        if (!isEmpty) {
            newLine(depth - 1);
        }
        text.append(names == null ? ']' : '}');
    }

    private void newLine(int depth) throws RespException {
        text.append(layout.newline);
        for (int i = 0; i < depth && !layout.indent.isEmpty(); i++) {
            text.append(layout.indent);
            count();
        }
    }

    private void quote(String string) {
        text.append('"');
        int plainFrom = 0;
        int at = 0;
        while (at < string.length()) {
            int character = string.codePointAt(at);
            // UTF-8 cannot encode half of a surrogate pair.
            boolean isHalf =
                    character >= Character.MIN_SURROGATE && character <= Character.MAX_SURROGATE;
            if (character < ' ' || character == '"' || character == '\\' || isHalf) {
                int shortEscape = "\"\\\b\f\n\r\t".indexOf(character);
                text.append(string, plainFrom, at).append('\\');
                text.append(
                        shortEscape < 0
                                ? "u" + HexFormat.of().toHexDigits((char) character)
                                : "\"\\bfnrt".charAt(shortEscape));
                plainFrom = at + 1;
            }
            at += Character.charCount(character);
        }
        (plainFrom == 0 ? text.append(string) : text.append(string, plainFrom, at)).append('"');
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
