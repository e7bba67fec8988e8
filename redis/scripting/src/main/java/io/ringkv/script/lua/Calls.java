package io.ringkv.script.lua;

import org.luaj.vm2.Lua;

/** Implements the call instructions: passes arguments to functions, and results back to frames. */
final class Calls {
    private final Machine machine;
    private final Operations operations;

    Calls(Machine machine, Operations operations) {
        this.machine = machine;
        this.operations = operations;
    }

    /** Executes a call, and returns the frame in which execution continues. */
    Frame call(Frame frame, int instruction) {
        int a = Lua.GETARG_A(instruction);
        int b = Lua.GETARG_B(instruction);
        boolean loop = Lua.GET_OPCODE(instruction) == Lua.OP_TFORCALL;
        Object called = frame.registers[a];
        Object[] arguments = frame.copyRegisters(a + 1, loop ? a + 3 : b == 0 ? frame.top : a + b);
        machine.work(Machine.CALL_STEPS + arguments.length);
        if (!(called instanceof Function)) {
            arguments = Values.prepend(called, arguments);
            called = operations.callable(called);
        }
        if (called instanceof Closure function) {
            return machine.enter(function, arguments, false);
        }
        machine.chargeStringWork(arguments);
        deliver(frame, machine.callLibrary((Native) called, arguments, true));
        return frame;
    }

    /** Stores results in the registers that the frame's pending call instruction names. */
    void deliver(Frame frame, Object[] results) {
        int instruction = frame.code.instructions[frame.pc - 1];
        int a = Lua.GETARG_A(instruction);
        int c = Lua.GETARG_C(instruction);
        if (Lua.GET_OPCODE(instruction) == Lua.OP_TFORCALL) {
            frame.put(a + 3, c, results);
        } else if (c == 0) {
            frame.putAll(a, results, machine.memory());
        } else {
            frame.put(a, c - 1, results);
        }
    }

    /** Executes a tail call: the callee's frame replaces the caller's. */
    Frame tailCall(Frame frame, int a, int b) {
        if (!(frame.registers[a] instanceof Closure function)) {
            return call(frame, frame.code.instructions[frame.pc - 1] & ~Lua.MASK_C);
        }
        Object[] arguments = frame.copyRegisters(a + 1, b == 0 ? frame.top : a + b);
        machine.work(Machine.CALL_STEPS + arguments.length);
        leave(frame);
        Frame next = machine.enter(function, arguments, frame.calledByLibrary);
        next.tailCalls = frame.tailCalls + 1;
        return next;
    }

    void leave(Frame frame) {
        frame.close(0);
        machine.setFrame(frame.caller);
    }
}
