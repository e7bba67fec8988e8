package io.ringkv.script.lua;

/** A Lua function with its upvalues. */
final class Closure extends Function {
    final Code code;
    final Upvalue[] upvalues;
    /** The last marking pass of {@link Memory} that visited this function. */
    int markedInPass;

    Closure(int id, Code code, Upvalue[] upvalues) {
        super(id);
        this.code = code;
        this.upvalues = upvalues;
    }
}
