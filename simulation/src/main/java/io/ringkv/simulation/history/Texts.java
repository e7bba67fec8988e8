package io.ringkv.simulation.history;

import io.ringkv.simulation.history.Operation.Status;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** Formats operations and values for users: short, and on one line, whatever they contain. */
final class Texts {
    private static final int VALUE_CHARS_MAX = 40;

    private Texts() {}

    /** Returns a value in quotes, truncated if it is long; null means absent. */
    static String quoted(@Nullable String value) {
        if (value == null) {
            return "absent";
        }
        StringBuilder text = new StringBuilder("\"");
        int shown = Math.min(value.length(), VALUE_CHARS_MAX);
        for (int i = 0; i < shown; i++) {
            char c = value.charAt(i);
            if (c == '"' || c == '\\') {
                text.append('\\').append(c);
            } else if (c < ' ' || Character.isISOControl(c) || Character.isSurrogate(c)) {
                text.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                text.append(c);
            }
        }
        return text.append(shown < value.length() ? "...\"" : "\"").toString();
    }

    /** Returns the request with its client and times, and the reply. */
    static String describe(Operation operation) {
        String returned = operation.status() == Status.UNKNOWN
                ? ", outcome unknown"
                : ", returned " + operation.returned();
        return request(operation) + " by client " + operation.client() + " (called "
                + operation.called() + returned + ")" + reply(operation);
    }

    private static String request(Operation operation) {
        String name = operation.kind().name().toLowerCase(Locale.ROOT);
        return switch (operation.kind()) {
            case GET, DELETE -> name;
            case PUT -> name + " " + quoted(operation.input());
            case CAS ->
                name + " " + quoted(operation.expect()) + " to " + quoted(operation.input());
        };
    }

    private static String reply(Operation operation) {
        if (operation.status() == Status.CONFLICT) {
            return operation.output() == null
                    ? " found another value"
                    : " found " + quoted(operation.output());
        }
        boolean succeeded = operation.status() == Status.OK;
        return switch (operation.kind()) {
            case GET -> succeeded ? " saw " + quoted(operation.output()) : "";
            case CAS -> succeeded ? " found what it expected" : "";
            case PUT, DELETE -> "";
        };
    }
}
