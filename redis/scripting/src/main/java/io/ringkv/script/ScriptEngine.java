package io.ringkv.script;

import io.ringkv.script.library.JsonOptions;
import io.ringkv.script.library.LuaRandom;
import io.ringkv.script.lua.Function;
import io.ringkv.script.lua.HeapCopy;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Machine;
import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Nil;
import io.ringkv.script.lua.Stop;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Compiles scripts and runs them, one at a time. No script's state is visible to the next. */
public final class ScriptEngine {
    private static final String CHUNK = "@user_script";
    private static final String LIBRARY_CHUNK = "@user_function";
    private static final String REGISTRATION_FAILED = "ERR Error registering functions: ";
    /** About a million instructions. The body of a library runs again on each node that calls it. */
    private static final int REGISTRATION_POLLS_MAX = 200;

    private final Memory memory;
    private final Machine machine;
    private final RedisLibrary redis = new RedisLibrary();
    private final LuaRandom random = new LuaRandom();
    private final JsonOptions json = new JsonOptions();
    private final Table globals;
    private final Table emptyTable;

    /** @param bytesMax the memory that a running script may hold */
    public ScriptEngine(long bytesMax) {
        memory = new Memory(bytesMax);
        machine = new Machine(memory);
        globals = Globals.make(machine, redis, random, json);
        emptyTable = new Table(memory);
        memory.freezeBaseId(globals);
    }

    /**
     * Compiles a script. Throws {@link ScriptException} with Redis' error text if the source is invalid.
     *
     * @param stop polled every few thousand characters, as in {@link #run}
     */
    public Script compile(byte[] source, BooleanSupplier stop)
            throws ScriptException, StoppedException {
        return compile(source, false, stop);
    }

    /** Compiles the source of {@code FUNCTION LOAD}, like {@link #compile}. */
    public Script compileLibrary(byte[] source, BooleanSupplier stop)
            throws ScriptException, StoppedException {
        return compile(source, true, stop);
    }

    private Script compile(byte[] source, boolean isLibrary, BooleanSupplier stop) {
        byte[] copy = source.clone();
        memory.begin(globals);
        machine.begin(stop);
        String text = new String(copy, StandardCharsets.ISO_8859_1);
        List<String> flags = isLibrary ? List.of() : Shebang.flags(text);
        String library = isLibrary ? Shebang.libraryName(text) : null;
        try {
            Function function =
                    machine.load(Shebang.strip(copy), isLibrary ? LIBRARY_CHUNK : CHUNK, globals);
            return new Script(copy, Sha1.of(copy), flags, function, library);
        } catch (LuaError e) {
            throw new ScriptException("ERR Error compiling "
                    + (isLibrary ? "function: " : "script (new function): ") + e.getMessage());
        } catch (Stop e) {
            throw new StoppedException();
        } finally {
            machine.release();
        }
    }

    /** Takes over a script from another engine, which must not use it any more. */
    public Script adopt(Script script) {
        return new Script(
                script.source(),
                script.sha1(),
                script.flags(),
                machine.adopt(script.function(), globals),
                script.library());
    }

    /** Runs the body of a library, and returns the functions that it registers. */
    public List<RegisteredFunction> functions(Script library) throws ScriptException {
        int[] polls = {0};
        memory.begin(globals);
        try {
            machine.begin(() -> ++polls[0] > REGISTRATION_POLLS_MAX);
            List<RegisteredFunction> functions = register(library).functions();
            if (functions.isEmpty()) {
                throw new ScriptException("ERR No functions registered");
            }
            return functions;
        } catch (LuaError e) {
            throw new ScriptException(REGISTRATION_FAILED + message(e.value()));
        } catch (StackOverflowError e) {
            throw new ScriptException(REGISTRATION_FAILED + "ERR stack overflow");
        } catch (Stop e) {
            throw new ScriptException(REGISTRATION_FAILED + "ERR FUNCTION LOAD timeout");
        } finally {
            machine.release();
        }
    }

    private LibraryScope register(Script library) {
        LibraryScope scope = new LibraryScope(memory, globals);
        memory.setGlobals(scope.globals());
        machine.call(machine.adopt(library.function(), scope.globals()));
        return scope;
    }

