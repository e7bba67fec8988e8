package io.ringkv.protocol;

/**
 * All error codes that a server of this build sends in {@code ERR class CODE} replies, each with its class. The code
 * says what happened. The class says whether anything may have been applied.
 */
public enum ErrorCode {
    /** The line does not follow the grammar, or the verb's own syntax. */
    SYNTAX(ErrorClass.FATAL),
    /** A size or count exceeds a limit; {@code max=} gives the limit. */
    TOO_LARGE(ErrorClass.FATAL),
    /** The key is reserved, or missing. */
    BAD_KEY(ErrorClass.FATAL),
    /** The verb is in no protocol version that this build knows. */
    UNKNOWN_COMMAND(ErrorClass.FATAL),
    /** This build does not support the verb or option yet, or the client speaks another protocol. */
    UNSUPPORTED(ErrorClass.FATAL),
    /** An argument is well formed but invalid, such as port 0. */
    BAD_ARGUMENT(ErrorClass.FATAL),
    /** The value of the key is not a number, so it cannot be incremented. */
    NOT_A_NUMBER(ErrorClass.FATAL),
    /** The result would be too large for a number or a value. */
    OUT_OF_RANGE(ErrorClass.FATAL),
    /** The keys of one operation belong to several slots, and its client or the cluster cannot have that. */
    CROSS_SLOT(ErrorClass.FATAL),
    /** No script has this SHA1 digest. */
    NO_SCRIPT(ErrorClass.FATAL),
    /** The peer belongs to another cluster. */
    WRONG_CLUSTER(ErrorClass.FATAL),
    /** No member has this id. */
    NOT_FOUND_NODE(ErrorClass.FATAL),
    /** The sender's epoch, term or incarnation is out of date; {@code epoch=} gives the newer epoch. */
    STALE_EPOCH(ErrorClass.RETRY),
    /** Too few replicas are reachable; the reply has the fields {@code slot= up= need=}. */
    UNAVAILABLE(ErrorClass.RETRY),
    /** The process is not serving requests yet, or has stopped serving them. */
    STARTING(ErrorClass.RETRY),
    /** The disk has no space for a write; deletes still work. */
    DISK_FULL(ErrorClass.RETRY),
    /** The store failed before anything was applied. */
    STORE_ERROR(ErrorClass.RETRY),
    /** Another node is the slot's primary; the reply has the fields {@code node= addr= epoch=}. */
    NOT_PRIMARY(ErrorClass.REDIRECT),
    /** Another coordinator is the leader; {@code addr=} gives its address if it is known. */
    NOT_LEADER(ErrorClass.REDIRECT),
    /** The server has too many requests in flight; {@code retry-after=} says when to retry. */
    OVERLOADED(ErrorClass.BUSY),
    /** Too few replicas acknowledged in time; the reply has the fields {@code acks= need=}. */
    TIMEOUT(ErrorClass.UNKNOWN),
    /** The primary's term ended while the write was in flight. */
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
    /** The server accepts only TLS connections. */
    TLS_REQUIRED(ErrorClass.AUTH),
    /** The verb requires a role, a secret or a permission that this connection does not have. */
    NOT_AUTHORIZED(ErrorClass.AUTH),

    /** A Redis command failed; the reply's text is its error message. */
    COMMAND_FAILED(ErrorClass.FATAL),
    /** The verb needs a string, and the key holds a collection; {@code type=} gives its type. */
    WRONG_TYPE(ErrorClass.FATAL);

    private final ErrorClass errorClass;

    ErrorCode(ErrorClass errorClass) {
        this.errorClass = errorClass;
    }

    /** Returns the class of the error, which says what the caller may do about it. */
    public ErrorClass errorClass() {
        return errorClass;
    }
}
