package io.ringkv.script;

/** Thrown if a script was aborted before it finished. */
public final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StoppedException() {
        super("the script was aborted");
    }
}
