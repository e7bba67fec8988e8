package io.ringkv.model.access;

/** Which clients of a port may act as a user that has no password. */
public enum AnonymousAccess {
    NOBODY,
    /** Protected mode, as in Redis: while the default user has no password, only clients of the server's machine. */
    LOCAL,
    ANYBODY
}
