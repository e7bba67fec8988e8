package io.ringkv.redis.command;

/** A property of a command. {@code COMMAND} reports those up to {@link #NO_AUTH}, which mean what they mean in Redis. */
public enum Flag {
    WRITE,
    READONLY,
    DENYOOM,
    ADMIN,
    PUBSUB,
    NOSCRIPT,
    BLOCKING,
    MAY_REPLICATE,
    LOADING,
    STALE,
    FAST,
    NO_AUTH,

    /** The command is in the ACL category {@code @dangerous}. {@link #ADMIN} implies this. */
    DANGEROUS,

    /** Only an ACL rule that names the command denies it, because clients send it when they connect. */
    UNRESTRICTED,

    /** The command changes the state of its connection, so clients that share connections cannot use it. */
    STATEFUL,

    /** The command runs immediately between {@code MULTI} and {@code EXEC}, instead of being queued. */
    NOT_QUEUED,

    /** The command is refused between {@code MULTI} and {@code EXEC}. */
    NO_MULTI,
    /** The command adds to a list or stream, where a worker may wait for it. */
    PUSH,
    /** The command does not count as a use of its keys, for eviction. */
    NO_TOUCH,
    /** The command joins no run, because it would see the accesses of one that is split afterwards. */
    NO_RUN,
    /** The arguments may contain a password. */
    SECRET;

    public boolean isReported() {
        return compareTo(NO_AUTH) <= 0;
    }
}
