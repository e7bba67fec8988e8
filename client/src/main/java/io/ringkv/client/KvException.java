package io.ringkv.client;

import io.ringkv.protocol.ErrorClass;

/**
 * Thrown if a server refused a request, or no server could serve it. Nothing was applied, unless the subclass says
 * otherwise.
 */
public class KvException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ErrorClass errorClass;
    private final String code;

    /** Creates an exception from the three parts of an error reply. */
    public KvException(ErrorClass errorClass, String code, String text) {
        super(text);
        this.errorClass = errorClass;
        this.code = code;
    }

    /** Returns the class of the error, which says what the caller may do about it. */
    public ErrorClass errorClass() {
        return errorClass;
    }

    /** Returns the protocol's error code, or {@code UNREACHABLE}. */
    public String code() {
        return code;
    }
}
