package io.ringkv.script.lua;

/** A Lua function value: a {@link Closure} or a library function. */
public abstract sealed class Function permits Closure, Native {
    private final int number;

    Function(int number) {
        this.number = number;
    }

    /** A deterministic substitute for the address that Redis would print. */
    public int number() {
        return number;
    }
}
