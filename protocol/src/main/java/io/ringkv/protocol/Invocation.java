package io.ringkv.protocol;

import java.util.List;

/** The Redis command that a {@link Verb#CALL} request carries, after the lookup in the command table. */
public interface Invocation {
    /** Returns the command's name in lower case; a subcommand is written {@code object|encoding}. */
    String name();

    /** Returns the command as the client sent it, the name first. */
    List<byte[]> words();

    /** Returns the keys that the command names. The first one decides the slot. */
    List<byte[]> keys();

    /** Whether the command may change data. */
    boolean writes();

    /** Returns the total length of the words. */
    long size();
}
