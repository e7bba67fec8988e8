package io.ringkv.script;

import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

/** Errors as scripts see them: a table with the field "err", whose text starts with an error code. */
final class RedisError {
    static final String FIELD = "err";

    private RedisError() {}

    /** @param error "-CODE message", or only a message, which gets the code ERR */
    static Table table(Memory memory, String error) {
        int space = error.indexOf(' ');
        boolean hasCode = error.startsWith("-") && space > 0;
        String code = hasCode ? error.substring(1, space) : "ERR";
        String message = hasCode
                ? error.substring(space + 1)
                : error.startsWith("-") ? error.substring(1) : error;
        Table table = new Table(memory);
        table.set(FIELD, Text.of(code + " " + trimmed(message)));
        return table;
    }

    /** Strips leading and trailing line endings. */
    static String trimmed(String message) {
        int start = 0;
        int end = message.length();
        while (start < end && isLineEnd(message.charAt(start))) {
            start++;
        }
        while (end > start && isLineEnd(message.charAt(end - 1))) {
            end--;
        }
        return message.substring(start, end);
    }

    private static boolean isLineEnd(char c) {
        return c == '\r' || c == '\n';
    }
}