    /** Calls a function of a library, like {@link #run}, on a copy of the library's state. */
    public byte[] call(
            Script library,
            LibraryState.Holder state,
            String function,
            List<byte[]> keys,
            List<byte[]> arguments,
            Commands commands,
            BooleanSupplier stop,
            boolean resp3)
            throws StoppedException {
        return execute(function, commands, stop, resp3, () -> {
            globals.set("KEYS", Nil.NIL);
            globals.set("ARGV", Nil.NIL);
            HeapCopy copy = new HeapCopy(machine, currentState(library, state).globals);
            memory.setGlobals(copy.root());
            try {
                return machine.call(
                        LibraryScope.callback(memory, copy.root(), function),
                        list(keys),
                        list(arguments));
            } finally {
                // As in Redis, an error undoes nothing.
                if (copy.hasChanged()) {
                    state.set(new LibraryState(copy.root(), memory.reachable()));
                }
            }
        });
    }

    private LibraryState currentState(Script library, LibraryState.Holder holder) {
        LibraryState state = holder.get();
        if (state == null) {
            LibraryScope scope = register(library);
            scope.endRegistration();
            state = new LibraryState(scope.globals(), memory.reachable());
            holder.initialize(state);
        }
        return state;
    }

    /**
     * Runs a script to completion, and returns its reply in RESP3 or RESP2. An error that the script raised or returned
     * is such a reply too ("-ERR ...").
     *
     * @param stop polled every few thousand instructions; when it returns true the script is aborted with
     *     StoppedException, which pcall cannot catch
     */
    public byte[] run(
            Script script,
            List<byte[]> keys,
            List<byte[]> arguments,
            Commands commands,
            BooleanSupplier stop,
            boolean resp3)
            throws StoppedException {
        return execute(script.sha1(), commands, stop, resp3, () -> {
            globals.set("KEYS", list(keys));
            globals.set("ARGV", list(arguments));
            return machine.call(script.function());
        });
    }

    /** Runs work of this engine with memory from the host; see {@link Memory#reserveFrom}. */
    public <T> T withMemory(LongPredicate host, Supplier<T> work) {
        memory.reserveFrom(host);
        try {
            return work.get();
        } finally {
            memory.reserveFrom(bytes -> true);
        }
    }

    /** Sets the state of math.random, so that a script can be run again with the same result. */
    public void seedRandom(long seed) {
        random.restart(seed);
    }

    /** @param name what error replies call the script */
    private byte[] execute(
            String name,
            Commands commands,
            BooleanSupplier stop,
            boolean resp3,
            Supplier<Object[]> body) {
        memory.begin(globals);
        redis.begin(commands);
        random.begin();
        json.reset();
        try {
            return reply(name, stop, resp3, body);
        } catch (Stop e) {
            throw new StoppedException();
        } finally {
            machine.release();
            redis.end();
            globals.set("KEYS", emptyTable);
            globals.set("ARGV", emptyTable);
        }
    }

    private byte[] reply(
            String name, BooleanSupplier stop, boolean resp3, Supplier<Object[]> body) {
        try {
            machine.begin(stop);
            Object result = Values.first(body.get());
            ReplyWriter writer = new ReplyWriter(machine, resp3, redis.usesResp3());
            writer.add(result);
            return writer.toBytes();
        } catch (StackOverflowError e) {
            return error(name, Text.of("stack overflow"));
        } catch (LuaError e) {
            return error(name, e.value());
        }
    }

    private byte[] error(String name, Object error) {
        return ReplyWriter.error(
                message(error) + " script: " + name + ", on " + machine.location() + ".");
    }

    private static String message(Object error) {
        if (error instanceof Table table) {
            Text message = Values.asText(table.get(RedisError.FIELD));
            return message == null ? "ERR unknown error" : message.toString();
        }
        Text message = Values.asText(error);
        return "ERR " + (message == null ? Values.type(error) : message);
    }

    private Table list(List<byte[]> values) {
        // The size to which the array part would grow.
        Table table = new Table(
                memory, values.isEmpty() ? 0 : Integer.highestOneBit(2 * values.size() - 1), 0);
        for (int i = 0; i < values.size(); i++) {
            memory.chargeText(values.get(i).length);
            table.set(i + 1, new Text(values.get(i).clone()));
        }
        return table;
    }
}
