package io.ringkv.script.lua;

/** A library function implemented in Java. */
public final class Native extends Function {
    /** The implementation. It returns its results, or throws {@link LuaError}. */
    @FunctionalInterface
    public interface Body {
        Object[] call(Call call);
    }

    final Body body;
    /** The values that the body captures, so that {@link Memory} can count them. */
    final Object[] kept;

    /** The last marking pass of {@link Memory} that visited this function. */
    int counted;

    public Native(Memory memory, Body body, Object... kept) {
        super(memory.nextNumber());
        this.body = body;
        this.kept = kept;
    }
}
