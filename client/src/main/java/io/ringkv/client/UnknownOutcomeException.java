package io.ringkv.client;

import io.ringkv.protocol.ErrorClass;

/**
 * Thrown if a write may have been applied, or may still be, or if it was applied and its result is lost. The message
 * says which. Read the key before writing again.
 */
public final class UnknownOutcomeException extends KvException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with the code {@code UNKNOWN}. */
    public UnknownOutcomeException(String text) {
        super(ErrorClass.UNKNOWN, "UNKNOWN", text);
    }
}
