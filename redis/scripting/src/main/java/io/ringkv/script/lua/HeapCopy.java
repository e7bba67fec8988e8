package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A copy of all values that a table reaches, made for one machine. The original may come from another machine, and is only
 * read. The libraries map to those of this machine. Coroutines and the iterators of gmatch cannot be copied, and become nil.
 */
public final class HeapCopy {
    private final Machine machine;
    private final Memory memory;
    private final Map<Object, Object> copies = new LinkedHashMap<>();
    private final Deque<Object> unfilled = new ArrayDeque<>();
    private final Table root;

    public HeapCopy(Machine machine, Table original) {
        this.machine = machine;
        this.memory = machine.memory();
        this.root = (Table) of(original);
        while (!unfilled.isEmpty()) {
            fill(unfilled.remove());
        }
    }

    public Table root() {
        return root;
    }

    /** Whether a script has assigned to any of the copied tables or variables. */
    public boolean hasChanged() {
        return copies.values().stream()
                .anyMatch(copy -> copy instanceof Table table && table.hasChanged
                        || copy instanceof Upvalue variable && variable.hasChanged);
    }

    private Object of(Object value) {
        machine.work(1);
        if (value instanceof Coroutine
                || value instanceof Native bound && bound.captured.length > 0) {
            return NIL;
        }
        if (value instanceof Native function) {
            return memory.builtIn(function.id(), function);
        }
        if (value instanceof Table table && memory.isBuiltIn(table.id())) {
            return memory.builtIn(table.id(), table);
        }
        boolean isMutable =
                value instanceof Table || value instanceof Closure || value instanceof Upvalue;
        return isMutable || value instanceof Text
                ? copies.computeIfAbsent(value, this::allocate)
                : value;
    }

    private Object allocate(Object value) {
        if (value instanceof Text text) {
            // The bytes are shared, but each machine marks its own strings.
            memory.chargeText(text.length());
            return new Text(text.bytes());
        }
        unfilled.add(value);
        if (value instanceof Closure closure) {
            memory.charge(Memory.size(closure.upvalues.length));
            return new Closure(memory.nextId(), closure.code, new Upvalue[closure.upvalues.length]);
        }
        return value instanceof Table ? new Table(memory) : new Upvalue(NIL);
    }

    private void fill(Object original) {
        Object copy = copies.get(original);
        if (original instanceof Table table && copy instanceof Table into) {
            into.copyFrom(table, this::of);
            into.hasChanged = false;
        } else if (original instanceof Upvalue variable && copy instanceof Upvalue into) {
            into.set(of(variable.get()));
            into.hasChanged = false;
        } else if (original instanceof Closure closure && copy instanceof Closure into) {
            for (int i = 0; i < closure.upvalues.length; i++) {
                into.upvalues[i] = (Upvalue) of(closure.upvalues[i]);
            }
        }
    }
}
