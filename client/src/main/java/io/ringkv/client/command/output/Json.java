package io.ringkv.client.command.output;

import io.ringkv.transport.text.Utf8;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** Writes maps, lists, numbers, booleans and text as JSON (RFC 8259), on one line. */
public final class Json {
    private Json() {}

    public static String write(Object value) {
        StringWriter out = new StringWriter();
        try {
            write(value, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    /** Returns bytes as text if they are valid UTF-8, else as {@code {"b64": ...}}. */
    public static Object bytes(byte[] bytes) {
        return Utf8.isValid(bytes)
                ? new String(bytes, StandardCharsets.UTF_8)
                : Map.of("b64", Base64.getEncoder().encodeToString(bytes));
    }

    /** Writes piece by piece, because escapes can make a value six times as long. */
    public static void write(Object value, Writer out) throws IOException {
        if (value instanceof Map<?, ?> map) {
            writeMap(map, out);
        } else if (value instanceof List<?> list) {
            String separator = "[";
            for (Object element : list) {
                out.write(separator);
                write(element, out);
                separator = ",";
            }
            out.write(list.isEmpty() ? "[]" : "]");
        } else if (value instanceof Number || value instanceof Boolean) {
            out.write(value.toString());
        } else {
            writeText(value.toString(), out);
        }
    }

    private static void writeMap(Map<?, ?> map, Writer out) throws IOException {
        String separator = "{";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            out.write(separator);
            writeText(String.valueOf(entry.getKey()), out);
            out.write(':');
            write(entry.getValue(), out);
            separator = ",";
        }
        out.write(map.isEmpty() ? "{}" : "}");
    }

    private static void writeText(String text, Writer out) throws IOException {
        out.write('"');
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\' || Character.isISOControl(c)) {
                out.write(text, from, i - from);
                out.write(escape(c));
                from = i + 1;
            }
        }
        out.write(text, from, text.length() - from);
        out.write('"');
    }

    private static String escape(char c) {
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u00" + Character.forDigit(c >> 4, 16) + Character.forDigit(c & 15, 16);
        };
    }
}
