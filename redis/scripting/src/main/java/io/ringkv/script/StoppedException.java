package io.ringkv.script;

/** Thrown if a script was aborted before it finished. */
public final class StoppedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StoppedException() {
        // It ends every evaluation that must start again elsewhere, and a stack trace would cost
        // more than a short command.
        super("the script was aborted", null, false, false);
    }
}
