package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/** The stack frame of a running Lua function. */
final class Frame {
    private static final Object[] NONE = {};
    private static final @Nullable Upvalue[] NO_UPVALUES = {};

    final Closure function;
    final Code code;
    final Object[] varargs;
    final @Nullable Frame caller;
    /** Whether a library function called it, and waits for its results. */
    final boolean calledByLibrary;
    /** The call depth, including this frame. */
    final int depth;

    Object[] registers;
    int pc;
    /** The end of a variable-length list of values in the registers. */
    int top;
    /** The number of frames that tail calls have replaced with this one. */
    int tailCalls;

    /** By register; empty until an inner function captures a variable. */
    private @Nullable Upvalue[] openUpvalues = NO_UPVALUES;

    Frame(Closure function, Object[] arguments, @Nullable Frame caller, boolean calledByLibrary) {
        this.function = function;
        this.code = function.code;
        this.caller = caller;
        this.calledByLibrary = calledByLibrary;
        depth = caller == null ? 1 : caller.depth + 1;
        int given = Math.min(arguments.length, code.parameters);
        registers = new Object[code.registers];
        System.arraycopy(arguments, 0, registers, 0, given);
        Arrays.fill(registers, given, registers.length, Nil.NIL);
        varargs = code.isVararg && arguments.length > code.parameters
                ? Arrays.copyOfRange(arguments, code.parameters, arguments.length)
                : NONE;
    }

    void setArgTable(Memory memory) {
        Table arg = new Table(memory, varargs.length, 1);
        registers[code.parameters] = arg;
        for (int i = 0; i < varargs.length; i++) {
            arg.set(i + 1, varargs[i]);
        }
        arg.set("n", (double) varargs.length);
    }

    int line() {
        return code.lines[Math.max(0, pc - 1)];
    }

    Object constantOrRegister(int operand) {
        return operand > 0xff ? code.constants[operand & 0xff] : registers[operand];
    }

    /** Stores all values starting at a register, and sets {@link #top} to their end. */
    void putAll(int first, Object[] values, Memory memory) {
        top = first + values.length;
        boolean grows = top > registers.length;
        if (grows) {
            registers = Arrays.copyOf(registers, top);
        }
        System.arraycopy(values, 0, registers, first, values.length);
        if (grows) {
            // Charged only now that the values are reachable from this frame.
            memory.charge(top * Memory.REFERENCE_BYTES);
        }
    }

    /** Stores exactly {@code count} values, padded with nil. */
    void put(int first, int count, Object[] values) {
        for (int i = 0; i < count; i++) {
            registers[first + i] = i < values.length ? values[i] : Nil.NIL;
        }
    }

    Object[] copyRegisters(int first, int end) {
        return end <= first ? NONE : Arrays.copyOfRange(registers, first, end);
    }

    Upvalue upvalue(int register) {
        if (openUpvalues.length == 0) {
            openUpvalues = new Upvalue[code.registers];
        }
        Upvalue open = openUpvalues[register];
        if (open == null) {
            open = new Upvalue(this, register);
            openUpvalues[register] = open;
        }
        return open;
    }

    /** Closes the upvalues of all registers from {@code first} upwards. */
    void close(int first) {
        for (int register = first; register < openUpvalues.length; register++) {
            Upvalue open = openUpvalues[register];
            if (open != null) {
                open.close();
                openUpvalues[register] = null;
            }
        }
    }
}
