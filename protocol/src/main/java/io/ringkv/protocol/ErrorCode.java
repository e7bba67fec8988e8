package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

/**
 * Every error that a server of this build answers, each with its class: the closed table behind {@code ERR class CODE}.
 * The code says what happened. The class says whether anything may have been applied.
 */
public enum ErrorCode {
    /** The line does not follow the grammar, or the verb's own syntax. */
    SYNTAX(ErrorClass.FATAL),
    /** A size or count is above a limit; {@code max=} names the limit. */
    TOO_LARGE(ErrorClass.FATAL),
    /** The key is empty. */
    BAD_KEY(ErrorClass.FATAL),
    /** The verb is in no protocol version that this build knows. */
    UNKNOWN_COMMAND(ErrorClass.FATAL),
    /** This build does not have the verb or option yet, or the client speaks another protocol. */
    UNSUPPORTED(ErrorClass.FATAL),
    /** An argument is well formed but makes no sense, such as port 0. */
    BAD_ARGUMENT(ErrorClass.FATAL),
    /** The value of the key is no number that can be added to. */
    NOT_A_NUMBER(ErrorClass.FATAL),
    /** The result would be too large for a number or a value. */
    OUT_OF_RANGE(ErrorClass.FATAL),
    /** The keys of one operation belong to several slots. */
    CROSS_SLOT(ErrorClass.FATAL),
    /** No script has this digest. */
    NO_SCRIPT(ErrorClass.FATAL),
    /** The peer belongs to another cluster. */
    WRONG_CLUSTER(ErrorClass.FATAL),
    /** No member has this id. */
    NOT_FOUND_NODE(ErrorClass.FATAL),
    /** The sender's epoch, term or incarnation is out of date; {@code epoch=} names the newer one. */
    STALE_EPOCH(ErrorClass.RETRY),
    /** Too few replicas can be reached; {@code slot= up= need=}. */
    UNAVAILABLE(ErrorClass.RETRY),
    /** The process does not serve yet, or no longer does. */
    STARTING(ErrorClass.RETRY),
    /** The disk has no room for a write; deletes still work. */
    DISK_FULL(ErrorClass.RETRY),
    /** The store failed before anything was applied. */
    STORE_ERROR(ErrorClass.RETRY),
    /** Another node is the slot's primary; {@code node= addr= epoch=}. */
    NOT_PRIMARY(ErrorClass.REDIRECT),
    /** Another coordinator is the leader; {@code addr=} names it when it is known. */
    NOT_LEADER(ErrorClass.REDIRECT),
    /** The server has too much in progress; {@code retry-after=} says when to try again. */
    OVERLOADED(ErrorClass.BUSY),
    /** Too few replicas acknowledged in time; {@code acks= need=}. */
    TIMEOUT(ErrorClass.UNKNOWN),
    /** The primary's term ended while the write was under way. */
    TERM_ENDED(ErrorClass.UNKNOWN),
    /** The connection broke after the request was sent. */
    CONNECTION_LOST(ErrorClass.UNKNOWN),
    /**
     * The results of this request id's session are no longer kept. The request is not applied again, and its earlier
     * outcome is unknown.
     */
    TOO_OLD(ErrorClass.UNKNOWN),
    /** The connection has to log in first, or the password is wrong. */
    NOT_LOGGED_IN(ErrorClass.AUTH),
    /** The server takes no connection without TLS. */
    TLS_REQUIRED(ErrorClass.AUTH),
    /** The verb needs a role, a secret or a right that this connection does not have. */
    NOT_AUTHORIZED(ErrorClass.AUTH),

    /** A Redis command replied with an error, which is the text. */
    COMMAND_FAILED(ErrorClass.FATAL);

    private final ErrorClass errorClass;

    ErrorCode(ErrorClass errorClass) {
        this.errorClass = errorClass;
    }

    public ErrorClass errorClass() {
        return errorClass;
    }

    /** Returns the code of this name, or null for a name that only a newer server knows. */
    public static @Nullable ErrorCode named(String name) {
        for (ErrorCode code : values()) {
            if (code.name().equals(name)) {
                return code;
            }
        }
        return null;
    }
}
