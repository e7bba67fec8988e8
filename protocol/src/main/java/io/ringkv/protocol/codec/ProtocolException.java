package io.ringkv.protocol.codec;

/**
 * The other side sent bytes that are not a valid reply. Nothing after them can be trusted: the connection has to be
 * closed, and its pending requests have an unknown outcome. Checked, so that no caller can forget this.
 */
public final class ProtocolException extends Exception {
    private static final long serialVersionUID = 1L;

    public ProtocolException(String message) {
        super(message);
    }
}
