package io.ringkv.script.lua;

import org.luaj.vm2.LocVars;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Prototype;
import org.luaj.vm2.Upvaldesc;

import java.util.Arrays;

/** A compiled function: LuaJ's prototype, with its constants converted to this interpreter's values. */
final class Code {
    private static final long INSTRUCTION_BYTES = 12;
    private static final long OVERHEAD_BYTES = 300;

    /** The full source name; {@code chunk} is the shortened name for error messages. */
    final String source;

    final String chunk;

    final int[] instructions;
    final int[] lines;
    final Object[] constants;
    final Code[] inner;
    /** For each upvalue, a register of the enclosing function, or else the complement of the index of one of its upvalues. */
    final int[] captures;

    final int parameters;
    final boolean isVararg;
    /** Whether the register after the parameters gets a table of the other arguments. In Lua 5.1, using "..." leaves it nil. */
    final boolean needsArgTable;

    final int registers;
    /** The estimated size in bytes. */
    final long size;
    /** The last marking pass of {@link Memory} that visited this code. */
    int markedInPass;

    private final Upvaldesc[] upvalues;
    private final LocVars[] locals;

    Code(Prototype compiled, String source, String chunk) {
        this.source = source;
        this.chunk = chunk;
        instructions = compiled.code;
        lines = compiled.lineinfo;
        upvalues = compiled.upvalues;
        captures = Arrays.stream(upvalues)
                .mapToInt(each -> each.instack ? each.idx : ~each.idx)
                .toArray();
        locals = compiled.locvars;
        isVararg = compiled.is_vararg != 0;
        // SourceInput has added that parameter to each vararg function but the main one.
        boolean hasArg = isVararg && compiled.numparams > 0;
        parameters = compiled.numparams - (hasArg ? 1 : 0);
        needsArgTable = hasArg
                && Arrays.stream(instructions)
                        .noneMatch(each -> Lua.GET_OPCODE(each) == Lua.OP_VARARG);
        registers = compiled.maxstacksize;
        if (compiled.k.length > Lua.MAXARG_Bx) {
            throw new LuaError(chunk + ":" + compiled.linedefined + ": constant table overflow");
        }
        constants = new Object[compiled.k.length];
        long bytes = OVERHEAD_BYTES + instructions.length * INSTRUCTION_BYTES;
        for (int i = 0; i < constants.length; i++) {
            constants[i] = value(compiled.k[i]);
            bytes += constants[i] instanceof Text text
                    ? Text.size(text.length())
                    : INSTRUCTION_BYTES;
        }
        inner = new Code[compiled.p.length];
        for (int i = 0; i < inner.length; i++) {
            inner[i] = new Code(compiled.p[i], source, chunk);
            bytes += inner[i].size;
        }
        size = bytes;
    }

    private static Object value(LuaValue constant) {
        if (constant instanceof LuaString string) {
            return text(string);
        }
        if (constant.isnumber()) {
            return constant.todouble();
        }
        return constant.isboolean() ? (Object) constant.toboolean() : Nil.NIL;
    }

    private static Text text(LuaString string) {
        byte[] bytes = new byte[string.m_length];
        string.copyInto(0, bytes, 0, bytes.length);
        return new Text(bytes);
    }

    String upvalueName(int index) {
        LuaString name = upvalues[index].name;
        return name == null ? "?" : text(name).toString();
    }

    /** Returns the name of the local variable in a register at an instruction; empty if there is none. */
    String localName(int register, int instruction) {
        int left = register;
        for (LocVars each : locals) {
            if (each.startpc > instruction) {
                break;
            }
            if (instruction < each.endpc && left-- == 0) {
                return text(each.varname).toString();
            }
        }
        return "";
    }
}
