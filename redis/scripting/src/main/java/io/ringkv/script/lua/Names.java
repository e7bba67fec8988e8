package io.ringkv.script.lua;

import static org.luaj.vm2.Lua.OP_CALL;
import static org.luaj.vm2.Lua.OP_GETTABLE;
import static org.luaj.vm2.Lua.OP_GETTABUP;
import static org.luaj.vm2.Lua.OP_GETUPVAL;
import static org.luaj.vm2.Lua.OP_JMP;
import static org.luaj.vm2.Lua.OP_LOADNIL;
import static org.luaj.vm2.Lua.OP_MOVE;
import static org.luaj.vm2.Lua.OP_SELF;
import static org.luaj.vm2.Lua.OP_SETTABLE;
import static org.luaj.vm2.Lua.OP_SETTABUP;
import static org.luaj.vm2.Lua.OP_TAILCALL;
import static org.luaj.vm2.Lua.OP_TEST;
import static org.luaj.vm2.Lua.OP_TFORCALL;

import org.luaj.vm2.Lua;

/** Finds a value's variable name for error messages, from the instruction that last set its register. */
final class Names {
    private static final String ENVIRONMENT = "_ENV";
    private static final String UNKNOWN = "?";

    /** A name with its kind ("local", "global", "field", "upvalue" or "method"). Both may be empty. */
    record Name(String kind, String name) {
        static final Name NONE = new Name("", "");

        boolean isMethod() {
            return kind.equals("method");
        }
    }

    private Names() {}

    /** Returns the name of the function that a frame is currently calling. */
    static Name called(Frame frame) {
        int at = frame.pc - 1;
        int instruction = frame.code.instructions[at];
        int operation = Lua.GET_OPCODE(instruction);
        return operation == OP_CALL || operation == OP_TAILCALL || operation == OP_TFORCALL
                ? ofRegister(frame.code, at, Lua.GETARG_A(instruction))
                : Name.NONE;
    }

    /** Returns the name of an operand of the current instruction. */
    static Name operand(Frame frame, Object value) {
        Code code = frame.code;
        int at = frame.pc - 1;
        int instruction = code.instructions[at];
        int operation = Lua.GET_OPCODE(instruction);
        int a = Lua.GETARG_A(instruction);
        int b = Lua.GETARG_B(instruction);
        int c = Lua.GETARG_C(instruction);
        if (operation == OP_GETTABUP || operation == OP_SETTABUP) {
            int upvalue = operation == OP_GETTABUP ? b : a;
            return frame.function.upvalues[upvalue].get() == value
                    ? new Name("upvalue", code.upvalueName(upvalue))
                    : Name.NONE;
        }
        if (operation == OP_SETTABLE
                || operation == OP_CALL
                || operation == OP_TAILCALL
                || operation == OP_TFORCALL) {
            return frame.registers[a] == value ? ofRegister(code, at, a) : Name.NONE;
        }
        if (operation == Lua.OP_CONCAT) {
            for (int i = b; i <= c; i++) {
                if (frame.registers[i] == value) {
                    return ofRegister(code, at, i);
                }
            }
            return Name.NONE;
        }
        if (b <= 0xff && frame.registers[b] == value) {
            return ofRegister(code, at, b);
        }
        boolean hasSecondOperand = Lua.getCMode(operation) == Lua.OpArgK;
        return hasSecondOperand && c <= 0xff && frame.registers[c] == value
                ? ofRegister(code, at, c)
                : Name.NONE;
    }

    private static Name ofRegister(Code code, int at, int register) {
        String local = code.localName(register, at);
        if (!local.isEmpty()) {
            return new Name("local", local);
        }
        int lastWriteIndex = lastWriteIndex(code, at, register);
        if (lastWriteIndex < 0) {
            return Name.NONE;
        }
        int instruction = code.instructions[lastWriteIndex];
        int b = Lua.GETARG_B(instruction);
        int c = Lua.GETARG_C(instruction);
        return switch (Lua.GET_OPCODE(instruction)) {
            case OP_MOVE ->
                b < Lua.GETARG_A(instruction) ? ofRegister(code, lastWriteIndex, b) : Name.NONE;
            case OP_GETTABUP ->
                new Name(
                        code.upvalueName(b).equals(ENVIRONMENT) ? "global" : "field",
                        constant(code, c));
            case OP_GETTABLE -> new Name("field", constant(code, c));
            case OP_GETUPVAL -> new Name("upvalue", code.upvalueName(b));
            case OP_SELF -> new Name("method", constant(code, c));
            default -> Name.NONE;
        };
    }

    private static String constant(Code code, int operand) {
        return operand > 0xff && code.constants[operand & 0xff] instanceof Text text
                ? text.toString()
                : UNKNOWN;
    }

    /** Returns the last instruction before {@code end} that certainly set a register, or -1. */
    private static int lastWriteIndex(Code code, int end, int register) {
        int found = -1;
        int jumpTarget = 0;
        for (int i = 0; i < end; i++) {
            int instruction = code.instructions[i];
            int operation = Lua.GET_OPCODE(instruction);
            int a = Lua.GETARG_A(instruction);
            boolean sets = switch (operation) {
                case OP_LOADNIL -> a <= register && register <= a + Lua.GETARG_B(instruction);
                case OP_TFORCALL -> register >= a + 2;
                case OP_CALL, OP_TAILCALL -> register >= a;
                case OP_JMP -> false;
                case OP_TEST -> register == a;
                default -> Lua.testAMode(operation) && register == a;
            };
            if (operation == OP_JMP) {
                int target = i + 1 + Lua.GETARG_sBx(instruction);
                jumpTarget =
                        i < target && target <= end ? Math.max(jumpTarget, target) : jumpTarget;
            } else if (sets) {
                found = i < jumpTarget ? -1 : i;
            }
        }
        return found;
    }
}
