package io.ringkv.script;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Machine;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** Converts a script's return value to a RESP reply. */
final class ReplyWriter {

    private final Machine machine;
    private final Bytes reply;
    private final Deque<TableCursor> stack = new ArrayDeque<>();
    private final boolean resp3;
    /**
     * Whether the script selected RESP3 with redis.setresp, so that true and false are booleans instead of 1 and null.
     */
    private final boolean booleans;

    ReplyWriter(Machine machine, boolean resp3, boolean booleans) {
        this.machine = machine;
        this.resp3 = resp3;
        this.booleans = booleans;
        this.reply = new Bytes(machine);
    }

    byte[] toBytes() {
        return reply.toText().bytes();
    }

    /** Adds a value with all nested values. Iterative, so that deep tables cannot overflow the Java stack. */
    void add(Object value) {
        addOne(value, TableCursor.FIRST_SLOT);
        while (!stack.isEmpty()) {
            TableCursor innermost = stack.peek();
            if (innermost.next()) {
                addOne(innermost.value(), innermost.stackSlot());
            } else {
                stack.pop();
            }
        }
    }

    private void addOne(Object value, int stackSlot) {
        machine.work(1);
        if (stackSlot > TableCursor.LAST_SLOT) {
            reply.add(error("ERR reached lua stack limit"));
        } else if (value instanceof Text text) {
            addBulk(text);
        } else if (value instanceof Double number) {
            reply.add(":" + Numbers.toLong(number) + "\r\n");
        } else if (value instanceof Boolean truth) {
            addBoolean(truth);
        } else if (value instanceof Table table) {
            addTable(table, stackSlot);
        } else {
            addNull();
        }
    }

    private void addNull() {
        reply.add(resp3 ? "_\r\n" : "$-1\r\n");
    }

    private void addBulk(Text text) {
        reply.add("$" + text.length() + "\r\n").add(text).add("\r\n");
    }

    private void addBoolean(boolean truth) {
        if (!booleans && !truth) {
            addNull();
        } else if (booleans && resp3) {
            reply.add(truth ? "#t\r\n" : "#f\r\n");
        } else {
            reply.add(truth ? ":1\r\n" : ":0\r\n");
        }
    }

    private void addTable(Table table, int stackSlot) {
        Text error = Values.asText(table.get(RedisError.FIELD));
        Text status = Values.asText(table.get("ok"));
        if (error != null && table.get(RedisError.FIELD) instanceof Text) {
            reply.add(error(error.toString()));
        } else if (status != null && table.get("ok") instanceof Text) {
            reply.add("+" + oneLine(status.toString()) + "\r\n");
        } else if (table.get("double") instanceof Double number) {
            addDouble(number);
        } else if (table.get("big_number") instanceof Text number) {
            addLine('(', oneLine(number.toString()));
        } else if (table.get("verbatim_string") instanceof Table verbatim
                && verbatim.get("format") instanceof Text format
                && verbatim.get("string") instanceof Text string) {
            addVerbatim(format, string);
        } else if (table.get("map") instanceof Table map) {
            int count = count(map);
            reply.add(resp3 ? "%" + count + "\r\n" : "*" + 2 * count + "\r\n");
            stack.push(TableCursor.map(map, stackSlot));
        } else if (table.get("set") instanceof Table set) {
            reply.add((resp3 ? "~" : "*") + count(set) + "\r\n");
            stack.push(TableCursor.set(set, stackSlot));
        } else {
            TableCursor array = TableCursor.array(table, stackSlot);
            reply.add("*" + array.length() + "\r\n");
            stack.push(array);
        }
    }

    /** Encodes an error reply without charging the script's memory, which may be exhausted. */
    static byte[] error(String message) {
        String line = "-" + oneLine(RedisError.trimmed(message)) + "\r\n";
        return line.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String oneLine(String text) {
        return text.replace('\r', ' ').replace('\n', ' ');
    }

    private void addLine(char type, String text) {
        if (resp3) {
            reply.add(type + text + "\r\n");
        } else {
            addBulk(Text.of(text));
        }
    }

    private void addDouble(double number) {
        addLine(',', Numbers.shortest(number));
    }

    private void addVerbatim(Text format, Text string) {
        if (!resp3) {
            addBulk(string);
            return;
        }
        String type = (format + "   ").substring(0, 3);
        reply.add("=" + (string.length() + 4) + "\r\n" + type + ":").add(string).add("\r\n");
    }

    private static int count(Table table) {
        int count = 0;
        for (int i = table.next(0); i > 0; i = table.next(i)) {
            count++;
        }
        return count;
    }
}
