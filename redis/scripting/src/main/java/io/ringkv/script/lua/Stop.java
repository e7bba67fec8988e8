package io.ringkv.script.lua;

/** Aborts a script. Lua code cannot catch it. */
@SuppressWarnings("serial")
public final class Stop extends RuntimeException {
    Stop() {
        super(null, null, false, false);
    }
}
