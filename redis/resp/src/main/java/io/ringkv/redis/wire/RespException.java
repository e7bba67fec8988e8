package io.ringkv.redis.wire;

import io.ringkv.protocol.Limits;

/** An error reply. Clients act on the first word of its message, such as {@code ERR} or {@code NOPERM}. */
public final class RespException extends Exception {
    public static final String OUT_OF_MEMORY =
            "OOM command not allowed when used memory > 'maxmemory'.";

    private static final long serialVersionUID = 1L;

    private final String error;

    public RespException(String error) {
        super(error, null, false, false);
        this.error = error;
    }

    public static RespException syntax() {
        return new RespException("ERR syntax error");
    }

    public static RespException notAnInteger() {
        return new RespException("ERR value is not an integer or out of range");
    }

    public static RespException notAFloat() {
        return new RespException("ERR value is not a valid float");
    }

    public static RespException wrongType() {
        return new RespException(
                "WRONGTYPE Operation against a key holding the wrong kind of value");
    }

    public static RespException noSuchKey() {
        return new RespException("ERR no such key");
    }

    public static RespException valueTooLong() {
        return new RespException("ERR string exceeds maximum allowed size (--max-value-bytes)");
    }

    public static RespException commandTooLarge(Limits limits) {
        return new RespException("ERR the arguments of one command may total "
                + (limits.commandBytesMax() >> 20) + " MiB; nothing was written. Split it, or "
                + Limits.RAISE_HEAP);
    }

    public static RespException wrongArity(String command) {
        return new RespException("ERR wrong number of arguments for '" + command + "' command");
    }

    /** Returns the message without the leading minus of RESP. */
    public String error() {
        return error;
    }
}
