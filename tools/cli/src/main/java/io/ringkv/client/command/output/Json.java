package io.ringkv.client.command.output;

import io.ringkv.runtime.text.Utf8;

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
    /** Stands for JSON's null. */
    static final Object NULL = new Object();

    private static final int CHUNK_CHARS = 8_192;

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

    /** Streams the output, because escapes can make a value six times as long. */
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
        } else if (NULL.equals(value)) {
            out.write("null");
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
        // Buffered, because one writer call per character is several times slower.
        StringBuilder chunk = new StringBuilder().append('"');
        for (int i = 0; i < text.length(); i++) {
            append(chunk, text.charAt(i));
            if (chunk.length() >= CHUNK_CHARS) {
                out.append(chunk);
                chunk.setLength(0);
            }
        }
        out.append(chunk.append('"'));
    }

    private static void append(StringBuilder out, char c) {
        switch (c) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            default -> {
                if (Character.isISOControl(c)) {
                    out.append("\\u00")
                            .append(Character.forDigit(c >> 4, 16))
                            .append(Character.forDigit(c & 15, 16));
                } else {
                    out.append(c);
                }
            }
        }
    }
}
