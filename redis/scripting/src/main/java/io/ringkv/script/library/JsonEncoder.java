package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Nil;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;

/** Writes values as JSON, as cjson.encode does: an empty table is an object. */
final class JsonEncoder {
    private static final int OBJECT = -1;
    private static final int DEPTH_MAX = 3_990;

    /** The iteration state of a table that is being written. */
    private static final class Level {
        private final Table table;
        private final int length;
        private int position;

        Level(Table table, int length) {
            this.table = table;
            this.length = length;
        }
    }

    private final Call call;
    private final JsonOptions options;
    private final Bytes json;
    private final Deque<Level> stack = new ArrayDeque<>();

    private JsonEncoder(Call call, JsonOptions options) {
        this.call = call;
        this.options = options;
        json = new Bytes(call.machine());
    }

    static Text encode(Call call, JsonOptions options) {
        JsonEncoder encoder = new JsonEncoder(call, options);
        encoder.addAll(call.get(1));
        return encoder.json.toText();
    }

    /** Adds a value with all nested values. Iterative, so that deep tables cannot overflow the Java stack. */
    private void addAll(Object value) {
        add(value);
        while (!stack.isEmpty()) {
            Level innermost = stack.peek();
            boolean isList = innermost.length > 0;
            int next = isList
                    ? (innermost.position + 1) % (innermost.length + 1)
                    : innermost.table.next(innermost.position);
            if (next == 0) {
                json.add(isList ? ']' : '}');
                stack.pop();
                continue;
            }
            if (innermost.position > 0) {
                json.add(',');
            }
            innermost.position = next;
            if (isList) {
                add(innermost.table.get((double) next));
            } else {
                addKey(innermost.table.keyAt(next));
                add(innermost.table.valueAt(next));
            }
        }
    }

    private void add(Object value) {
        call.machine().work(1);
        if (value instanceof Text text) {
            add(text);
        } else if (value instanceof Double number) {
            add(number.doubleValue());
        } else if (value instanceof Boolean) {
            json.add(value.toString());
        } else if (value instanceof Table table) {
            begin(table);
        } else if (value == NIL || value == Nil.NULL_POINTER) {
            json.add("null");
        } else {
            throw cannotSerialise(value, "type not supported");
        }
    }

    private LuaError cannotSerialise(Object value, String reason) {
        return call.error("Cannot serialise " + Values.type(value) + ": " + reason);
    }

    private void add(double number) {
        boolean valid = Math.abs(number) <= Double.MAX_VALUE;
        if (!valid && options.invalidNumbers == 0) {
            throw cannotSerialise(number, "must not be NaN or Inf");
        }
        if (!valid && options.invalidNumbers == 2) {
            json.add("null");
        } else {
            json.add(Double.isNaN(number) ? "nan" : Numbers.general(number, options.precision));
        }
    }

    private void add(Text text) {
        json.add('"');
        for (int i = 0; i < text.length(); i++) {
            int c = text.at(i);
            switch (c) {
                case '"', '\\', '/' -> json.add('\\').add(c);
                case '\b' -> json.add("\\b");
                case '\t' -> json.add("\\t");
                case '\n' -> json.add("\\n");
                case '\f' -> json.add("\\f");
                case '\r' -> json.add("\\r");
                default -> {
                    if (c < ' ' || c == 0x7f) {
                        json.add("\\u" + HexFormat.of().toHexDigits((char) c));
                    } else {
                        json.add(c);
                    }
                }
            }
        }
        json.add('"');
    }

    private void begin(Table table) {
        int depth = stack.size() + 1;
        if (depth > options.encodeDepthMax || depth > DEPTH_MAX) {
            throw call.error("Cannot serialise, excessive nesting (" + depth + ")");
        }
        int length = length(table);
        json.add(length > 0 ? '[' : '{');
        stack.push(new Level(table, length));
    }

    private void addKey(Object key) {
        if (key instanceof Double number) {
            json.add('"');
            add(number.doubleValue());
            json.add('"');
        } else if (key instanceof Text text) {
            add(text);
        } else {
            throw cannotSerialise(key, "table key must be a number or string");
        }
        json.add(':');
    }

    /** Returns the length of a table that is an array, or -1. */
    private int length(Table table) {
        double largest = 0;
        double count = 0;
        for (int i = table.next(0); i > 0; i = table.next(i)) {
            if (!(table.keyAt(i) instanceof Double key) || key < 1 || key != Math.floor(key)) {
                return OBJECT;
            }
            largest = Math.max(largest, key);
            count++;
        }
        call.machine().work((long) count);
        if (options.sparseRatio > 0
                && largest > count * options.sparseRatio
                && largest > options.sparseSafe) {
            if (!options.convertsSparse) {
                throw cannotSerialise(table, "excessively sparse array");
            }
            return OBJECT;
        }
        return (int) largest;
    }
}
