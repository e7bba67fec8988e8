package io.ringkv.script;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Converts a command's RESP reply to a Lua value. */
final class ReplyReader {
    private static final int FORMAT_PREFIX_BYTES = 4;

    private final Memory memory;
    private final byte[] reply;
    private int at;

    ReplyReader(Memory memory, byte[] reply) {
        this.memory = memory;
        this.reply = reply;
    }

    Object read() {
        int type = reply[at++];
        return switch (type) {
            case ':' -> Double.valueOf(line());
            case '$' -> bulk();
            case '*' -> array();
            case '+' -> singleFieldTable("ok", Text.of(line()));
            case '-' -> error();
            case '_' -> {
                line();
                yield NIL;
            }
            case '#' -> line().equals("t");
            case ',' -> singleFieldTable("double", Numbers.parseOrNaN(line()));
            case '(' -> singleFieldTable("big_number", Text.of(line()));
            case '=' -> verbatim();
            case '%' -> singleFieldTable("map", map());
            case '~' -> singleFieldTable("set", set());
            case '|' -> {
                map();
                yield read();
            }
            default -> throw new IllegalArgumentException("unknown RESP type: " + (char) type);
        };
    }

    private String line() {
        int start = at;
        while (reply[at] != '\r') {
            at++;
        }
        at += 2;
        return new String(reply, start, at - 2 - start, StandardCharsets.ISO_8859_1);
    }

    private int length() {
        return Integer.parseInt(line());
    }

    private Object bulk() {
        int length = length();
        return length < 0 ? false : text(length);
    }

    private Text text(int length) {
        memory.chargeText(length);
        Text text = new Text(Arrays.copyOfRange(reply, at, at + length));
        at += length + 2;
        return text;
    }

    private Object array() {
        int length = length();
        if (length < 0) {
            return false;
        }
        Table table = new Table(memory);
        for (int i = 1; i <= length; i++) {
            table.set(i, read());
        }
        return table;
    }

    private Table singleFieldTable(String field, Object value) {
        Table table = new Table(memory);
        table.set(field, value);
        return table;
    }

    private Object error() {
        Table table = RedisError.table(memory, "-" + line());
        table.set("ignore_error_stats_update", true);
        return table;
    }

    private Object verbatim() {
        Text text = text(length());
        Table table = new Table(memory);
        byte[] bytes = text.bytes();
        table.set("string", new Text(Arrays.copyOfRange(bytes, FORMAT_PREFIX_BYTES, bytes.length)));
        table.set("format", new Text(Arrays.copyOf(bytes, FORMAT_PREFIX_BYTES - 1)));
        return singleFieldTable("verbatim_string", table);
    }

    private Table map() {
        Table table = new Table(memory);
        for (int i = length(); i > 0; i--) {
            Object key = read();
            table.set(key, read());
        }
        return table;
    }

    private Table set() {
        Table table = new Table(memory);
        for (int i = length(); i > 0; i--) {
            table.set(read(), true);
        }
        return table;
    }
}
