package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

/**
 * A local variable captured by inner functions. It refers to a register while its function runs (open), and holds the
 * value afterwards (closed).
 */
final class Upvalue {
    private @Nullable Frame frame;
    private final int register;
    private Object value = Nil.NIL;

    /** Set by each assignment, for {@link HeapCopy}. */
    boolean hasChanged;

    Upvalue(Frame frame, int register) {
        this.frame = frame;
        this.register = register;
    }

    Upvalue(Object value) {
        this.value = value;
        this.register = -1;
    }

    Object get() {
        Frame open = frame;
        return open == null ? value : open.registers[register];
    }

    void set(Object newValue) {
        Frame open = frame;
        if (open == null) {
            value = newValue;
            hasChanged = true;
        } else {
            open.registers[register] = newValue;
        }
    }

    void close() {
        value = get();
        frame = null;
    }
}
