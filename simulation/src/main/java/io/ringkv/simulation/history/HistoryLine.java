package io.ringkv.simulation.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;

import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One operation as a line of JSON, with reading and writing side by side. A cas that found another value than expected
 * has the status {@code fail}, and the output {@code false} or the value that it found. A {@code fail} without output
 * took no effect and observed nothing.
 */
final class HistoryLine {
    private static final String EXPECT = "expect";
    private static final String NEW = "new";

    private final String location;
    private final Map<String, @Nullable Object> fields;

    private HistoryLine(String location, Map<String, @Nullable Object> fields) {
        this.location = location;
        this.fields = fields;
    }

    static void write(Operation operation, JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeNumberField("client", operation.client());
        json.writeStringField("op", operation.kind().name().toLowerCase(Locale.ROOT));
        json.writeStringField("key", operation.key());
        json.writeFieldName("input");
        if (operation.kind() == Kind.CAS) {
            json.writeStartObject();
            json.writeStringField(EXPECT, operation.expect());
            json.writeStringField(NEW, operation.input());
            json.writeEndObject();
        } else {
            json.writeString(operation.input());
        }
        if (operation.status() == Status.CONFLICT && operation.output() == null) {
            json.writeBooleanField("output", false);
        } else {
            json.writeStringField("output", operation.output());
        }
        json.writeNumberField("call_ns", operation.called());
        if (operation.status() == Status.UNKNOWN) {
            json.writeNullField("return_ns");
        } else {
            json.writeNumberField("return_ns", operation.returned());
        }
        String status = switch (operation.status()) {
            case OK -> "ok";
            case CONFLICT, FAIL -> "fail";
            case UNKNOWN -> "info";
        };
        json.writeStringField("status", status);
        json.writeEndObject();
    }

