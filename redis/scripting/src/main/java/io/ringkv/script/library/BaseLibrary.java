package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Nil;
import io.ringkv.script.lua.Numbers;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Lua's basic global functions, except those that call other functions ({@link CallLibrary}). */
public final class BaseLibrary {
    private static final int RESULTS_MAX = 8_000;
    private static final List<String> COLLECTOR_OPTIONS =
            List.of("stop", "restart", "collect", "count", "step", "setpause", "setstepmul");

    private BaseLibrary() {}

    public static void addTo(Library globals) {
        globals.add("assert", BaseLibrary::assertTrue)
                .add("collectgarbage", BaseLibrary::collectGarbage)
                .add("gcinfo", call -> Call.result(0.0))
                .add("getmetatable", BaseLibrary::metatable)
                .add("setmetatable", BaseLibrary::setMetatable)
                .add("rawequal", call -> Call.result(Values.rawEqual(call.any(1), call.any(2))))
                .add("rawget", BaseLibrary::rawGet)
                .add("rawset", BaseLibrary::rawSet)
                .add("select", BaseLibrary::select)
                .add("tonumber", BaseLibrary::toNumber)
                .add("tostring", call -> Call.result(toText(call, call.any(1))))
                .add("type", BaseLibrary::type)
                .add("unpack", BaseLibrary::unpack)
                .set("_VERSION", "Lua 5.1");
        Iteration.addTo(globals);
        CallLibrary.addTo(globals);
    }

    private static Object[] type(Call call) {
        Text type = Text.of(Values.type(call.any(1)));
        call.memory().chargeText(type.length());
        return Call.result(type);
    }

    private static Object[] assertTrue(Call call) {
        if (Values.isTrue(call.any(1))) {
            return call.arguments();
        }
        throw call.error(call.has(2) ? call.text(2).toString() : "assertion failed!");
    }

    private static Object[] collectGarbage(Call call) {
        String option = call.has(1) ? call.text(1).toString() : "collect";
        if (!COLLECTOR_OPTIONS.contains(option)) {
            throw call.argumentError(1, "invalid option '" + option + "'");
        }
        call.integer(2, 0);
        return Call.result(option.equals("step") ? (Object) true : (Object) 0.0);
    }

    private static Object[] metatable(Call call) {
        Table metatable = call.machine().operations().metatable(call.any(1));
        if (metatable == null) {
            return Call.result(NIL);
        }
        Object shown = metatable.get("__metatable");
        return Call.result(shown == NIL ? metatable : shown);
    }

    private static Object[] setMetatable(Call call) {
        Table table = call.table(1);
        Object metatable = call.get(2);
        if (call.count() < 2 || (metatable != NIL && !(metatable instanceof Table))) {
            throw call.argumentError(2, "nil or table expected");
        }
        Table old = table.metatable();
        if (old != null && old.get("__metatable") != NIL) {
            throw call.error("cannot change a protected metatable");
        }
        call.machine().operations().checkWritable(table);
        table.setMetatable(metatable instanceof Table changed ? changed : null);
        return Call.result(table);
    }

    private static Object[] rawGet(Call call) {
        return Call.result(call.table(1).get(call.any(2)));
    }

    private static Object[] rawSet(Call call) {
        Table table = call.table(1);
        call.any(2);
        call.any(3);
        call.machine().operations().setRaw(table, call.get(2), call.get(3));
        return Call.result(table);
    }

    private static Object[] select(Call call) {
        int count = call.count();
        if (call.get(1) instanceof Text text && text.toString().startsWith("#")) {
            return Call.result(count - 1.0);
        }
        int from = call.integer(1);
        from = from < 0 ? count + from : Math.min(from, count);
        if (from < 1) {
            throw call.argumentError(1, "index out of range");
        }
        return Arrays.copyOfRange(call.arguments(), from, count);
    }

    private static Object[] toNumber(Call call) {
        int base = call.integer(2, 10);
        if (base == 10) {
            return Call.result(Call.orNil(Numbers.of(call.any(1))));
        }
        String text = call.text(1).toString();
        if (base < 2 || base > 36) {
            throw call.argumentError(2, "base out of range");
        }
        return Call.result(Call.orNil(Numbers.parse(text, base)));
    }

    /** Converts a value as tostring does. */
    static Object toText(Call call, Object value) {
        Table metatable = call.machine().operations().metatable(value);
        Object handler = metatable == null ? NIL : metatable.get("__tostring");
        if (handler != NIL) {
            return Values.first(call.machine().call(handler, value));
        }
        if (value instanceof Text) {
            return value;
        }
        Text text = Values.asText(value);
        Text shown = text == null ? Text.of(shown(value)) : text;
        call.memory().chargeText(shown.length());
        return shown;
    }

    private static String shown(Object value) {
        if (value == NIL || value instanceof Boolean) {
            return value == NIL ? "nil" : value.toString();
        }
        String address = value == Nil.NULL_POINTER
                ? "(nil)"
                : String.format(Locale.ROOT, "0x%012x", Values.number(value));
        return Values.type(value) + ": " + address;
    }

    private static Object[] unpack(Call call) {
        Table table = call.table(1);
        int first = call.integer(2, 1);
        int last = call.has(3) ? call.integer(3) : table.length();
        if (first > last) {
            return Call.nothing();
        }
        long count = (long) last - first + 1;
        if (count + call.count() > RESULTS_MAX) {
            throw call.error("too many results to unpack");
        }
        call.machine().work(count);
        Object[] values = new Object[(int) count];
        for (int i = 0; i < values.length; i++) {
            values[i] = table.get((double) (first + i));
        }
        return values;
    }

    /** Builds the error for Lua's error(), prefixed with the source position of the requested level. */
    static LuaError raisedError(Call call) {
        int level = call.integer(2, 1);
        Text text = Values.asText(call.get(1));
        return text == null || level <= 0
                ? new LuaError(call.get(1))
                : new LuaError(Text.of(call.where(level) + text));
    }
}
