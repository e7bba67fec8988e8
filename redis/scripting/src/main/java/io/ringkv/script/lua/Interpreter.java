package io.ringkv.script.lua;

import static io.ringkv.script.lua.Nil.NIL;

import org.luaj.vm2.Lua;

import java.util.Arrays;

/**
 * Executes the bytecode of LuaJ's compiler. Calls between Lua functions use frames on the heap, so deep recursion does
 * not consume the Java stack.
 */
final class Interpreter {
    private final Machine machine;
    private final Operations operations;
    private final Calls calls;

    Interpreter(Machine machine, Operations operations) {
        this.machine = machine;
        this.operations = operations;
        calls = new Calls(machine, operations);
    }

    /** Resumes a frame that is suspended in a call, with the results of that call. */
    Object[] resume(Frame suspended, Object[] results) {
        calls.deliver(suspended, results);
        return run(suspended);
    }

    /** Runs a frame and its callees until it returns. */
    Object[] run(Frame start) {
        Frame frame = start;
        while (true) {
            int instruction = frame.code.instructions[frame.pc++];
            Object[] r = frame.registers;
            int a = (instruction >> 6) & 0xff;
            int b = instruction >>> 23;
            int c = (instruction >> 14) & 0x1ff;
            switch (instruction & 0x3f) {
                case Lua.OP_MOVE -> r[a] = r[b];
                case Lua.OP_LOADK -> r[a] = frame.code.constants[instruction >>> 14];
                case Lua.OP_GETUPVAL -> r[a] = frame.function.upvalues[b].get();
                case Lua.OP_GETTABUP ->
                    r[a] = operations.index(
                            frame.function.upvalues[b].get(), frame.constantOrRegister(c));
                case Lua.OP_GETTABLE -> r[a] = operations.index(r[b], frame.constantOrRegister(c));
                case Lua.OP_SETTABLE ->
                    operations.setIndex(
                            r[a], frame.constantOrRegister(b), frame.constantOrRegister(c));
                case Lua.OP_ADD, Lua.OP_SUB, Lua.OP_MUL, Lua.OP_DIV, Lua.OP_MOD, Lua.OP_POW ->
                    r[a] = arithmetic(
                            instruction & 0x3f,
                            frame.constantOrRegister(b),
                            frame.constantOrRegister(c));
                case Lua.OP_EQ ->
                    skipUnless(
                            frame,
                            a != 0,
                            operations.equal(
                                    frame.constantOrRegister(b), frame.constantOrRegister(c)));
                case Lua.OP_LT ->
                    skipUnless(
                            frame,
                            a != 0,
                            operations.less(
                                    frame.constantOrRegister(b), frame.constantOrRegister(c)));
                case Lua.OP_LE ->
                    skipUnless(
                            frame,
                            a != 0,
                            operations.lessOrEqual(
                                    frame.constantOrRegister(b), frame.constantOrRegister(c)));
                case Lua.OP_TEST -> skipUnless(frame, c != 0, Values.isTrue(r[a]));
                case Lua.OP_JMP -> jump(frame, a, instruction);
                case Lua.OP_FORLOOP -> loop(frame, a, instruction);
                case Lua.OP_CALL, Lua.OP_TFORCALL -> frame = calls.call(frame, instruction);
                case Lua.OP_TAILCALL -> frame = calls.tailCall(frame, a, b);
                case Lua.OP_RETURN -> {
                    Object[] results = frame.copyRegisters(a, b == 0 ? frame.top : a + b - 1);
                    calls.leave(frame);
                    if (frame.calledByLibrary || frame.caller == null) {
                        return results;
                    }
                    frame = frame.caller;
                    calls.deliver(frame, results);
                }
                default -> other(frame, instruction);
            }
        }
    }

