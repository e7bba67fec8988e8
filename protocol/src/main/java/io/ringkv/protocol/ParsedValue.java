package io.ringkv.protocol;

/** The block of a message in parsed form. It is encoded only if the message leaves the process. Immutable. */
public interface ParsedValue {
    /** Returns the block that the text protocol sends. */
    byte[] encode();

    /** Returns about how many bytes it holds. */
    long size();
}
