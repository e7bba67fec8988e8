package io.ringkv.script;

import io.ringkv.script.lua.Table;

import org.jspecify.annotations.Nullable;

/**
 * The functions and variables of a library at one time. It never changes, so any engine can call a function on it, and a
 * call that is abandoned leaves no trace.
 */
public final class LibraryState {
    final Table globals;
    private final long bytes;

    LibraryState(Table globals, long bytes) {
        this.globals = globals;
        this.bytes = bytes;
    }

    public long bytes() {
        return bytes;
    }

    /** The state of a library for one operation. */
    public interface Holder {
        /** Returns null if the library's body has not run yet. */
        @Nullable
        LibraryState get();

        /** Takes the state after the library's body. */
        void initialize(LibraryState first);

        /** Takes the state after a function that has changed it. */
        void set(LibraryState next);
    }
}
