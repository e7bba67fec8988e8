package io.ringkv.model.actor;

/**
 * A script that has run for longer than {@code busy-reply-threshold}.
 *
 * @param function the function of {@code FCALL}; empty for {@code EVAL}
 * @param keys the number of keys that it has declared
 */
public record BusyScript(String function, int keys, long runMs) {
    public boolean isFunction() {
        return !function.isEmpty();
    }

    /** Returns the reply to the other commands in the database. */
    public String error() {
        return "BUSY Redis is busy running a script. You can only call "
                + (isFunction() ? "FUNCTION" : "SCRIPT") + " KILL; nothing was applied";
    }
}
