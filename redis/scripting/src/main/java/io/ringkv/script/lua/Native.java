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
    final Object[] captured;

    /** The last marking pass of {@link Memory} that visited this function. */
    int markedInPass;

    public Native(Memory memory, Body body, Object... captured) {
        super(memory.nextId());
        this.body = body;
        this.captured = captured;
    }
}
