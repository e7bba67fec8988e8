package io.ringkv.script;

import io.ringkv.script.library.JsonOptions;
import io.ringkv.script.library.LuaRandom;
import io.ringkv.script.lua.Function;
import io.ringkv.script.lua.LuaError;
import io.ringkv.script.lua.Machine;
import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Stop;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;
import io.ringkv.script.lua.Values;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Compiles scripts and runs them, one at a time. No script's state is visible to the next. */
public final class ScriptEngine {
    private static final String CHUNK = "@user_script";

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
        memory.freezeBaseId();
    }

    /**
     * Compiles a script. Throws {@link ScriptException} with Redis' error text if the source is invalid.
     *
     * @param stop polled every few thousand characters, as in {@link #run}
     */
    public Script compile(byte[] source, BooleanSupplier stop)
            throws ScriptException, StoppedException {
        byte[] copy = source.clone();
        memory.begin(globals);
        machine.begin(stop);
        List<String> flags = Shebang.flags(new String(copy, StandardCharsets.ISO_8859_1));
        try {
            Function function = machine.load(Shebang.strip(copy), CHUNK, globals);
            return new Script(copy, Sha1.of(copy), flags, function);
        } catch (LuaError e) {
            throw new ScriptException(
                    "ERR Error compiling script (new function): " + e.getMessage());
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
                machine.adopt(script.function(), globals));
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
        memory.begin(globals);
        redis.begin(commands);
        random.begin();
        json.reset();
        try {
            return reply(script, keys, arguments, stop, resp3);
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
            Script script,
            List<byte[]> keys,
            List<byte[]> arguments,
            BooleanSupplier stop,
            boolean resp3) {
        try {
            globals.set("KEYS", list(keys));
            globals.set("ARGV", list(arguments));
            machine.begin(stop);
            Object result = Values.first(machine.call(script.function()));
            ReplyWriter writer = new ReplyWriter(machine, resp3, redis.usesResp3());
            writer.add(result);
            return writer.toBytes();
        } catch (StackOverflowError e) {
            return error(script, Text.of("stack overflow"));
        } catch (LuaError e) {
            return error(script, e.value());
        }
    }

    private byte[] error(Script script, Object error) {
        return ReplyWriter.error(
                message(error) + " script: " + script.sha1() + ", on " + machine.location() + ".");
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
        Table table = new Table(memory);
        for (int i = 0; i < values.size(); i++) {
            memory.chargeText(values.get(i).length);
            table.set(i + 1, new Text(values.get(i).clone()));
        }
        return table;
    }
}
