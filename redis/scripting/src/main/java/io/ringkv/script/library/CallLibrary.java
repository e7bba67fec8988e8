package io.ringkv.script.library;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.lua.Bytes;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Function;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.util.Arrays;

/** The global functions that call functions, raise and catch errors, and compile code. */
final class CallLibrary {
    private CallLibrary() {}

    static void addTo(Library globals) {
        Table environment = globals.table();
        globals.add("error", call -> {
                    throw BaseLibrary.raisedError(call);
                })
                .add("pcall", CallLibrary::callProtected)
                .add("xpcall", CallLibrary::callWithHandler)
                .add(
                        "loadstring",
                        call -> compile(
                                call,
                                call.text(1),
                                call.has(2) ? call.text(2) : call.text(1),
                                environment))
                .add("load", call -> load(call, environment));
    }

    /** pcall as in Redis: if the error is a table with an "err" field, only that text is returned. */
    private static Object[] callProtected(Call call) {
        Object[] arguments = call.count() < 2
                ? Call.nothing()
                : Arrays.copyOfRange(call.arguments(), 1, call.count());
        return call.machine()
                .callProtected(
                        error -> Call.result(false, textOf(error)), true, call.any(1), arguments);
    }

    private static Object textOf(LuaError error) {
        if (error.value() instanceof Table table) {
            Text text = Values.asText(table.get("err"));
            return text == null ? table : text;
        }
        return error.value();
    }

    private static Object[] callWithHandler(Call call) {
        call.any(2);
        return call.machine()
                .callProtected(error -> runErrorHandler(call, error), true, call.get(1));
    }

    private static Object[] runErrorHandler(Call call, LuaError error) {
        return call.machine()
                .callProtected(
                        handlerError -> Call.result(false, Text.of("error in error handling")),
                        false,
                        call.get(2),
                        error.value());
    }

    private static Object[] load(Call call, Table environment) {
        Object reader = call.function(1);
        Text name = call.has(2) ? call.text(2) : Text.of("=(load)");
        Bytes source = new Bytes(call.machine());
        while (true) {
            Object chunk = Values.first(call.machine().call(reader));
            Text text = Values.asText(chunk);
            if (chunk == NIL || (text != null && text.length() == 0)) {
                return compile(call, source.toText(), name, environment);
            }
            if (text == null) {
                return Call.result(NIL, Text.of("reader function must return a string"));
            }
            source.add(text);
        }
    }

    private static Object[] compile(Call call, Text source, Text name, Table environment) {
        try {
            Function function = call.machine().load(source.bytes(), name.toString(), environment);
            return Call.result(function);
        } catch (LuaError e) {
            return Call.result(NIL, e.value());
        }
    }
}
