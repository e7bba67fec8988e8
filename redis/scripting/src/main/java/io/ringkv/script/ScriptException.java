package io.ringkv.script;

/** Thrown if a script does not compile. The message is Redis' own, without the "-" of an error reply. */
public final class ScriptException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ScriptException(String message) {
        super(message);
    }
}
