package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import org.jspecify.annotations.Nullable;

/** Helpers for any Lua value: type, truthiness, equality and string conversion. */
public final class Values {
    private Values() {}

    public static boolean rawEqual(Object left, Object right) {
        if (left instanceof Double one && right instanceof Double other) {
            return one.doubleValue() == other.doubleValue();
        }
        return left == right
                || ((left instanceof Text || left instanceof Boolean) && left.equals(right));
    }

    static Object[] prepend(Object first, Object[] rest) {
        Object[] all = new Object[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    /** Returns the id that substitutes for the address of a table, function or coroutine. */
    public static int number(Object value) {
        if (value instanceof Table table) {
            return table.id();
        }
        if (value instanceof Coroutine coroutine) {
            return coroutine.id();
        }
        return value instanceof Function function ? function.id() : 0;
    }

    public static boolean isTrue(Object value) {
        return value != NIL && value != Boolean.FALSE;
    }

    public static Object first(Object[] results) {
        return results.length == 0 ? NIL : results[0];
    }

    /** Returns a string, or a number converted to text; otherwise null. */
    public static @Nullable Text asText(Object value) {
        if (value instanceof Double number) {
            return Text.of(Numbers.text(number));
        }
        return value instanceof Text text ? text : null;
    }

    public static String type(Object value) {
        if (value instanceof Text) {
            return "string";
        }
        if (value instanceof Double) {
            return "number";
        }
        if (value instanceof Table) {
            return "table";
        }
        if (value instanceof Boolean) {
            return "boolean";
        }
        if (value instanceof Function) {
            return "function";
        }
        if (value instanceof Coroutine) {
            return "thread";
        }
        return value == NIL ? "nil" : "userdata";
    }
}