    /** Executes the less frequent instructions. */
    private void other(Frame frame, int instruction) {
        Object[] r = frame.registers;
        int a = Lua.GETARG_A(instruction);
        int b = Lua.GETARG_B(instruction);
        int c = Lua.GETARG_C(instruction);
        switch (Lua.GET_OPCODE(instruction)) {
            case Lua.OP_LOADBOOL -> {
                r[a] = b != 0;
                frame.pc += c == 0 ? 0 : 1;
            }
            case Lua.OP_LOADNIL -> Arrays.fill(r, a, a + b + 1, NIL);
            case Lua.OP_SETTABUP ->
                operations.setIndex(
                        frame.function.upvalues[a].get(),
                        frame.constantOrRegister(b),
                        frame.constantOrRegister(c));
            case Lua.OP_SETUPVAL -> frame.function.upvalues[b].set(r[a]);
            case Lua.OP_NEWTABLE ->
                r[a] = new Table(machine.memory(), decodeTableSize(b), decodeTableSize(c));
            case Lua.OP_SELF -> {
                Object self = r[b];
                r[a + 1] = self;
                r[a] = operations.index(self, frame.constantOrRegister(c));
            }
            case Lua.OP_UNM -> r[a] = operations.arithmetic(Arithmetic.NEGATE, r[b], r[b]);
            case Lua.OP_NOT -> r[a] = !Values.isTrue(r[b]);
            case Lua.OP_LEN -> r[a] = operations.length(r[b]);
            case Lua.OP_CONCAT -> r[a] = operations.concat(frame.copyRegisters(b, c + 1));
            case Lua.OP_TESTSET -> {
                if (Values.isTrue(r[b]) == (c != 0)) {
                    r[a] = r[b];
                } else {
                    frame.pc++;
                }
            }
            case Lua.OP_FORPREP -> {
                r[a] = loopNumber(r[a], "initial value") - loopNumber(r[a + 2], "step");
                r[a + 1] = loopNumber(r[a + 1], "limit");
                r[a + 2] = loopNumber(r[a + 2], "step");
                frame.pc += Lua.GETARG_sBx(instruction);
            }
            case Lua.OP_TFORLOOP -> {
                if (r[a + 1] != NIL) {
                    r[a] = r[a + 1];
                    jump(frame, 0, instruction);
                }
            }
            case Lua.OP_SETLIST -> setList(frame, a, b, c);
            case Lua.OP_CLOSURE -> r[a] = closure(frame, frame.code.inner[instruction >>> 14]);
            case Lua.OP_VARARG -> {
                if (b == 0) {
                    frame.putAll(a, frame.varargs, machine.memory());
                } else {
                    frame.put(a, b - 1, frame.varargs);
                }
            }
            default -> throw new IllegalStateException("instruction " + instruction);
        }
    }

    private Object arithmetic(int operation, Object left, Object right) {
        if (left instanceof Double one && right instanceof Double other) {
            if (operation == Lua.OP_ADD) {
                return one + other;
            }
            if (operation == Lua.OP_SUB) {
                return one - other;
            }
        }
        return operations.arithmetic(
                switch (operation) {
                    case Lua.OP_ADD -> Arithmetic.ADD;
                    case Lua.OP_SUB -> Arithmetic.SUBTRACT;
                    case Lua.OP_MUL -> Arithmetic.MULTIPLY;
                    case Lua.OP_DIV -> Arithmetic.DIVIDE;
                    case Lua.OP_MOD -> Arithmetic.MODULO;
                    default -> Arithmetic.POWER;
                },
                left,
                right);
    }

    private static void skipUnless(Frame frame, boolean expected, boolean found) {
        if (found != expected) {
            frame.pc++;
        }
    }

    private void jump(Frame frame, int closeFrom, int instruction) {
        int distance = (instruction >>> 14) - Lua.MAXARG_sBx;
        frame.pc += distance;
        if (closeFrom > 0) {
            frame.close(closeFrom - 1);
        }
        if (distance < 0) {
            machine.work(-distance);
        }
    }

    private void loop(Frame frame, int a, int instruction) {
        Object[] r = frame.registers;
        double step = (Double) r[a + 2];
        double index = (Double) r[a] + step;
        double limit = (Double) r[a + 1];
        if (step > 0 ? index <= limit : limit <= index) {
            r[a] = index;
            r[a + 3] = r[a];
            jump(frame, 0, instruction);
        }
    }

    private double loopNumber(Object value, String what) {
        Double number = Numbers.of(value);
        if (number == null) {
            throw machine.error("'for' " + what + " must be a number");
        }
        return number;
    }

    private void setList(Frame frame, int a, int b, int c) {
        int block = c == 0 ? frame.code.instructions[frame.pc++] : c;
        int count = b == 0 ? frame.top - a - 1 : b;
        int before = (block - 1) * Lua.LFIELDS_PER_FLUSH;
        Table table = (Table) frame.registers[a];
        table.reserve(before + count);
        for (int i = count; i > 0; i--) {
            table.set(before + i, frame.registers[a + i]);
        }
    }

    private Closure closure(Frame frame, Code code) {
        int[] captures = code.captures;
        machine.memory().charge(Memory.size(captures.length));
        Upvalue[] upvalues = new Upvalue[captures.length];
        for (int i = 0; i < upvalues.length; i++) {
            upvalues[i] = captures[i] >= 0
                    ? frame.upvalue(captures[i])
                    : frame.function.upvalues[~captures[i]];
        }
        return new Closure(machine.memory().nextId(), code, upvalues);
    }

    /** Decodes a table's initial size from Lua's "floating point byte": three mantissa bits and an exponent. */
    private static int decodeTableSize(int encoded) {
        int exponent = encoded >> 3;
        return exponent == 0 ? encoded : ((encoded & 7) + 8) << (exponent - 1);
    }
}
