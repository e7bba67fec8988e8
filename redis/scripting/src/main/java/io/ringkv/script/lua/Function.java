package io.ringkv.script.lua;

/** A Lua function value: a {@link Closure} or a library function. */
public abstract sealed class Function permits Closure, Native {
    private final int id;

    Function(int id) {
        this.id = id;
    }

    /** A deterministic substitute for the address that Redis would print. */
    public int id() {
        return id;
    }
}
