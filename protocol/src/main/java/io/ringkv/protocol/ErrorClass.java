package io.ringkv.protocol;

/**
 * What a client may do about an error. Programs act on the class alone and need not know the code. A client treats an
 * unknown class from a newer server as {@link #UNKNOWN}, which guarantees the least.
 */
public enum ErrorClass {
    /** Nothing was applied: retry with backoff. */
    RETRY,
    /**
     * Another server handles this request: follow the redirect, and refresh the view. Applications rarely see this
     * class, since the client library follows redirects automatically.
     */
    REDIRECT,
    /** Overloaded, nothing was applied: back off. */
    BUSY,
    /** The request may or may not have been applied: do not retry blindly. */
    UNKNOWN,
    /** The request is wrong: fix it. */
    FATAL,
    /** Not allowed: authenticate. */
    AUTH
}