    /** @param location the file and the line, for errors */
    static Operation read(JsonFactory factory, String line, String location)
            throws IOException, BadHistoryException {
        try (JsonParser json = factory.createParser(line)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new BadHistoryException(location + ": is not a JSON object; each line is one "
                        + "operation, such as {\"client\":1,\"op\":\"get\",...}");
            }
            HistoryLine read = new HistoryLine(location, object(json));
            if (json.nextToken() != null) {
                throw read.bad("there is more text after the object; write one operation in "
                        + "each line");
            }
            return read.operation();
        } catch (JsonProcessingException e) {
            throw new BadHistoryException(location + ": is not JSON: "
                    + e.getOriginalMessage().lines().findFirst().orElse("")
                    + "; correct or remove the line");
        }
    }

    private static Map<String, @Nullable Object> object(JsonParser json) throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            fields.put(name, value(json, json.nextToken()));
        }
        return fields;
    }

    /** Keeps numbers as text, because 1 and "1" are the same value. */
    private static @Nullable Object value(JsonParser json, JsonToken token) throws IOException {
        return switch (token) {
            case VALUE_NULL -> null;
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case START_OBJECT -> object(json);
            case START_ARRAY -> {
                json.skipChildren();
                yield new Object[0];
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new NumberText(json.getText());
            default -> json.getText();
        };
    }

    private record NumberText(String text) {}

    private Operation operation() throws BadHistoryException {
        Kind kind = kind();
        Status status = status();
        long called = time("call_ns");
        long returned = Long.MAX_VALUE;
        if (status != Status.UNKNOWN) {
            returned = time("return_ns");
            if (returned < called) {
                throw bad("return_ns " + returned + " is before call_ns " + called
                        + "; both must come from one clock, and the call must come first");
            }
        }
        @Nullable String key = text("key", required("key"));
        if (key == null) {
            throw bad("key is null; it is a string");
        }
        Map<?, ?> swap = kind == Kind.CAS ? swap() : Map.of();
        Object given = kind == Kind.CAS ? swap.get(NEW) : fields.get("input");
        String input = kind == Kind.GET ? null : text("input", given);
        if (kind == Kind.DELETE && input != null || kind == Kind.PUT && input == null) {
            throw bad("the input of a " + (kind == Kind.PUT ? "put is a value" : "delete is null"));
        }
        String expect = text(EXPECT, swap.get(EXPECT));
        boolean isConflict = kind == Kind.CAS && isConflict(status);
        String output = observed(kind, status);
        return new Operation(
                client(),
                kind,
                key,
                input,
                expect,
                output,
                isConflict ? Status.CONFLICT : status,
                called,
                returned);
    }

    private @Nullable String observed(Kind kind, Status status) throws BadHistoryException {
        if (kind == Kind.GET && status == Status.OK) {
            return text("output", required("output"));
        }
        boolean found = kind == Kind.CAS && status == Status.FAIL && isConflict(status);
        Object output = fields.get("output");
        return found && !Boolean.FALSE.equals(output) ? text("output", output) : null;
    }

    /** Whether a cas reports that it found another value than expected. */
    private boolean isConflict(Status status) throws BadHistoryException {
        Object output = fields.get("output");
        if (status == Status.OK && Boolean.FALSE.equals(output)) {
            throw bad("a cas that found another value than expected has the status fail, with "
                    + "the output false");
        }
        return status == Status.FAIL && output != null;
    }

    private Map<?, ?> swap() throws BadHistoryException {
        if (required("input") instanceof Map<?, ?> swap
                && swap.containsKey(EXPECT)
                && swap.containsKey(NEW)) {
            return swap;
        }
        throw bad("the input of a cas is {\"expect\":VALUE,\"new\":VALUE}, with null for absent");
    }

    private Kind kind() throws BadHistoryException {
        Object op = required("op");
        return Arrays.stream(Kind.values())
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(op))
                .findFirst()
                .orElseThrow(
                        () -> bad("op is " + describe(op) + "; it is put, get, delete or cas"));
    }

    private Status status() throws BadHistoryException {
        Object status = required("status");
        if (!(status instanceof String text)) {
            throw unknownStatus(status);
        }
        return switch (text) {
            case "ok" -> Status.OK;
            case "fail" -> Status.FAIL;
            case "info" -> Status.UNKNOWN;
            default -> throw unknownStatus(status);
        };
    }

    private BadHistoryException unknownStatus(@Nullable Object status) {
        return bad("status is " + describe(status) + "; it is ok, fail or info");
    }

    private int client() throws BadHistoryException {
        long client = number("client", required("client"));
        if (client != (int) client) {
            throw bad("client is " + client + ", which is too large; it must be a 32-bit integer");
        }
        return (int) client;
    }

    private long time(String name) throws BadHistoryException {
        return number(name, required(name));
    }

    private long number(String name, @Nullable Object value) throws BadHistoryException {
        if (value instanceof NumberText digits) {
            try {
                return Long.parseLong(digits.text);
            } catch (NumberFormatException e) {
                throw bad(name + " is " + digits.text + "; it is a whole number of 64 bits");
            }
        }
        throw bad(name + " is " + describe(value) + "; it is a whole number");
    }

    private @Nullable String text(String name, @Nullable Object value) throws BadHistoryException {
        if (value instanceof NumberText digits) {
            return digits.text;
        }
        if (value == null || value instanceof String) {
            return (String) value;
        }
        throw bad(name + " is " + describe(value)
                + "; a value is a string or a number, null is absent");
    }

    private @Nullable Object required(String name) throws BadHistoryException {
        if (!fields.containsKey(name)) {
            throw bad(
                    "there is no " + name + "; a line has client, op, key, input, output, call_ns,"
                            + " return_ns and status");
        }
        return fields.get(name);
    }

    private static String describe(@Nullable Object value) {
        if (value instanceof String text) {
            return Texts.quoted(text);
        }
        if (value instanceof NumberText digits) {
            return digits.text;
        }
        boolean plain = value == null || value instanceof Boolean;
        return plain ? String.valueOf(value) : value instanceof Map ? "an object" : "a list";
    }

    private BadHistoryException bad(String what) {
        return new BadHistoryException(location + ": " + what);
    }
}
