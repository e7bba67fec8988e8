package io.ringkv.script.library;

import io.ringkv.script.lua.Memory;
import io.ringkv.script.lua.Native;
import io.ringkv.script.lua.Table;
import io.ringkv.script.lua.Text;

import java.util.function.DoubleUnaryOperator;

/** A builder for a Lua library table. */
public final class Library {
    private final Memory memory;
    private final Table table;

    public Library(Memory memory) {
        this(memory, new Table(memory));
    }

    public Library(Memory memory, Table table) {
        this.memory = memory;
        this.table = table;
    }

    public Library add(String name, Native.Body body) {
        return set(name, new Native(memory, body));
    }

    /** Adds a function of one number. */
    Library addNumeric(String name, DoubleUnaryOperator function) {
        return add(name, call -> new Object[] {function.applyAsDouble(call.number(1))});
    }

    public Library set(String name, Object value) {
        table.set(name, value);
        return this;
    }

    public Library set(String name, String value) {
        return set(name, (Object) Text.of(value));
    }

    Memory memory() {
        return memory;
    }

    public Table table() {
        return table;
    }
}
