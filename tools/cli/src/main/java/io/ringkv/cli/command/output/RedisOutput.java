package io.ringkv.cli.command.output;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.runtime.text.Utf8;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the reply to a Redis command: as redis-cli does for people, as bare values, or for JSON. */
final class RedisOutput {
    private RedisOutput() {}

    /** Returns the lines that redis-cli would print. */
    static List<String> lines(RespValue value) {
        return switch (value.type()) {
            case NIL -> List.of("(nil)");
            case SIMPLE -> List.of(TerminalEscaper.escape(value.bytes()));
            case ERROR -> List.of("(error) " + TerminalEscaper.escape(value.bytes()));
            case INTEGER -> List.of("(integer) " + value.text());
            case BULK -> text(value.bytes());
            case ARRAY ->
                value.elements().isEmpty() ? List.of("(empty array)") : numbered(value.elements());
        };
    }

    /** Text that ends with a line break, such as that of {@code INFO}, is shown line by line, and other strings in quotes. */
    private static List<String> text(byte[] bytes) {
        if (bytes.length > 0 && bytes[bytes.length - 1] == '\n' && Utf8.isValid(bytes)) {
            return new String(bytes, StandardCharsets.UTF_8)
                    .lines()
                    .map(TerminalEscaper::escape)
                    .toList();
        }
        return List.of('"'
                + TerminalEscaper.escape(bytes).replace("\"", "\\\"").replace("\n", "\\n")
                + '"');
    }

    private static List<String> numbered(List<RespValue> elements) {
        List<String> lines = new ArrayList<>();
        int width = Integer.toString(elements.size()).length();
        for (int i = 0; i < elements.size(); i++) {
            String prefix = String.format(Locale.ROOT, "%" + width + "d) ", i + 1);
            for (String line : lines(elements.get(i))) {
                lines.add(prefix + line);
                prefix = " ".repeat(prefix.length());
            }
        }
        return lines;
    }

    /** Writes a string as its bytes. The elements of an array get a line each, and nil an empty one. */
    static void writeRaw(RespValue value, PrintStream out) {
        out.write(value.bytes(), 0, value.bytes().length);
        if (value.type() != RespValue.Type.BULK && value.type() != RespValue.Type.ARRAY) {
            out.print("\n");
        }
        for (RespValue element : value.elements()) {
            writeRaw(element, out);
            out.print(element.type() == RespValue.Type.BULK ? "\n" : "");
        }
    }

    /** Returns the reply as {@link Json} takes it. */
    static Object document(RespValue value) {
        return switch (value.type()) {
            case NIL -> Json.NULL;
            case INTEGER -> Long.parseLong(value.text());
            case ERROR -> Map.of("error", value.text());
            case SIMPLE, BULK -> Json.bytes(value.bytes());
            case ARRAY -> value.elements().stream().map(RedisOutput::document).toList();
        };
    }
}
