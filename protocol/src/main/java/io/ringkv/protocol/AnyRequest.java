package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

/** What a connection must know about a request, in text or typed form, to account for it. */
public sealed interface AnyRequest extends Inbound permits Request, KeyRequest {
    /** Returns the tag that the reply repeats, without its {@code @}; null if there is none. */
    @Nullable
    String tag();

    /** Returns the verb, which is {@link Verb#CALL} for a Redis command. */
    Verb verb();

    /** Returns the Redis command, if the request is a single one that has been looked up; otherwise null. */
    @Nullable
    Invocation invocation();

    /** Whether the request takes the write path. */
    boolean writes();

    /** Whether the request writes a key or changes the cluster. */
    boolean changes();

    /** Returns the number of the client's commands that the request answers; more than 1 only for a run. */
    default int commandCount() {
        return 1;
    }

    /** Returns the request as a client of the text protocol would send it. */
    Request toText();
}
