package io.ringkv.redis.wire;

/** Malformed input after which the next command cannot be found, so the connection is closed. */
public final class RespProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    RespProtocolException(String message) {
        super(message, null, false, false);
    }
}
