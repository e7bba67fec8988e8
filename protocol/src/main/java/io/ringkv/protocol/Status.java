package io.ringkv.protocol;

/** The first word of a status line. */
public enum Status {
    OK,
    /** The value follows as the reply's block. */
    VALUE,
    NOT_FOUND,
    /** The condition of a conditional write did not hold; {@code v=} is the version that was found. */
    CONFLICT,
    PONG,
    /** The request failed; the error class and the error code follow. */
    ERR,
    /** An unknown word from a newer server. The reply is complete, and {@link Reply#line()} has its words. */
    OTHER;

    static Status named(String word) {
        return switch (word) {
            case "OK" -> OK;
            case "VALUE" -> VALUE;
            case "NOT_FOUND" -> NOT_FOUND;
            case "CONFLICT" -> CONFLICT;
            case "PONG" -> PONG;
            case "ERR" -> ERR;
            default -> OTHER;
        };
    }
}
