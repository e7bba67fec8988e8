package io.ringkv.protocol;

/** The value of a request in parsed form. It is encoded only if the request leaves the process. Immutable. */
public interface ParsedValue {
    /** Returns the block that the text protocol sends. */
    byte[] encode();

    /** Returns about how many bytes it holds. */
    long size();
}
