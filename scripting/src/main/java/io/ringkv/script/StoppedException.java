package io.ringkv.script;

/** A script was told to stop before its end. */
public final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StoppedException() {
        super("the script was told to stop");
    }
}
