package io.ringkv.script.lua;

import org.jspecify.annotations.Nullable;

/**
 * A Lua coroutine. Its frames are kept while it is suspended. A library function has no such frame, so a coroutine
 * cannot yield across one.
 */
public final class Coroutine {
    /** The states that coroutine.status reports. */
    public enum State {
        SUSPENDED,
        RUNNING,
        /** It has resumed another coroutine, and waits for it. */
        NORMAL,
        DEAD
    }

    final Closure function;
    private final int id;

    State state = State.SUSPENDED;
    /** The frame in which it yielded; null before it starts, and while it runs. */
    @Nullable
    Frame suspendedFrame;

    /** The nesting depth of library calls when it was resumed. */
    int nestingDepth;

    /** The last marking pass of {@link Memory} that visited this coroutine. */
    int markedInPass;

    Coroutine(int id, Closure function) {
        this.id = id;
        this.function = function;
    }

    public State state() {
        return state;
    }

    int id() {
        return id;
    }
}
