package io.ringkv.client;

import io.ringkv.protocol.ErrorClass;

/**
 * Thrown if no suitable server was reachable, so nothing was applied. The message lists every address that was tried.
 */
public final class CannotConnectException extends KvException {
    private static final long serialVersionUID = 1;

    /** Creates an exception with the code {@code UNREACHABLE}. */
    public CannotConnectException(String text) {
        super(ErrorClass.RETRY, "UNREACHABLE", text);
    }
}
