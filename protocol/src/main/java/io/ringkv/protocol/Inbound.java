package io.ringkv.protocol;

/** The output of a server's decoder: a request or a run of commands to serve, or a reply that the decoder has generated itself. */
public sealed interface Inbound permits Request, Run, Refusal {
    /** Returns the size of the values that it holds. */
    default long valueBytes() {
        return 0;
    }
}
