package io.ringkv.script;

import static io.ringkv.script.lua.Nil.NIL;

import io.ringkv.script.library.Library;
import io.ringkv.script.lua.Call;
import io.ringkv.script.lua.Function;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * The globals of a function library. While its body registers the functions, it sees little more than {@code
 * redis.register_function}; afterwards the functions see the globals of scripts.
 */
final class LibraryScope {
    private static final List<String> CONSTANTS = List.of(
            "LOG_DEBUG",
            "LOG_VERBOSE",
            "LOG_NOTICE",
            "LOG_WARNING",
            "REDIS_VERSION",
            "REDIS_VERSION_NUM");

    private final Memory memory;
    private final Table scriptGlobals;
    private final Table globals;
    private final Table metatable;
    /** By lower-case name. */
    private final Table callbacks;

    private final List<RegisteredFunction> functions = new ArrayList<>();
    private boolean registering = true;

    /** The name by which the library has last called the registration, for errors. */
    private String calledAs = "";

    LibraryScope(Memory memory, Table scriptGlobals) {
        this.memory = memory;
        this.scriptGlobals = scriptGlobals;
        Library visible = new Library(memory);
        for (String alias : List.of("redis", "server")) {
            Library api = new Library(memory)
                    .add("register_function", call -> register(call, alias))
                    .add("log", call -> Call.nothing());
            CONSTANTS.forEach(
                    name -> api.set(name, ((Table) scriptGlobals.get("redis")).get(name)));
            visible.set(alias, sealed(api.table()));
        }
        callbacks = new Table(memory);
        // The callbacks are reachable from the globals, so that they count towards the memory
        // limit.
        metatable = new Library(memory)
                .set("__index", sealed(visible.table()))
                .set("callbacks", callbacks)
                .table();
        globals = new Table(memory);
        globals.setMetatable(metatable);
        globals.setReadOnly(true);
    }

    private Table sealed(Table table) {
        table.setMetatable(scriptGlobals.metatable());
        table.setReadOnly(true);
        return table;
    }

    Table globals() {
        return globals;
    }

    List<RegisteredFunction> functions() {
        return functions;
    }

    void endRegistration() {
        registering = false;
        metatable.set("__index", scriptGlobals);
    }

    /** @param globals those of a library, or a copy of them */
    static Object callback(Memory memory, Table globals, String function) {
        Table all = (Table) Objects.requireNonNull(globals.metatable()).get("callbacks");
        Object callback = all.get(function.toLowerCase(Locale.ROOT));
        if (callback == NIL) {
            throw new LuaError(RedisError.table(memory, "Function not found"));
        }
        return callback;
    }

    private Object[] register(Call call, String alias) {
        String caller = alias + ".register_function";
        if (!registering) {
            // Another engine may be the caller by now.
            throw new LuaError(RedisError.table(
                    call.memory(), caller + " can only be called on FUNCTION LOAD command"));
        }
        calledAs = caller;
        if (call.count() == 2) {
            String name = text(call.get(1), "first argument to " + calledAs + " must be a string");
            add(
                    new RegisteredFunction(name, null, List.of()),
                    callback(call.get(2), "second argument to "));
        } else if (call.count() != 1) {
            throw error("wrong number of arguments to " + calledAs);
        } else if (call.get(1) instanceof Table named) {
            registerNamed(call, named);
        } else {
            throw error("calling " + calledAs
                    + " with a single argument is only applicable to Lua table"
                    + " (representing named arguments).");
        }
        return Call.nothing();
    }

    private void registerNamed(Call call, Table named) {
        String name = null;
        String description = null;
        Function callback = null;
        List<String> flags = List.of();
        for (int i = named.next(0); i > 0; i = named.next(i)) {
            String key = text(
                            named.keyAt(i),
                            "named argument key given to " + calledAs + " is not a string")
                    .toLowerCase(Locale.ROOT);
            String notText = key + " argument given to " + calledAs + " must be a string";
            Object value = named.valueAt(i);
            switch (key) {
                case "function_name" -> name = text(value, notText);
                case "description" -> description = text(value, notText);
                case "callback" -> callback = callback(value, "callback argument given to ");
                case "flags" -> flags = flags(call, value);
                default -> throw error("unknown argument given to " + calledAs);
            }
            call.machine().work(value instanceof Text text ? text.length() / 16 : 1);
        }
        if (name == null || callback == null) {
            throw error(calledAs + " must get a " + (name == null ? "function name" : "callback")
                    + " argument");
        }
        add(new RegisteredFunction(name, description, flags), callback);
    }

    private List<String> flags(Call call, Object value) {
        if (!(value instanceof Table table)) {
            throw error("flags argument to " + calledAs
                    + " must be a table representing function flags");
        }
        Set<String> given = new HashSet<>();
        for (int i = 1; table.get(i) != NIL; i++) {
            call.machine().work(1);
            String flag = text(table.get(i), "unknown flag given").toLowerCase(Locale.ROOT);
            if (!Shebang.KNOWN.contains(flag)) {
                throw error("unknown flag given");
            }
            given.add(flag);
        }
        return Shebang.KNOWN.stream().filter(given::contains).toList();
    }

    private void add(RegisteredFunction function, Function callback) {
        if (!Shebang.isName(function.name())) {
            throw error(Shebang.BAD_NAME);
        }
        String key = function.name().toLowerCase(Locale.ROOT);
        if (callbacks.get(key) != NIL) {
            throw error("Function already exists in the library");
        }
        memory.chargeText(key.length());
        callbacks.set(key, callback);
        functions.add(function);
    }

    private Function callback(Object value, String which) {
        if (value instanceof Function function) {
            return function;
        }
        throw error(which + calledAs + " must be a function");
    }

    private String text(Object value, String otherwise) {
        Text text = Values.asText(value);
        if (text == null) {
            throw error(otherwise);
        }
        return text.toString();
    }

    private LuaError error(String message) {
        return new LuaError(RedisError.table(memory, message));
    }
}
