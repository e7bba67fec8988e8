package io.ringkv.script;

import io.ringkv.script.library.BaseLibrary;
import io.ringkv.script.library.BitLibrary;
import io.ringkv.script.library.CoroutineLibrary;
import io.ringkv.script.library.JsonLibrary;
import io.ringkv.script.library.JsonOptions;
import io.ringkv.script.library.Library;
import io.ringkv.script.library.LuaRandom;
import io.ringkv.script.library.MathLibrary;
import io.ringkv.script.library.MessagePackLibrary;
import io.ringkv.script.library.StringLibrary;
import io.ringkv.script.library.StructLibrary;
import io.ringkv.script.library.TableLibrary;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Machine;
import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Values;

/** Builds the globals of all scripts. They are read-only, and accessing an undefined global is an error. */
final class Globals {
    private Globals() {}

    /** Has only the clock, as in Redis. It counts elapsed seconds, because a script has no process of its own. */
    private static Table operatingSystem(Memory memory) {
        long start = System.nanoTime();
        return new Library(memory)
                .add("clock", call -> Call.result((System.nanoTime() - start) / 1e9))
                .table();
    }

    static Table make(Machine machine, RedisLibrary redis, LuaRandom random, JsonOptions json) {
        Memory memory = machine.memory();
        Library globals = new Library(memory);
        Table strings = StringLibrary.make(new Library(memory));
        Table textMetatable = new Library(memory).set("__index", strings).table();
        machine.operations().setStringMetatable(textMetatable);
        BaseLibrary.addTo(globals);
        Table server = redis.make(new Library(memory));
        globals.set("string", strings)
                .set("table", TableLibrary.make(new Library(memory)))
                .set("math", MathLibrary.make(new Library(memory), random))
                .set("coroutine", CoroutineLibrary.make(new Library(memory)))
                .set("bit", BitLibrary.make(new Library(memory)))
                .set("struct", StructLibrary.make(new Library(memory)))
                .set("cjson", JsonLibrary.make(new Library(memory), json))
                .set("cmsgpack", MessagePackLibrary.make(new Library(memory)))
                .set("os", operatingSystem(memory))
                .set("redis", server)
                .set("server", server)
                .set("KEYS", new Table(memory))
                .set("ARGV", new Table(memory))
                .set("_G", globals.table());
        globals.table()
                .setMetatable(new Library(memory)
                        .add("__index", Globals::undefinedGlobal)
                        .table());
        makeReadOnly(globals.table());
        makeReadOnly(textMetatable);
        return globals.table();
    }

    private static Object[] undefinedGlobal(Call call) {
        if (call.count() != 2) {
            throw call.error("Wrong number of arguments to luaProtectedTableError");
        }
        if (Values.asText(call.get(2)) == null) {
            throw call.error(
                    "Second argument to luaProtectedTableError must be a string or number");
        }
        throw call.error(
                "Script attempted to access nonexistent global variable '" + call.text(2) + "'");
    }

    private static void makeReadOnly(Table table) {
        if (table.isReadOnly()) {
            return;
        }
        table.setReadOnly(true);
        for (int i = table.next(0); i > 0; i = table.next(i)) {
            if (table.valueAt(i) instanceof Table inner) {
                makeReadOnly(inner);
            }
        }
        Table metatable = table.metatable();
        if (metatable != null) {
            makeReadOnly(metatable);
        }
    }
}
